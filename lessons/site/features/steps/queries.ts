/** What the cluster's worker does for the steps of an essay. */
export { beginCatchUp, continueCatchUp } from './worker/catch-up.ts'
export { inputsOf } from './worker/inputs.ts'
export { previousSessionOf, withPreviousSession } from './worker/previous-session.ts'
export { progressOf } from './worker/progress.ts'
