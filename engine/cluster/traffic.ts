/** Entry points of the lazy part "network": everything that answers a request, whether to a Pod, a webhook or the API server over HTTP. */
export { sendGuarded } from './asked-webhooks.ts'
export { networkOf } from './asking-servers.ts'
export { callCloudProvider, onHttpFact, readerFor, serveProgramRequest } from './front-door.ts'
export { serveEndpoint, serveForApiServer } from './pages/index.ts'
