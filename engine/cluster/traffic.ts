/** Entry points of the lazy part "network": everything that answers a request, whether to a Pod, a webhook or the API server over HTTP. */

export { onHttpFact, ROUTES, readerFor, serveProgramRequest } from './api-endpoint.ts'
export { performEgressCall } from './apiserver-egress.ts'
export { callCloudProvider } from './cloud-api.ts'
export { onDnsAnswered } from './coredns-server.ts'
export { resumeAfterWebhooks } from './guarded-request.ts'
export { syncReachability } from './reachability.ts'
export { traceFrom } from './terminal/trace-command.ts'
export { holdFact } from './waiting-work.ts'
