/** Says what a write to the API server means. Routine writes, such as Events, Leases and most statuses, mean nothing. */

import { controllerOf, isDeleting, type Key, type KubeObject, keyFor } from '../../api/object.ts'
import type { Job, PersistentVolume, PersistentVolumeClaim, Pod, ReplicaSet } from '../../api/types.generated.ts'
import { SELECTED_NODE_ANNOTATION, SERVICE_NAME_LABEL } from '../../api/well-known-names.ts'
import { refusalIn } from '../../apiserver/admission/refusal-phrases.ts'
import { isFinishedJob, isTrue } from '../../controllers/job/job.ts'
import type { ReplicaSet as StoredReplicaSet } from '../../controllers/replicaset/replicaset.ts'
import { getObject, type LoggedChange, listObjects, type Store } from '../../etcd/store.ts'
import { isNodeReady, type Node, readyConditionOf } from '../../kinds/core/node/node.ts'
import { conditionOf, isPodActive, isPodReady } from '../../kinds/core/pod/pod-state.ts'
import { PROBE_KINDS, probeOf } from '../../node/kubelet/prober/worker.ts'
import { jsonEquals } from '../../std/json-value.ts'
import { type Act, type Actor, type PodCount, subjectOf, type Write } from './act.ts'
import { dutyOf, evictionCauseOf, isUnschedulable, obstacleOf, scaleCauseOf, unlistingCauseOf } from './causes.ts'
import { editBetween } from './edits.ts'
import { endpointChanges, hasEndpointFor } from './endpoints.ts'

type WriteAct = Pick<Act, 'action' | 'subject' | 'service'>

/** Kubernetes keeps these for itself. */
const BOOKKEEPING = /^(events$|leases\.|endpoints$|ipaddresses\.|controllerrevisions\.)/

/** Undefined unless a ReplicaSet owns the object, because other controllers do not decide by a count alone. */
function podCountFor(store: Store, object: KubeObject): PodCount | undefined {
  const owner = controllerOf(object)
  if (owner?.kind !== 'ReplicaSet') return undefined
  const key = keyFor(object.metadata.namespace, owner.name)
  const replicaSet = getObject(store, 'replicasets.apps', key) as ReplicaSet | undefined
  if (!replicaSet) return undefined
  const pods = listObjects(store, 'pods', object.metadata.namespace) as readonly Pod[]
  const found = pods.filter((pod) => controllerOf(pod)?.uid === owner.uid && isPodActive(pod)).length
  return { found, wanted: replicaSet.spec?.replicas ?? 1 }
}

/** A Pod that its kubelet has evicted keeps the condition `DisruptionTarget`, but its later deletion is not an eviction. */
function isDisruptionTarget(object: KubeObject): boolean {
  const condition = object.kind === 'Pod' ? conditionOf(object as Pod, 'DisruptionTarget') : undefined
  return condition?.status === 'True' && condition.reason !== 'TerminationByKubelet'
}

const hasProbe = ({ spec: { initContainers = [], containers } }: Pod): boolean =>
  [...initContainers, ...containers].some((container) => PROBE_KINDS.some((kind) => probeOf(container, kind)))

function readinessWrite(wasReady: boolean, isReady: boolean): Write | undefined {
  if (wasReady === isReady) return undefined
  return { type: isReady ? 'mark-ready' : 'mark-not-ready' }
}

function podWrite(before: Pod, after: Pod): Write | undefined {
  if (!before.spec.nodeName && after.spec.nodeName) return { type: 'bind', node: after.spec.nodeName }
  if (!isUnschedulable(before) && isUnschedulable(after)) return { type: 'find-no-node', obstacle: obstacleOf(after) }
  const write = isDeleting(after) ? undefined : readinessWrite(isPodReady(before), isPodReady(after))
  return write?.type === 'mark-ready' && !hasProbe(after) ? { ...write, isUnprobed: true } : write
}

export const isSilent = (node: Node): boolean => readyConditionOf(node)?.status === 'Unknown'

function nodeWrite(before: Node, after: Node): Write | undefined {
  const isCordoned = Boolean(after.spec?.unschedulable)
  if (isCordoned !== Boolean(before.spec?.unschedulable)) return { type: isCordoned ? 'cordon' : 'uncordon' }
  return !isSilent(before) && isSilent(after)
    ? { type: 'mark-silent' }
    : readinessWrite(isNodeReady(before), isNodeReady(after))
}

function claimWrite(before: PersistentVolumeClaim, after: PersistentVolumeClaim): Write | undefined {
  const node = after.metadata.annotations?.[SELECTED_NODE_ANNOTATION]
  if (node && !before.metadata.annotations?.[SELECTED_NODE_ANNOTATION]) return { type: 'select-node', node }
  const becameBound = before.status?.phase !== 'Bound' && after.status?.phase === 'Bound'
  return becameBound ? { type: 'bind-volume', volume: after.spec.volumeName ?? '' } : undefined
}

const isReleased = (object: KubeObject): boolean =>
  object.kind === 'PersistentVolume' && (object as PersistentVolume).status?.phase === 'Released'

/** The steps by which the storage of a deleted claim is reclaimed. */
function reclaimWrite(before: KubeObject, after: KubeObject | undefined, actor: Actor): Write | undefined {
  if (actor.name === 'pvc-protection-controller' && !after) return { type: 'unprotect-claim' }
  if (!isReleased(before)) return after && isReleased(after) ? { type: 'release-volume' } : undefined
  const beginsDeletion = !isDeleting(before) && (!after || isDeleting(after))
  return beginsDeletion && actor.role === 'controller' ? { type: 'delete-volume' } : undefined
}

function ownerWrite(before: KubeObject, after: KubeObject, { role, name }: Actor): Write | undefined {
  if (controllerOf(before)?.uid === controllerOf(after)?.uid) return undefined
  if (controllerOf(after)) return { type: 'adopt' }
  // The garbage collector removes an owner too, if that is deleted without its dependents.
  const isOwner = role === 'controller' && name !== 'generic-garbage-collector'
  return { type: 'release', ...(isOwner && { isUnselected: true }) }
}

function scaleWrite(before: KubeObject, after: KubeObject): Write | undefined {
  const from = (before as ReplicaSet).spec?.replicas
  const to = (after as ReplicaSet).spec?.replicas
  return typeof from === 'number' && typeof to === 'number' && from !== to ? { type: 'scale', from, to } : undefined
}

export const creationFailureOf = ({ status }: ReplicaSet): { readonly message?: string } | undefined =>
  status?.conditions?.find(({ type, reason }) => type === 'ReplicaFailure' && reason === 'FailedCreate')

function replicaSetWrite(before: ReplicaSet, after: ReplicaSet, actor: Actor, store: Store): Write | undefined {
  const failure = creationFailureOf(before) ? undefined : creationFailureOf(after)
  if (failure) return { type: 'fail-to-create', refusal: refusalIn(failure.message ?? '') }
  const write = scaleWrite(before, after)
  if (write?.type !== 'scale' || actor.name !== 'deployment-controller') return write
  return { ...write, cause: scaleCauseOf(store, before as StoredReplicaSet, write.to) }
}

const jobWrite = (before: Job, after: Job): Write | undefined =>
  !isFinishedJob(before) && isFinishedJob(after)
    ? { type: 'finish-job', hasFailed: isTrue(after.status, 'Failed') }
    : undefined

function writeOfKind(before: KubeObject, after: KubeObject, actor: Actor, store: Store): Write | undefined {
  switch (after.kind) {
    case 'Pod':
      return podWrite(before as Pod, after as Pod)
    case 'Node':
      return nodeWrite(before as Node, after as Node)
    case 'PersistentVolumeClaim':
      return claimWrite(before as PersistentVolumeClaim, after as PersistentVolumeClaim)
    case 'Job':
      return jobWrite(before as Job, after as Job)
    case 'ReplicaSet':
      return replicaSetWrite(before as ReplicaSet, after as ReplicaSet, actor, store)
    default:
      return scaleWrite(before, after)
  }
}

const specOf = (object: KubeObject): unknown => (object as { readonly spec?: unknown }).spec

function writeOf({ before, after }: LoggedChange, actor: Actor, store: Store): Write | undefined {
  const countFor = (object: KubeObject): PodCount | undefined =>
    actor.name === 'replicaset-controller' ? podCountFor(store, object) : undefined
  if (!before && actor.name === 'deployment-controller') return { type: 'add-version' }
  if (!before) return { type: 'create', count: countFor(after!), duty: dutyOf(actor, 'create', after!) }
  if (!after && before.kind === 'Node' && actor.name === 'cloud-controller-manager') return { type: 'delete-node' }
  const reclaim = reclaimWrite(before, after, actor)
  if (reclaim) return reclaim
  if (isDeleting(before) && !after) return { type: 'remove' }
  if (!after || (isDeleting(after) && !isDeleting(before)))
    return isDisruptionTarget(before)
      ? { type: 'evict', cause: evictionCauseOf(store, before as Pod) }
      : { type: 'delete', count: countFor(before), duty: dutyOf(actor, 'delete', before) }
  const known = writeOfKind(before, after, actor, store) ?? ownerWrite(before, after, actor)
  if (known) return known
  // An eviction sets this condition just before it deletes the Pod, and the deletion is the act.
  if (isDisruptionTarget(after) && !isDisruptionTarget(before)) return undefined
  if (actor.role === 'user') return { type: 'update', edit: editBetween(before, after) }
  // Of a controller's other writes, only those of a spec are news, and a node's taints only repeat its conditions.
  const hasNewSpec = after.kind !== 'Node' && !jsonEquals(specOf(before), specOf(after))
  return hasNewSpec ? { type: 'update' } : undefined
}

/** The acts are about the Pods, because a slice is only the list that they are on. */
function endpointActs({ before, after }: LoggedChange, store: Store): readonly WriteAct[] {
  const { added, removed } = endpointChanges(before, after)
  const podAt = (key: Key): Pod | undefined => getObject(store, 'pods', key) as Pod | undefined
  const unlisted = removed.map(
    (key): WriteAct => ({
      action: { type: 'unlist-endpoint', cause: unlistingCauseOf(store, (after ?? before)!, podAt(key)) },
      subject: { kind: 'Pod', key },
    }),
  )
  const listed = added.map(
    (key): WriteAct => ({
      action: { type: 'list-endpoint', cause: hasEndpointFor(before, podAt(key)) ? 'readiness' : 'selector' },
      subject: { kind: 'Pod', key },
    }),
  )
  const { namespace, labels } = (after ?? before)!.metadata
  const service = keyFor(namespace, labels?.[SERVICE_NAME_LABEL] ?? '')
  return [...unlisted, ...listed].map((act) => ({ ...act, service }))
}

/** `store` is the store before the write. */
export function actsOfWrite(change: LoggedChange, actor: Actor, store: Store): readonly WriteAct[] {
  const object = (change.after ?? change.before)!
  if (BOOKKEEPING.test(change.resource)) return []
  if (object.kind === 'EndpointSlice' && actor.name.startsWith('endpointslice')) return endpointActs(change, store)
  const action = writeOf(change, actor, store)
  if (!action) return []
  const subject = subjectOf(object)
  // One `kubectl apply` can both scale a workload and change its template.
  const edit = action.type === 'scale' && actor.role === 'user' ? editBetween(change.before!, object) : undefined
  return edit
    ? [
        { action, subject },
        { action: { type: 'update', edit }, subject },
      ]
    : [{ action, subject }]
}
