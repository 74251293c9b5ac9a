/**
 * The result of a simulated installation or upgrade by kubectl, Helm, Flux or Argo CD: what was applied, deleted and
 * left behind, and why the tool failed.
 */
import type { KubeObject } from '../../../api/object.ts'
import type { History } from '../../../cluster/history.ts'
import type { World } from '../../../cluster/world.ts'
import type { Millis } from '../../../std/time.ts'
import type { Finding } from '../findings/finding.ts'
import type { AppliedManifest } from '../objects/applied-manifest.ts'
import type { Manifest } from '../objects/manifest.ts'

/** Lets a caller watch the cluster while the steps run. */
export interface DeliveryObserver {
  /** Called with the world after each write. */
  readonly onWrite: (world: World) => void
  /** Runs the world until the time `until`, or until `isDone`. */
  readonly advance: (world: World, until: Millis, isDone: (world: World) => boolean) => World
}

/** An object that the tool deleted. */
export interface Deletion {
  /** The manifest from the old revision, or from the new one if the object was created again. */
  readonly manifest: Manifest
  /** The object as it was stored before the deletion. */
  readonly object: KubeObject
  readonly at: Millis
  readonly isRecreated: boolean
}

/** Why the tool gave up. The caller reports the finding as `upgrade-rejected`, and adds the timeline. */
export interface DeliveryFailure {
  /** `conflict`: another field manager owns a field. `adoption`: an existing object does not belong to the Helm release. */
  readonly cause: 'immutable' | 'invalid' | 'conflict' | 'adoption' | 'hook' | 'timeout'
  readonly manifest: Manifest
  readonly finding: Finding
}

/** What happened when the steps of a tool were performed on the simulated cluster. */
export interface DeliveryResult {
  readonly history: History
  /** The objects that the API server accepted, hooks included. */
  readonly applied: readonly AppliedManifest[]
  /** Custom resources for which the cluster has no CRD. */
  readonly unvalidated: readonly Manifest[]
  readonly deletions: readonly Deletion[]
  readonly leftBehind: readonly { readonly manifest: Manifest; readonly reason: string }[]
  /** Empty if all steps succeeded. No step runs after one that failed. */
  readonly failures: readonly DeliveryFailure[]
  /** Warnings of the API server. */
  readonly findings: readonly Finding[]
  /** What the tool did, for timelines. `object` is the title of the object that the step concerns. */
  readonly log: readonly { readonly at: Millis; readonly object: string; readonly text: string }[]
}
