/**
 * Declares what `kubefold check --search-values` reports: how much of each Helm chart it covered, and the values with
 * which a finding occurs. Systematic candidates are derived from the templates, and random ones follow them.
 */
import type { Place } from './finding.ts'
import type { ValueOverride } from './values-candidate.ts'

/** The smallest change of the user's values that shows a finding. */
export interface Trigger {
  readonly settings: readonly (Pick<ValueOverride, 'value' | 'origin' | 'provenance'> & {
    readonly keys: ValueOverride['path']
  })[]
  readonly releaseName?: string
  readonly apiVersions?: readonly string[]
  /** The change as flags of `kubefold check`, quoted for a POSIX shell. */
  readonly flags: string
  readonly commands: { readonly helm: string; readonly kubefold: string }
}

export interface ValuesSearch {
  /** The name of the application. */
  readonly name: string
  readonly environment?: string
  /** Its Chart.yaml, or the object that deploys it. */
  readonly place: Place
  /** The `--runs` that repeats this search. */
  readonly runs: number
  /** The `--runs` that includes every systematic candidate. */
  readonly systematic: number
  /** The distinct candidates among the runs. */
  readonly candidates: number
  /** The number of candidates that the chart rejected with `required`, `fail` or its schema. */
  readonly refused: number
  /** The number of candidates for which a cluster was simulated. */
  readonly simulated: number
  /**
   * The number of failures that were seen but not minimised and classified, because the limit for that work was
   * reached.
   */
  readonly unexamined: number
  /** The number of failing candidates that the same limit kept from being searched for further causes and hidden failures. */
  readonly unfinished: number
  /** The number of candidates with new workloads that it kept from being simulated. */
  readonly unsimulated: number
  /** The number of ways through an `if`, `with` or `range` in the chart's templates. */
  readonly branches: number
  readonly branchesReached: number
  /** `isElse`: the condition at that place was never false. Otherwise it was never true. */
  readonly unreached: readonly (Place & { readonly isElse: boolean })[]
  /** Why nothing was examined. */
  readonly problem?: string
}
