/** Finds why an object that a condition needs does not exist. */

import type { KubeObject } from '../../../../api/object.ts'
import type { StatefulSet } from '../../../../api/types.generated.ts'
import { storeOf } from '../../../../cluster/world.ts'
import { shortTitle } from '../../../../conditions/functions/objects.ts'
import { storedObject } from '../../../../diagnosis/refusals/sender.ts'
import { named } from '../../../../diagnosis/text/cause-text.ts'
import { listObjects } from '../../../../etcd/store.ts'
import type { RunCause } from '../../../model/runs/run-cause.ts'
import { causeFrom, fieldOf } from '../words/causes.ts'
import type { Breach, Past } from '../words/model.ts'
import { kindAndName, say, zh } from '../words/sentences.ts'

/** A step has deleted a workload that the condition is about, and nothing has created it again. */
export function deletedWorkloadCause({ world, workloads, edits }: Past): RunCause | undefined {
  const deleted = workloads.find(
    (one) =>
      one.kind !== 'Pod' &&
      edits.some(({ object }) => shortTitle(object) === shortTitle(one)) &&
      !storedObject(storeOf(world), fieldOf(one).object),
  )
  if (!deleted) return undefined
  const title = kindAndName(deleted)
  return causeFrom('workload-deleted', fieldOf(deleted), [
    `A step deletes ${title}, and its Pods with it.`,
    'Wait until a replacement is ready before that step.',
    `一个步骤删除了${title}，它的Pod也随之被删除。`,
    '在该步骤之前，先等待替代它的工作负载就绪。',
  ])
}

function retentionCause({ start, world }: Past, claim: KubeObject): RunCause | undefined {
  const { name, namespace } = claim.metadata
  const owner = (listObjects(storeOf(start), 'statefulsets.apps', namespace) as readonly StatefulSet[]).find(
    ({ metadata, spec }) =>
      spec.volumeClaimTemplates?.some((one) => `${one.metadata.name}-${metadata.name}` === name.replace(/-\d+$/, '')),
  )
  if (!owner) return undefined
  const current = storedObject(storeOf(world), fieldOf(owner).object) as StatefulSet | undefined
  const policy = current?.metadata.uid === owner.metadata.uid ? 'whenScaled' : 'whenDeleted'
  if ((current ?? owner).spec.persistentVolumeClaimRetentionPolicy?.[policy] !== 'Delete') return undefined
  return causeFrom(
    'claim-not-retained',
    fieldOf(owner, 'spec', 'persistentVolumeClaimRetentionPolicy', policy),
    [
      `${kindAndName(owner)} has \`${policy}: Delete\`, so ${kindAndName(claim)} is deleted together with its Pod.`,
      `Set \`${policy}: Retain\`.`,
      `${kindAndName(owner)}设置了\`${policy}: Delete\`，因此${kindAndName(claim)}会随它的Pod一起被删除。`,
      `设置\`${policy}: Retain\`。`,
    ],
    'Retain',
  )
}

/** Controllers create these, so their absence has a deeper cause. */
const CREATED_KINDS = ['Pod', 'Job', 'ReplicaSet', 'Event']

export function deletedObjectCause(
  past: Past,
  { lackingKind, objects, needed = 0 }: Breach,
  involved: readonly KubeObject[],
): RunCause | undefined {
  const isDeletedByStep = (one: KubeObject): boolean =>
    past.edits.some(({ type, object }) => type === 'deleted' && object.metadata.uid === one.metadata.uid)
  const gone = involved.find((one) => {
    if (one.kind !== lackingKind || CREATED_KINDS.includes(one.kind)) return false
    const { object } = fieldOf(one)
    return object.resource ? !storedObject(storeOf(past.world), object) : isDeletedByStep(one)
  })
  if (!gone || objects.length >= needed) return undefined
  const retention = gone.kind === 'PersistentVolumeClaim' && !isDeletedByStep(gone) && retentionCause(past, gone)
  if (retention) return retention
  const title = kindAndName(gone)
  const owner = gone.metadata.ownerReferences?.[0]
  const when = isDeletedByStep(gone) ? say('by a step', '被一个步骤') : say('during the run', '在运行期间被')
  return causeFrom('object-deleted', fieldOf(gone), [
    `${title}${owner ? `, which belongs to ${named(owner)},` : ''} is deleted ${when.en}, and nothing has replaced it.`,
    'Keep that object, or create its replacement first.',
    `${owner ? `属于${named(owner)}的` : ''}${title}${zh(when)}删除了，之后没有对象替代它。`,
    '保留该对象，或先创建替代它的对象。',
  ])
}

export function missingObjectCause({ lackingKind: kind, objects }: Breach): RunCause | undefined {
  if (!kind || objects.length > 0 || CREATED_KINDS.includes(kind)) return undefined
  return causeFrom('missing-object', undefined, [
    `The manifests and the steps leave no such ${kind} in the cluster.`,
    `Create the ${kind} that the condition asks for.`,
    `清单和步骤没有在集群中留下这样的${kind}。`,
    `创建条件所要求的${kind}。`,
  ])
}
