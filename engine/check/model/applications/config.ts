/** The contents of `kubefold.yaml`, with quantities and durations parsed. */

import type { AutoscaleTuning } from '../../../cluster/node-pools/state.ts'
import type { ImageRule } from '../../../images/registry/image-settings.ts'
import type { TrafficSource } from '../../../traffic/settings.ts'
import type { Place, Severity } from '../findings/finding.ts'
import type { ScenarioName } from '../runs/scenario-result.ts'
import type { MinorVersion } from '../versions/gitops-version.ts'
import type { KubernetesVersion } from '../versions/kubernetes-version.ts'
import type { ObjectName } from './cluster-listing.ts'
import type { TargetVersion } from './target-version.ts'

/** One application. Paths are relative to the working directory once the Config has been read. */
export type SourceConfig = { readonly name?: string; readonly namespace?: string } & (
  | { readonly path: string }
  | {
      readonly chart: string
      readonly values: readonly string[]
      /** Arguments of `helm --set`. */
      readonly set: readonly string[]
      readonly release?: string
    }
)

export interface NodeTaint {
  readonly key: string
  readonly value?: string
  readonly effect: string
}

export interface NodePool {
  readonly count: number
  readonly milliCpu: number
  readonly memoryBytes: number
  readonly ephemeralBytes?: number
  /** The maximum number of Pods on each node. */
  readonly pods?: number
  /** The nodes are spread over these zones in turn. */
  readonly zones: readonly string[]
  readonly labels: Readonly<Record<string, string>>
  readonly taints: readonly NodeTaint[]
  /** Extended resources and huge pages, as quantities: `{'nvidia.com/gpu': '1'}`. */
  readonly resources: Readonly<Record<string, string>>
  /** It has only the settings that the user gave. */
  readonly autoscale?: { readonly min: number; readonly max: number } & Partial<AutoscaleTuning>
}

/** Accepts the findings that match all of its patterns. */
export interface IgnoreEntry {
  readonly rule?: string | undefined
  readonly object?: string | undefined
  /** In .gitignore syntax, relative to the folder of the Config. */
  readonly path?: string | undefined
  readonly reason: string
  readonly place: Place
}

export interface SeveritySetting {
  readonly rule: string
  /** `default` changes nothing, and so exempts the rule from its group. */
  readonly severity: Severity | 'off' | 'default'
  readonly place: Place
}

/** Facts about what Flux and Argo CD deploy. One that is undefined is guessed. */
export interface GitOpsConfig {
  /** The URLs that name the checked repository. */
  readonly repositoryUrls?: readonly string[] | undefined
  /** The branches and tags that the work tree stands for, besides `HEAD`, `main`, `master` and `trunk`. */
  readonly revisions?: readonly string[] | undefined
  /** The values files of app-of-apps charts that apply first in every environment. */
  readonly commonValues?: readonly string[] | undefined
  /** The versions of the tools, for a repository that does not install them. */
  readonly fluxVersion?: MinorVersion | undefined
  readonly argocdVersion?: MinorVersion | undefined
}

export interface Config {
  /** The file that it was loaded from, if any. */
  readonly file?: string
  /** Undefined if applications are to be discovered. */
  readonly sources?: readonly SourceConfig[]
  /** Patterns in .gitignore syntax, relative to `directory`. */
  readonly exclude: readonly string[]
  /** The files and folders that are deployed as the checker reads them. */
  readonly confirm?: readonly string[]
  /** The folder that holds the file. */
  readonly directory: string
  /** The values of placeholders such as `${HOST}`. */
  readonly variables: Readonly<Record<string, string>>
  readonly gitops?: GitOpsConfig
  /** `cluster.version`, or `--kubernetes-version`. */
  readonly version?: KubernetesVersion
  /** What is known about the APIs of `version`. It is not in the file: the command and the library add it. */
  readonly target?: TargetVersion
  /** `cluster.nodes`. Undefined if the nodes are to be inferred. */
  readonly nodes?: readonly NodePool[]
  /** `cluster.existing`: files and folders. Undefined if missing objects are to be assumed. */
  readonly existing?: readonly string[]
  /** `cluster.selfContained` or `--self-contained`: the files are everything that is deployed to an ordinary new cluster. */
  readonly isSelfContained?: boolean
  /** `cluster.nodeLabels`: the only labels, as `KEY=VALUE`, that inferred nodes get to suit a Pod. */
  readonly nodeLabels?: readonly string[]
  /** What a group under `severity` sets for each of its rules. It applies only to warnings that have no doubts. */
  readonly groupSeverity?: readonly SeveritySetting[]
  /** The names in `cluster.assume`, in which `*` stands for any text. */
  readonly assumed?: readonly ObjectName[]
  /** The files and folders in `cluster.assume`, by the index of their entry. */
  readonly assumedPaths?: readonly { readonly path: string; readonly index: number }[]
  /** `cluster.snapshot`: the file of `kubefold snapshot`. */
  readonly snapshot?: string
  /** `cluster.crds`: files, folders, URLs and templates of catalogs. */
  readonly crds?: readonly string[]
  readonly images: readonly ImageRule[]
  /** Replaces the inferred sources in `kubefold risks` and `kubefold init --check`. */
  readonly traffic?: readonly TrafficSource[]
  /** Where the calls of `images` are written, by the keys of their field, joined with spaces. */
  readonly callPlaces?: Readonly<Record<string, Place>>
  /** The entries of `images` that earlier ones keep from applying. */
  readonly shadowedRules?: readonly {
    readonly field: string
    readonly earlierMatches: readonly string[]
    readonly place: Place
  }[]
  /** Patterns of the images that the same pipeline has yet to build. */
  readonly unbuiltImages?: readonly string[]
  readonly lints: LintSelection
  readonly ignore?: readonly IgnoreEntry[]
  readonly severity?: readonly SeveritySetting[]
  readonly scenarios: readonly ScenarioName[]
}

export const DEFAULT_CONFIG: Config = {
  exclude: [],
  directory: '.',
  variables: {},
  images: [],
  lints: {},
  scenarios: [],
}

/** Overrides `cluster.selfContained`, unless `isSelfContained` is undefined. */
export const withSelfContained = (config: Config, isSelfContained: boolean | undefined): Config =>
  isSelfContained === undefined ? config : { ...config, isSelfContained }

/** The files and folders whose objects the cluster already has. */
export const clusterPathsOf = ({ assumedPaths = [], existing = [] }: Config): readonly string[] => [
  ...assumedPaths.map(({ path }) => path),
  ...existing,
]

/** Turns lints on or off, by name, by group or with `all`. */
export type LintSelection = Readonly<Record<string, boolean>>
