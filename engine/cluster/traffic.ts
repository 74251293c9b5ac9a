/** Entry points of the lazy part "network": everything that answers a request, whether to a Pod, a webhook or the API server over HTTP. */
export { sendGuarded } from './asked-webhooks.ts'
export { outsideOf } from './asking-servers.ts'
export { answering, answerProgram, askProvider, onHttpFact } from './front-door.ts'
export { answerAt, answerServer } from './pages/index.ts'
