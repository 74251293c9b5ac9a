/**
 * Finds why an object that a condition needs does not exist. For example, the claim `data-db-1` is gone because its StatefulSet was
 * scaled down, and has `whenScaled: Delete`. The object may also have been deleted by a step, or never have existed.
 */

import type { KubeObject } from '../../../../api/object.ts'
import type { StatefulSet } from '../../../../api/types.generated.ts'
import { storeOf } from '../../../../cluster/world.ts'
import { shortTitle } from '../../../../conditions/functions/objects.ts'
import { storedObject } from '../../../../diagnosis/refusals/sender.ts'
import { listObjects } from '../../../../etcd/store.ts'
import { fieldOf, nameOf } from '../words/causes.ts'
import { type DetectedCause, detected } from '../words/detected-cause.ts'
import type { Breach, Past } from '../words/model.ts'

/** A step has deleted a workload that the condition is about, and nothing has created it again. */
export function deletedWorkloadCause({ world, workloads, edits }: Past): DetectedCause | undefined {
  const deleted = workloads.find(
    (one) =>
      one.kind !== 'Pod' &&
      edits.some(({ object }) => shortTitle(object) === shortTitle(one)) &&
      !storedObject(storeOf(world), fieldOf(one).object),
  )
  if (!deleted) return undefined
  return detected({ type: 'workload-deleted', workload: nameOf(deleted) }, fieldOf(deleted))
}

/** Blames the retention policy of the StatefulSet that has created this claim, if it is `Delete`. */
function retentionCause({ start, world }: Past, claim: KubeObject): DetectedCause | undefined {
  const { name, namespace } = claim.metadata
  // The claims of a StatefulSet are named TEMPLATE-STATEFULSET-ORDINAL, as in `data-db-1`.
  const owner = (listObjects(storeOf(start), 'statefulsets.apps', namespace) as readonly StatefulSet[]).find(
    ({ metadata, spec }) =>
      spec.volumeClaimTemplates?.some((one) => `${one.metadata.name}-${metadata.name}` === name.replace(/-\d+$/, '')),
  )
  if (!owner) return undefined
  const current = storedObject(storeOf(world), fieldOf(owner).object) as StatefulSet | undefined
  const policy = current?.metadata.uid === owner.metadata.uid ? 'whenScaled' : 'whenDeleted'
  if ((current ?? owner).spec.persistentVolumeClaimRetentionPolicy?.[policy] !== 'Delete') return undefined
  return detected(
    { type: 'claim-not-retained', statefulSet: nameOf(owner), claim: nameOf(claim), policy },
    fieldOf(owner, 'spec', 'persistentVolumeClaimRetentionPolicy', policy),
  )
}

/** Controllers create these, so their absence has a deeper cause. */
const CREATED_KINDS = ['Pod', 'Job', 'ReplicaSet', 'Event']

/**
 * Explains a shortage by an object of the lacking kind that existed at the start, and is gone now.
 * @param involved The objects that the condition was about, at the start or at the violation.
 */
export function deletedObjectCause(
  past: Past,
  { lackingKind, objects, needed = 0 }: Breach,
  involved: readonly KubeObject[],
): DetectedCause | undefined {
  const isDeletedByStep = (one: KubeObject): boolean =>
    past.edits.some(({ type, object }) => type === 'deleted' && object.metadata.uid === one.metadata.uid)
  const gone = involved.find((one) => {
    if (one.kind !== lackingKind || CREATED_KINDS.includes(one.kind)) return false
    const { object } = fieldOf(one)
    // An object of a custom kind cannot be looked up here, so it counts as gone only if a step has deleted it.
    return object.resource ? !storedObject(storeOf(past.world), object) : isDeletedByStep(one)
  })
  if (!gone || objects.length >= needed) return undefined
  const retention = gone.kind === 'PersistentVolumeClaim' && !isDeletedByStep(gone) && retentionCause(past, gone)
  if (retention) return retention
  const owner = gone.metadata.ownerReferences?.[0]
  return detected(
    { type: 'object-deleted', object: nameOf(gone), owner, isDeletedByStep: isDeletedByStep(gone) },
    fieldOf(gone),
  )
}

/** No object of the lacking kind has the name and the labels that the condition asks for. */
export function missingObjectCause({ lackingKind: kind, objects }: Breach): DetectedCause | undefined {
  if (!kind || objects.length > 0 || CREATED_KINDS.includes(kind)) return undefined
  return detected({ type: 'missing-object', kind })
}
