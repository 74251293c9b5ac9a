/** What the caller supplies to run one Check. */

import type { History } from '../../cluster/history.ts'
import type { World } from '../../cluster/world.ts'
import type { Millis } from '../../std/time.ts'
import { DEFAULT_CONFIG, type LintSelection } from '../model/applications/config.ts'
import type { Environment } from '../model/applications/environment.ts'
import type { Manifest } from '../model/objects/manifest.ts'
import type { CheckOutcome } from '../model/results/check-result.ts'
import type { RemedyName } from '../model/results/fix-result.ts'
import type { Sentence } from '../model/runs/recorded-run.ts'
import type { Advised } from './advice/advise.ts'
import type { CheckFile } from './file/check-file.ts'
import type { LoadedInputs } from './inputs/inputs.ts'
import type { SearchEvent } from './search/progress.ts'
import type { Scheduling } from './search/task.ts'

export interface CheckOptions {
  /** The document of kind Check. */
  readonly manifest: Manifest
  readonly inputsOf: (check: CheckFile) => LoadedInputs
  readonly seed: number
  /** The Config, the objects that the cluster already has, and the controllers that may run. */
  readonly environment?: Environment
  /** The cluster to which the manifests are applied, in place of a new one. */
  readonly start?: History | undefined
  /** Each counterexample is also recorded for the player, which takes one more run. */
  readonly recordsPlaybacks?: boolean | undefined
  /** See `CheckSource`. */
  readonly titles?: readonly Sentence[] | undefined
  /** `--namespace` */
  readonly installNamespace?: string | undefined
  /** How long the manifests may take to become ready. */
  readonly timeout?: Millis
  /** Overrides the Check's `runs`. */
  readonly runs?: number
  /** The Check's own `lints` override these. */
  readonly lints?: LintSelection
  /** Leaves out lints and counterexamples, for callers that need only the verdicts. */
  readonly isVerdictsOnly?: boolean
  /** A violation leaves the other expectations undecided. The default is `isVerdictsOnly`. */
  readonly stopsAtFirstViolation?: boolean
  /** Gets the verdicts with the first counterexample, before any fix is tried. Their secrets are not masked. */
  readonly beforeFixTrials?: ((outcome: CheckOutcome) => void) | undefined
  /** Gets the result with the first counterexample, before the other expectations are judged. Its secrets are not masked. */
  readonly onFirstViolation?: (outcome: CheckOutcome) => void
  /** A violation gets its advice without the replays that try it, for callers that do not show it as a fix. */
  readonly skipsFixTrials?: boolean | undefined
  /** The verdicts are only about the plain stand-ins, for callers that compare many runs of the same Check. */
  readonly keepsPlainStandIns?: boolean | undefined
  /** Gets the remedies for each violation. Their secrets are not masked. */
  readonly onAdvice?: ((advised: Advised) => void) | undefined
  /** `--skip-remedy`: the advice for a violation does not use these. */
  readonly skippedRemedies?: readonly RemedyName[] | undefined
  /** Reports a `spec.vary` that names nothing. `inputsOf` must then render a chart again for other values. */
  readonly validatesVary?: boolean
  /** Runs the Check even if an error reports a missing object or key, with a made-up one, for a caller that may accept that error. */
  readonly suppliesMissingObjects?: boolean
  /** How the runs are spread over threads or shards. */
  readonly scheduling?: Scheduling
  readonly onRun?: (done: number, runs: number) => void
  readonly onSearchEvent?: ((event: SearchEvent) => void) | undefined
  /** Gets the states of the first run, which has no generated fault. */
  readonly onFirstRunState?: (world: World) => void
}

export const DEFAULT_ENVIRONMENT: Environment = { config: DEFAULT_CONFIG, existing: [] }

/** The Check's own nodes and image rules take precedence over those of the Config. */
export function environmentOfCheck({ nodes, images = [] }: CheckFile, environment = DEFAULT_ENVIRONMENT): Environment {
  const { config } = environment
  return { ...environment, config: { ...config, ...(nodes && { nodes }), images: [...images, ...config.images] } }
}
