/** What `--search-values` reports: how far each chart was searched, and the values with which a finding occurs. */
import type { Place } from '../manifests/finding.ts'
import type { Setting } from './candidate.ts'

/** The smallest change of the user's values that shows a finding. */
export interface Trigger {
  readonly settings: readonly (Pick<Setting, 'value' | 'origin'> & { readonly keys: Setting['path'] })[]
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
  readonly refused: number
  readonly simulated: number
  /** The failures that were seen, but not shrunk and judged, because the limit for that work was reached. */
  readonly unexamined: number
  readonly branches: number
  readonly branchesReached: number
  /** `isElse`: the condition at that place was never false. Otherwise it was never true. */
  readonly unreached: readonly (Place & { readonly isElse: boolean })[]
  /** Why nothing was examined. */
  readonly problem?: string
}
