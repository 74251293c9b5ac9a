/**
 * Lookups and timelines for the findings about lost data and stale configuration. They read an `AppliedChange`: the manifests and the
 * simulated cluster of one application, before and after its new revision was deployed.
 */
import { type KubeObject, keyFor } from '../../../api/object.ts'
import { resourceNameOf } from '../../../api/schema-table.ts'
import { storeOf, type World } from '../../../cluster/world.ts'
import { getObject } from '../../../etcd/store.ts'
import type { TimelineEntry } from '../../../search/timeline.ts'
import type { Millis } from '../../../std/time.ts'
import { timelineSinceStart } from '../../deploy/monitor/timeline.ts'
import type { AppliedChange } from '../../model/applications/applied-change.ts'
import type { ToolName } from '../../model/applications/delivery.ts'
import type { FindingLocation } from '../../model/findings/finding.ts'
import { builtInKindOf, locationIn, nameOf, namespaceOf, objectIdOf, titleOf } from '../../model/objects/identity.ts'
import { indexManifests, type ManifestIndex } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { Workload } from '../../model/objects/workload.ts'

/** The deletion of an object by the deployment tool. */
export interface Removal {
  readonly at: Millis
  readonly isRecreated: boolean
}

export interface ChangeContext extends AppliedChange {
  /** The objects of the old revision that were in the cluster. */
  readonly oldObjects: ManifestIndex
  /** If the tool gave up, only what it had applied by then. */
  readonly newObjects: ManifestIndex
  /** The objects of the environment's other applications. */
  readonly otherObjects: ManifestIndex
  readonly isApplicationRemoved: boolean
  /** The tool whose annotations and templates a fix refers to. For a HelmRelease that is Helm, although Flux runs it. */
  readonly toolForFixes: ToolName
  /** Undefined if this object of the old revision survives, or may survive because it `isMovedToOtherApplication`. */
  readonly removalOf: (manifest: Manifest) => Removal | undefined
  /** Whether another application now declares the object, so that the tool prunes it unless that one is reconciled first. */
  readonly isMovedToOtherApplication: (manifest: Manifest) => boolean
  readonly inNewRevision: (manifest: Manifest) => Manifest | undefined
  readonly inOtherApplication: (manifest: Manifest) => Manifest | undefined
}

/** The object that the simulated cluster stores for a manifest. Undefined for a custom resource. */
export function storedIn(world: World, manifest: Manifest): KubeObject | undefined {
  const served = builtInKindOf(manifest)
  const key = keyFor(served?.namespaced ? namespaceOf(manifest) : undefined, nameOf(manifest) ?? '')
  return served && getObject(storeOf(world), resourceNameOf(served), key)
}

function sameObjectLookup(manifests: readonly Manifest[]): (manifest: Manifest) => Manifest | undefined {
  const byId = new Map(manifests.map((manifest) => [objectIdOf(manifest), manifest]))
  return (manifest) => byId.get(objectIdOf(manifest))
}

function removalLookup({ before, deliveryResult }: AppliedChange): ChangeContext['removalOf'] {
  const deletions = new Map(deliveryResult.deletions.map((deletion) => [objectIdOf(deletion.manifest), deletion]))
  return (manifest) => {
    const deletion = deletions.get(objectIdOf(manifest))
    // An object that the old revision only declared, such as a hook of another event, had nothing to lose.
    return builtInKindOf(manifest) && !storedIn(before.world, manifest) ? undefined : deletion
  }
}

export function changeContextOf(appliedChange: AppliedChange): ChangeContext {
  const { before, after, deliveryResult, delivery, otherClusterObjects } = appliedChange
  const inNewRevision = sameObjectLookup(after.manifests)
  const inOtherApplication = sameObjectLookup(otherClusterObjects)
  const applied = sameObjectLookup(deliveryResult.applied.map(({ manifest }) => manifest))
  const removalOf = removalLookup(appliedChange)
  // Helm deletes an object that leaves a release even if another application declares it, so with Helm a move counts as a removal.
  const isMovedToOtherApplication = (manifest: Manifest): boolean =>
    delivery.tool !== 'Helm' && !inNewRevision(manifest) && Boolean(inOtherApplication(manifest) && removalOf(manifest))
  return {
    ...appliedChange,
    oldObjects: indexManifests(before.manifests.filter((manifest) => storedIn(before.world, manifest))),
    newObjects: indexManifests(deliveryResult.failures.length > 0 ? after.manifests.filter(applied) : after.manifests),
    otherObjects: indexManifests(otherClusterObjects),
    isApplicationRemoved: after.manifests.length === 0,
    toolForFixes: delivery.release ? 'Helm' : delivery.tool,
    removalOf: (manifest) => (isMovedToOtherApplication(manifest) ? undefined : removalOf(manifest)),
    isMovedToOtherApplication,
    inNewRevision,
    inOtherApplication,
  }
}

/** The name of an object of the old revision: in the new revision, if that still declares it. */
export const locationOfName = (change: ChangeContext, manifest: Manifest): FindingLocation =>
  locationIn(change.inNewRevision(manifest) ?? manifest, ['metadata', 'name'])

/** The workloads of this application and of the others, after the change. */
export const workloadsAfterChange = ({ newObjects, otherObjects }: ChangeContext): readonly Workload[] => [
  ...newObjects.workloads,
  ...otherObjects.workloads,
]

export function removalEntry(
  { delivery }: ChangeContext,
  manifest: Manifest,
  { at, isRecreated }: Removal,
): TimelineEntry {
  const deletion = `${delivery.tool} deletes ${titleOf(manifest)}`
  return { at, text: isRecreated ? `${deletion} and creates it again` : deletion }
}

/** The timeline entry for the write of an object. Its time is that of the tool's first log entry about the object. */
export function writeEntry({ before, deliveryResult }: ChangeContext, manifest: Manifest, text: string): TimelineEntry {
  const title = titleOf(manifest)
  const entry = deliveryResult.log.find(({ object }) => object === title)
  return { at: entry?.at ?? before.world.now, text }
}

/** The entries in order of time, and then the outcome, when the cluster is steady again. */
export function effectTimeline(
  change: ChangeContext,
  entries: readonly TimelineEntry[],
  outcome: string,
): readonly string[] {
  const { before, delivery, duration = 0 } = change
  const end = { at: Math.max(before.world.now + duration, ...entries.map(({ at }) => at)), text: outcome }
  return timelineSinceStart({ startedAt: before.world.now }, `${delivery.actionName} starts`, [...entries, end])
}
