/** What went wrong with a step during one run of a Check. */
import type { StepCause } from '../../findings/checks/step-cause.ts'

export interface StepProblem {
  /**
   * `failed`: a command. `no target`: a fault step. `no match`: a selector in a command. `blocked`: a command did not
   * finish, so later ones never ran. `unfinished`: the same, but no step was waiting. `unmodelled`: a command needs a
   * feature that is not simulated. `skipped`: the same, but the step tolerates the failure, so a violation still counts.
   * `mistake`: a command with `mayFail` failed before the cluster could decide about it.
   */
  readonly kind: 'failed' | 'no target' | 'no match' | 'unmodelled' | 'skipped' | 'unfinished' | 'blocked' | 'mistake'
  /** The field of the step in the Check. Undefined for a command that a fault runs. */
  readonly path: readonly string[] | undefined
  readonly cause: StepCause
}
