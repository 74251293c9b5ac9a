/** The sets of facts that the search of programs tries one after the other, and the expectations for which each is worth its runs. */
import type { ProgramFact } from '../../model/runs/ordinary-program.ts'
import type { Expectation } from '../file/check-file.ts'
import { dependsOnStartedPods, observesRequests } from '../run/unknown-effects.ts'
import { limitsCount, longJobFactsOf, longMigrationFactsOf, ordersPodsAfterJob } from './long-jobs.ts'
import type { Programs } from './trials.ts'

export interface Variation extends Pick<Programs, 'mayStopSteps'> {
  readonly concerns: (expectation: Expectation) => boolean
  /** @param concerned The expectations that it concerns, and that no earlier variation has broken. There is at least one. */
  readonly factsOf: (programs: Programs, concerned: readonly Expectation[]) => readonly ProgramFact[]
}

export const VARIATIONS: readonly Variation[] = [
  { concerns: () => true, factsOf: ({ unknownFacts }) => unknownFacts },
  { concerns: limitsCount, factsOf: longJobFactsOf },
  { concerns: ordersPodsAfterJob, factsOf: longMigrationFactsOf, mayStopSteps: true },
  {
    // An expectation about requests has been tried with the calls already.
    concerns: (expectation) => dependsOnStartedPods(expectation) && !observesRequests(expectation),
    factsOf: (programs) => programs.probeFacts(),
  },
]
