/** What accepting needs to know about a run: the user's ignores, and whether the run could have found everything that they name. */
import type { Config, LintSelection } from '../../model/applications/config.ts'

export interface AcceptOptions {
  /** Set for `kubefold risks`. It shares its ignores and its baseline with `kubefold check`, but has other rules. */
  readonly findsRisks?: boolean
  readonly config: Config
  /** The paths on the command line. */
  readonly paths: readonly string[]
  /** `--lint` */
  readonly lints: LintSelection
  /** `--base` */
  readonly hasBase: boolean
  /** `--fetch-images` */
  readonly fetchesImages?: boolean
  /** `--no-assumptions` */
  readonly forbidsAssumptions: boolean
  /** `--write-baseline` */
  readonly writesBaseline: boolean
  /** Searches were cut short, so they may have missed a failure. */
  readonly limitsRuns: boolean
  /** Flags select a part of the input, or change it. */
  readonly isNarrowed: boolean
}
