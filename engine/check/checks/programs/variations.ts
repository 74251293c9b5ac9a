/**
 * Lists the sets of facts about programs, such as slow starts or long Jobs, that `dependences.ts` tries one after the
 * other. Each set costs further runs, so it is tried only for the expectations that it could break.
 */
import type { ProgramFact } from '../../model/runs/ordinary-program.ts'
import type { Expectation } from '../file/check-file.ts'
import { dependsOnStartedPods, observesRequests } from '../run/unknown-effects.ts'
import { limitsCount, longJobFactsOf, longMigrationFactsOf, ordersPodsAfterJob } from './long-jobs.ts'
import type { Programs } from './trials.ts'

export interface Variation extends Pick<Programs, 'mayStopSteps'> {
  /** Whether the facts of this variation could break the expectation. */
  readonly concerns: (expectation: Expectation) => boolean
  /** @param concerned The expectations that it concerns, and that no earlier variation has broken. There is at least one. */
  readonly factsOf: (programs: Programs, concerned: readonly Expectation[]) => readonly ProgramFact[]
}

export const VARIATIONS: readonly Variation[] = [
  // Every expectation is tried with ordinary programs, which start slowly, make their calls and outlive SIGTERM.
  { concerns: () => true, factsOf: ({ unknownFacts }) => unknownFacts },
  // "At most one backup runs at a time" is tried with Jobs that outlast the interval of their CronJob.
  { concerns: limitsCount, factsOf: longJobFactsOf },
  // "No new Pod is ready before the migration has succeeded" is tried with a long migration.
  { concerns: ordersPodsAfterJob, factsOf: longMigrationFactsOf, mayStopSteps: true },
  {
    // "The Pods stay ready" is tried with probes that make the calls of their server, as a health check that asks the
    // database does. An expectation about requests has been tried with the calls already.
    concerns: (expectation) => dependsOnStartedPods(expectation) && !observesRequests(expectation),
    factsOf: (programs) => programs.probeFacts(),
  },
]
