/** What a change does to PersistentVolumeClaims of the old revision, and to the data on their volumes. */

import { keyFor } from '../../../api/object.ts'
import type { PersistentVolume, PersistentVolumeClaim, StorageClass } from '../../../api/types.generated.ts'
import { storeOf } from '../../../cluster/world.ts'
import { getObject } from '../../../etcd/store.ts'
import { specWithStorageClass } from '../../../kinds/core/persistentvolume/storage-class.ts'
import { isDefaultStorageClass } from '../../../kinds/storage/storageclass/default-class.ts'
import type { TimelineEntry } from '../../../search/timeline.ts'
import type { DataFate } from '../../findings/changes/data-loss-wording.ts'
import type { ManifestIndex } from '../../model/objects/inventory.ts'
import type { DecodedManifest, Workload } from '../../model/objects/workload.ts'
import { type ChangeContext, removalEntry } from './change.ts'
import { statefulSetSpecOf, templateNamesOf } from './mounts.ts'

export type VolumeClaimSpec = NonNullable<PersistentVolumeClaim['spec']>

export interface ClaimOutcome {
  /** Absent if the claims stay in the cluster. */
  readonly deletion?: TimelineEntry
  /** Whether the claims are deleted and, if so, the reclaim policy of their volumes. */
  readonly fate: DataFate
}

export const templateSpecOf = (workload: Workload, name: string): VolumeClaimSpec | undefined =>
  specWithStorageClass(statefulSetSpecOf(workload).volumeClaimTemplates?.[templateNamesOf(workload).indexOf(name)])

/** The PersistentVolume of the input that a claim names, or that names the claim. */
export function declaredVolume(
  inventories: readonly ManifestIndex[],
  { namespace, name }: Pick<DecodedManifest, 'namespace' | 'name'>,
  volumeName: string | undefined,
): DecodedManifest<PersistentVolume> | undefined {
  const isMeant = ({ object: { metadata, spec } }: DecodedManifest<PersistentVolume>): boolean =>
    metadata.name === volumeName || (spec?.claimRef?.name === name && spec.claimRef.namespace === namespace)
  return inventories.flatMap((inventory) => inventory.all<PersistentVolume>('PersistentVolume')).find(isMeant)
}

export const boundVolumeName = (
  change: ChangeContext,
  side: 'before' | 'after',
  claim: Pick<DecodedManifest, 'namespace' | 'name'>,
): string | undefined =>
  getObject(storeOf(change[side].world), 'persistentvolumeclaims', keyFor(claim.namespace, claim.name))?.spec
    ?.volumeName

/** Undefined if the input has neither the volume nor the StorageClass. A volume keeps the policy that its class had at first. */
function reclaimPolicy(
  change: ChangeContext,
  claim: Pick<DecodedManifest, 'namespace' | 'name'>,
  spec: VolumeClaimSpec,
): string | undefined {
  const { oldObjects, newObjects, otherObjects } = change
  const volume = declaredVolume(
    [newObjects, oldObjects, otherObjects],
    claim,
    spec.volumeName ?? boundVolumeName(change, 'before', claim),
  )
  if (volume) return volume.object.spec?.persistentVolumeReclaimPolicy ?? 'Retain'
  // Such a claim binds a manually created volume, whose default policy is Retain.
  if (spec.volumeName || spec.storageClassName === '') return 'Retain'
  const classes = [oldObjects, otherObjects].flatMap((inventory) => inventory.all<StorageClass>('StorageClass'))
  const used = classes.find((storageClass) =>
    spec.storageClassName ? storageClass.name === spec.storageClassName : isDefaultStorageClass(storageClass.object),
  )
  return used && (used.object.reclaimPolicy ?? 'Delete')
}

const CLAIMS_KEPT: ClaimOutcome = { fate: { isClaimDeleted: false } }

/** What happens to a claim that is deleted at `deletion`. */
export function outcomeOfDeletion(
  change: ChangeContext,
  claim: Pick<DecodedManifest, 'namespace' | 'name'>,
  spec: VolumeClaimSpec | undefined,
  deletion: TimelineEntry,
): ClaimOutcome {
  return { deletion, fate: { isClaimDeleted: true, reclaimPolicy: reclaimPolicy(change, claim, spec ?? {}) } }
}

function namespaceDeletion(change: ChangeContext, namespace: string): TimelineEntry | undefined {
  const declared = change.oldObjects.find('Namespace', '', namespace)
  const removal = declared && change.removalOf(declared.manifest)
  return removal && removalEntry(change, declared.manifest, removal)
}

/** What happens to a claim that is an object of its own. */
export function outcomeOfClaim(change: ChangeContext, namespace: string, name: string): ClaimOutcome {
  const claim = change.oldObjects.find<PersistentVolumeClaim>('PersistentVolumeClaim', namespace, name)
  const removal = claim && change.removalOf(claim.manifest)
  const deletion = removal ? removalEntry(change, claim.manifest, removal) : namespaceDeletion(change, namespace)
  return deletion
    ? outcomeOfDeletion(change, { namespace, name }, specWithStorageClass(claim?.object), deletion)
    : CLAIMS_KEPT
}

/** What happens to the claims that a StatefulSet has made from a template. */
export function outcomeOfTemplate(change: ChangeContext, workload: Workload, template: string): ClaimOutcome {
  const { manifest, namespace, name } = workload
  const removal = change.removalOf(manifest)
  const isOwner = statefulSetSpecOf(workload).persistentVolumeClaimRetentionPolicy?.whenDeleted === 'Delete'
  const owned = removal && isOwner ? removalEntry(change, manifest, removal) : undefined
  const deletion = owned
    ? { ...owned, text: `${owned.text}; its claims follow, because whenDeleted is Delete` }
    : namespaceDeletion(change, namespace)
  const firstClaim = { namespace, name: `${template}-${name}-0` }
  return deletion ? outcomeOfDeletion(change, firstClaim, templateSpecOf(workload, template), deletion) : CLAIMS_KEPT
}
