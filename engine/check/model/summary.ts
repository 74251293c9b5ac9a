/**
 * The summary of a unit: what the cache keeps of it, so that a later run with `--base` need not render an unchanged unit and still
 * reports the same. A unit is one discovered chart or kustomization, or one entry point (the manifests from which Flux or Argo CD starts)
 * with all that it deploys. A summary has names, places, digests and findings with secrets masked, and never a rendered object or a
 * secret.
 */

import type { JsonObject } from '../../std/json-value.ts'
import type { Skipped, SourceType } from './application.ts'
import type { ChangeResult } from './change-result.ts'
import type { Finding, Place } from './finding.ts'
import type { GitOpsToolName } from './gitops-version.ts'
import type { FieldPath } from './identity.ts'
import type { UnfollowedPath } from './unfollowed-path.ts'

/** A manifest that is reduced to little more than its type, name, namespace and the annotations that ignore findings. */
export interface ManifestSummary {
  readonly object: JsonObject
  readonly place: Place
  /** Where each annotation that ignores findings is written, by its key. */
  readonly annotationPlaces: Readonly<Record<string, Place>>
}

/** What a report says of an application that a change leaves alone. */
export interface UnchangedResult {
  readonly findings: readonly Finding[]
  readonly tool: ChangeResult['tool']
  /** Some of its objects could not be rendered, so it depends on all files in its folders. */
  readonly lacksObjects: boolean
  /** A hash of the objects of the application. */
  readonly digest: string
  /** A hash of the objects of its whole environment, with which the application may conflict. */
  readonly environmentDigest: string
}

export interface ApplicationSummary {
  readonly name: string
  readonly type: SourceType
  readonly path: string
  readonly destination?: string | undefined
  readonly valuesFiles?: readonly string[] | undefined
  readonly skipped: readonly Skipped[]
  /** Indexes into the unit's `manifests`. */
  readonly manifests: readonly number[]
  readonly errorPlaces: readonly Place[]
  readonly unfollowedPaths?: readonly UnfollowedPath[] | undefined
  /** Absent if the unit turned out not to be deployed as it was rendered. */
  readonly result?: UnchangedResult | undefined
}

export interface GitOpsObjectSummary {
  /** An index into the unit's `manifests`. */
  readonly manifest: number
  readonly cluster: string | undefined
  /** How many of the unit's `applications` it deploys. */
  readonly count: number
}

/** A key in the user's Helm values that the chart does not read. Its finding is dropped if any release has a use for it. */
export interface UnreadKey<Value> {
  readonly path: FieldPath
  /** Undefined if any value counts. */
  readonly value: Value | undefined
  /** The line or flag that sets it. Undefined if any origin counts. */
  readonly origin: string | undefined
  readonly chartName: string | undefined
  /** The key may be meant for several charts, so its finding is dropped if another chart is merely given it. */
  readonly mayBeCommon: boolean
}

/** A key for which no release of its own unit has a use. Its value is a digest. */
export interface UnreadKeySummary extends UnreadKey<string> {
  readonly isReported: boolean
}

/** A Helm value that a release is given: its hash, the line or flag that sets it, and whether the chart may read it. */
export interface GivenValueSummary {
  readonly digest: string
  readonly origin: string
  readonly mayBeRead: boolean
  readonly chartName: string
}

export interface UnitSummary {
  /**
   * Only the manifests that a report still needs, such as the subjects of findings and those with annotations that ignore findings. A
   * number is the index of one of the entry point's own manifests.
   */
  readonly manifests: readonly (ManifestSummary | number)[]
  readonly applications: readonly ApplicationSummary[]
  readonly gitOpsObjects: readonly GitOpsObjectSummary[]
  /** The kind and the name of each object. */
  readonly objects: readonly (readonly [kind: string, name: string])[]
  /** The names and API groups that its objects use. */
  readonly references: readonly string[]
  /** The names of its types, objects, namespaces and containers. No mask hides them. */
  readonly objectNames: readonly string[]
  readonly images: readonly string[]
  /** The unit has Secrets or a plugin of Argo CD. Those affect every application, so they are rendered all the same. */
  readonly affectsOthers: boolean
  /** The tools whose version its objects show. */
  readonly installedTools: readonly GitOpsToolName[]
  /** The names of the ConfigMaps and Secrets from which Flux reads values. */
  readonly valuesSources: readonly string[]
  readonly unreadKeys: readonly UnreadKeySummary[]
  /** What its releases are given at each key that is unread somewhere in the repository, by the path as JSON. */
  readonly givenValues: ReadonlyMap<string, readonly GivenValueSummary[]>
  readonly filesRead: readonly string[]
  readonly fileCount: number
}
