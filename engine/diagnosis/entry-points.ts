/** What the part `diagnosis` provides. */
export { isFault, isTransient } from './causes/lookup.ts'
export { diagnose } from './diagnose.ts'
export { observationsOf } from './observations/observations.ts'
export { proposalsFor } from './remedies/proposals.ts'
export { foreignPodLink } from './requests/ports.ts'
export { diagnoseTerminal } from './terminal/last-line.ts'
export { runWhy } from './terminal/why.ts'
export { answerOf } from './text/answer.ts'
