/** What a Helm release is rendered from, and which of its values the chart does not read. */
import type { ValueMap } from '../../../lang/go-template/values.ts'
import type { JsonValue } from '../../../std/json-value.ts'
import type { SetFlag } from '../files/set-flags.ts'
import type { Finding, Place } from '../findings/finding.ts'
import type { FieldPath } from '../objects/identity.ts'

/** What `.Capabilities` says about the cluster. By default, it has the simulated version and no custom APIs. */
export interface ClusterCapabilities {
  readonly kubeVersion?: string | undefined
  readonly builtInApis?: readonly string[] | undefined
  /** Custom APIs. */
  readonly apiVersions?: readonly string[] | undefined
}

export interface ChartFile {
  readonly text: string
  /** The file on disk; undefined for a member of an archive or of a download. */
  readonly source?: string
  /** The content of a file that is not text. Its `text` is empty. */
  readonly binary?: Uint8Array
}

/** One source of values, such as a values file or a `--set` flag. */
export interface ValuesLayer {
  readonly values: ValueMap
  /** The line that sets a value, given its path in `values`. */
  readonly placeOf: (path: readonly string[]) => Place
}

export interface Release extends ClusterCapabilities {
  /** The name of the release. It defaults to the name of the chart. */
  readonly name: string | undefined
  readonly namespace: string | undefined
  /** Values files, in the order in which they apply. */
  readonly values: readonly string[]
  readonly set: readonly SetFlag[]
  /** Values that a Flux or Argo CD object supplies. They apply after the files and before `set`. */
  readonly layers?: readonly ValuesLayer[] | undefined
  /** Takes the place of `apiVersions` if they may change during the load. It is called only for a chart that may read them. */
  readonly currentApiVersions?: (() => readonly string[]) | undefined
  /** The field of the Flux or Argo CD object that names the chart. A finding that has no line in the repository is reported there. */
  readonly place?: Place | undefined
  /** The command of the repository's pipeline that has the flags of `set`. */
  readonly commandPlace?: Place | undefined
  readonly skipsCrds?: boolean | undefined
  readonly skipsSchemaValidation?: boolean | undefined
  /** By default, an upgrade validates as the installation does. */
  readonly skipsUpgradeSchemaValidation?: boolean | undefined
  /** Replaces what follows the `+` in the version of the chart. */
  readonly versionMetadata?: string | undefined
}

/** A key that the user sets and the chart does not read. Its `origin` is the line or flag that sets it. */
export interface UnreadValue {
  readonly path: FieldPath
  readonly value: JsonValue | undefined
  /** The same for all releases that get the key from one line or flag. */
  readonly origin: string
  readonly finding: Finding
}

/** What one file or flag gives a release. */
export interface GivenValues {
  readonly values: JsonValue
  /** The keys that the chart is known not to read. */
  readonly unreadPaths: readonly FieldPath[]
  /** The line or flag that sets the value at a path. Finding a line is costly. */
  readonly originOf: (path: FieldPath) => string
}

/**
 * The unread keys of one release. Releases often share values, so a key that one ignores may be meant for another. Before a key is
 * reported, it is compared with what every release is given, and a match drops the finding.
 */
export interface ValuesReport {
  readonly unread: readonly UnreadValue[]
  readonly given: readonly GivenValues[]
}
