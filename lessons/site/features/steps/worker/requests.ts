/** What the cluster's worker does for the steps of an essay. */
export { beginCatchUp, continueCatchUp } from './catch-up.ts'
export { inputsOf } from './inputs.ts'
export { previousSessionOf, withPreviousSession } from './previous-session.ts'
export { progressOf } from './progress.ts'
