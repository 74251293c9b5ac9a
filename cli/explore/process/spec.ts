/** An Exploration (`kind: Exploration`), which describes a fault search on a controller that runs as a real process. */

import type { Expectation } from '../../../engine/check/checks/file/check-file.ts'
import type { NodePool, SourceConfig } from '../../../engine/check/model/applications/config.ts'
import type { Place } from '../../../engine/check/model/findings/finding.ts'
import type { ImageRule } from '../../../engine/images/registry/image-settings.ts'
import type { ClientFaultKind } from '../../../engine/search/faults/client-faults.ts'

export interface NamespacedName {
  readonly namespace: string
  readonly name: string
}

/** `command`, `env`, `files` and `metrics` may contain variables such as `$(METRICS_PORT)`, which each session expands. */
export interface ControllerSpec {
  readonly command: readonly string[]
  readonly env: Readonly<Record<string, string>>
  /** The texts of files that are written into the run's temporary folder, by name. */
  readonly files: Readonly<Record<string, string>>
  readonly serviceAccount?: NamespacedName | undefined
  /** The Deployment that the process stands for. */
  readonly replaces?: NamespacedName | undefined
  readonly webhooks: { readonly port?: number | undefined; readonly certDir?: string | undefined }
  readonly metrics?: string | undefined
  readonly network: 'host' | 'loopback'
}

/** `apply` and `delete` list files and folders of manifests. `run` is a script for the simulated shell. */
export type ExplorationStep = { readonly name: string } & (
  | { readonly apply: readonly SourceConfig[] }
  | { readonly delete: readonly SourceConfig[] }
  | { readonly run: string }
)

/** Leaves objects, or with `paths` only those fields, out of the comparison of end states. `*` is a wildcard in names. */
export interface IgnoreRule {
  readonly kind?: string | undefined
  readonly namespace?: string | undefined
  readonly name?: string | undefined
  readonly paths?: readonly string[] | undefined
}

/** In milliseconds. `downtime` is simulated time, and the others are real. */
export interface Timing {
  readonly quiet: number
  readonly patience: number
  readonly downtime: number
}

export interface Exploration {
  /** As the user named it. For an Exploration that was given as an object, a name for messages. */
  readonly file: string
  /** `metadata.name`, or else the file's name. */
  readonly name: string
  /** The absolute folder in which the process starts. The paths of `install` and `steps` are already resolved against it. */
  readonly directory: string
  readonly controller: ControllerSpec
  readonly install: readonly SourceConfig[]
  readonly cluster: {
    readonly nodes: number | readonly NodePool[]
    readonly addOns: readonly string[]
    readonly storageClasses: readonly string[]
    readonly admissionPlugins: readonly string[]
    readonly images: readonly ImageRule[]
  }
  readonly steps: readonly ExplorationStep[]
  readonly expect: readonly Expectation[]
  readonly ignore: readonly IgnoreRule[]
  /** Without `kinds`, all that apply to a client. */
  readonly faults: { readonly kinds?: readonly ClientFaultKind[] }
  readonly timing: Timing
  /** The file, line and column of a field, such as `['steps', '0']`. */
  readonly placeOf: (path: readonly string[]) => Place
}
