/** Entry points of the lazy part "network": everything that answers a request, whether to a Pod, a webhook or the API server over HTTP. */

export { callCloudProvider, onHttpFact, readerFor, serveProgramRequest } from './api-endpoint.ts'
export { serveEndpoint, serveForApiServer } from './component-endpoints/index.ts'
export { sendGuarded } from './guarded-request.ts'
export { networkOf } from './pod-connections.ts'
