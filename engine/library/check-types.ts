/** The public types of `check`. */

import type { ReportJson } from '../check/report/results/json.ts'
import type { ConfigInput, LintOptions, ScenarioOptions } from './config-types.ts'
import type { ControllerDefinition } from './controller/types.ts'
import type { Duration, Manifests } from './types.ts'

/** Files to check, as `kubefold check` finds them: manifests, kustomizations, Helm charts, Checks and `kubefold.yaml`. */
export interface CheckFiles {
  /** The contents of files by relative path. Without it, `paths` are read from the disk, which needs Node 20.16 or later. */
  readonly files?: Readonly<Record<string, string | Uint8Array>>
  /** Files and folders. By default, all of `files`. */
  readonly paths?: readonly string[]
}

export type CheckInput = CheckFiles | Manifests

/** The flags of `kubefold check`. */
export interface CheckOptions {
  /**
   * Checks the change from this revision: a git ref, or the path of a folder, a file or a `kubectl get -o yaml` dump. For input in
   * memory, a path among its `files`.
   */
  readonly base?: string | undefined
  /** With `base`, also renders the applications that the change does not reach. */
  readonly renderAll?: boolean | undefined
  /** A Config as an object or as YAML text. By default, the `kubefold.yaml` nearest to `paths`. */
  readonly config?: ConfigInput | string | undefined
  /** Results of `defineController`, which a Check may name in its field `controllers`. */
  readonly controllers?: readonly ControllerDefinition[] | undefined
  /** By default, those of the Config. */
  readonly scenarios?: ScenarioOptions | undefined
  readonly lints?: LintOptions | undefined
  /** Uses this many nodes with 2 CPUs and 4 GiB each. By default, the nodes come from the Config or are inferred. */
  readonly nodes?: number | undefined
  /**
   * How long to wait for readiness.
   * @defaultValue '15m'
   */
  readonly timeout?: Duration | undefined
  /** @defaultValue 1 */
  readonly seed?: number | undefined
  /** The number of runs of each Check, instead of its `spec.runs`, and of candidates for each chart. */
  readonly runs?: number | undefined
  /** Also checks each chart with generated values. */
  readonly searchValues?: boolean | undefined
  /** Only validates and lints. */
  readonly static?: boolean | undefined
  /** Warnings fail the check. */
  readonly strict?: boolean | undefined
  /** Every assumption is an error. */
  readonly noAssumptions?: boolean | undefined
  /** An inconclusive result has `exit` 0 instead of 4. */
  readonly allowInconclusive?: boolean | undefined
  /** Anything that was left out makes the result inconclusive. */
  readonly requireCoverage?: boolean | undefined
  /** The path of a baseline, whose findings are accepted. */
  readonly baseline?: string | undefined
  /** Accepts all findings, and returns the text of a baseline in the report's field `baseline`. */
  readonly writeBaseline?: boolean | undefined
  /** The namespace of Helm releases and of objects that specify none. */
  readonly namespace?: string | undefined
  /** Checks only what Flux or Argo CD deploys to this cluster. */
  readonly environment?: string | undefined
  /** Checks against the API of this version, such as `'1.32'`, instead of `cluster.version`. Behavior stays that of v1.36. */
  readonly kubernetesVersion?: string | number | undefined
  /** Paths of values files for Helm charts. */
  readonly values?: readonly string[] | undefined
  /** Values for Helm charts, as for `helm --set`. */
  readonly set?: readonly string[] | undefined
  /** As for `helm --set-string`. */
  readonly setString?: readonly string[] | undefined
  /** As for `helm --set-json`. */
  readonly setJson?: readonly string[] | undefined
  /** Charts are not checked with each of their files `ci/*-values.yaml`. */
  readonly noCiValues?: boolean | undefined
  /** The name of Helm releases. By default, the name of the chart. */
  readonly release?: string | undefined
  /** Further APIs that charts find in `.Capabilities`. */
  readonly apiVersions?: readonly string[] | undefined
  /** Files and folders to skip, in .gitignore syntax. */
  readonly exclude?: readonly string[] | undefined
  /** Further files and folders that the sources may read. By default, they can read only their git work tree. */
  readonly allowPaths?: readonly string[] | undefined
  /** The cache of `kubefold fetch`, for input on disk. By default, the one that the command uses. Nothing is downloaded. */
  readonly cache?: string | undefined
  /** The playground page that links to counterexamples open. */
  readonly page?: string | undefined
}

/** What `kubefold check --json` prints. */
export type CheckReport = ReportJson
