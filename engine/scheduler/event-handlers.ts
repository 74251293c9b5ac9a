/**
 * Applies watch events to the scheduling queue and the cache, and requeues the unschedulable Pods that an event may help.
 *
 * Upstream: pkg/scheduler/eventhandlers.go
 */

import type { KubeObject, ResourceName } from '../api/object.ts'
import type { Labels } from '../api/selector.ts'
import type { Node, Pod } from '../api/types.generated.ts'
import type { Change, View } from '../client/controller.ts'
import { isPodTerminal } from '../kinds/core/pod/pod-state.ts'
import { deleteSorted, getSorted, hasSorted, setSorted } from '../std/sorted.ts'
import { type NodeInfo, nodeInfoOf } from './cache/node-info.ts'
import { addNode, confirmPod, forgetPod, getNodeInfo, removeNode, removePod, updateNode } from './cache/snapshot.ts'
import {
  generatedClaimsOf,
  type NodeOrPodEvent,
  nodeEvents,
  podChanges,
  type StorageOrDeviceEvent,
  type StorageOrDeviceKind,
} from './cluster-event.ts'
import { priorityOf } from './pod-info.ts'
import { EXTENDER } from './profile.ts'
import {
  isPodWorthRequeuing,
  moveAllToActiveOrBackoffQueue,
  profileOf,
  requeue,
  runPreEnqueuePlugins,
} from './requeue.ts'
import { addNewPod, queuedPod, withoutPod, withPod } from './scheduling-queue.ts'
import { backoffLimits, type Scheduler } from './slice.ts'

const requeueForEvents = (slice: Scheduler, events: readonly NodeOrPodEvent[], view: View): Scheduler =>
  events.reduce((state, event) => moveAllToActiveOrBackoffQueue(state, event, view), slice)

function addNodeToCache(slice: Scheduler, after: NodeInfo, view: View): Scheduler {
  const updated = { ...slice, snapshot: addNode(slice.snapshot, after) }
  return moveAllToActiveOrBackoffQueue(updated, { of: 'Node', change: 'Add', after }, view)
}

function deleteNodeFromCache(slice: Scheduler, before: NodeInfo, view: View): Scheduler {
  const updated = { ...slice, snapshot: removeNode(slice.snapshot, before.name) }
  return moveAllToActiveOrBackoffQueue(updated, { of: 'Node', change: 'Delete', before }, view)
}

function updateNodeInCache(slice: Scheduler, before: NodeInfo, node: Node, view: View): Scheduler {
  const after = nodeInfoOf(node, before)
  if (after === before) return slice
  const updated = { ...slice, snapshot: updateNode(slice.snapshot, before, after) }
  return requeueForEvents(updated, nodeEvents(before, after), view)
}

/** Whether the update changes nothing that affects scheduling. */
const isHeartbeat = (before: Node, after: Node): boolean =>
  before.spec === after.spec &&
  before.metadata.labels === after.metadata.labels &&
  before.status?.allocatable === after.status?.allocatable &&
  before.status?.images === after.status?.images &&
  before.status?.declaredFeatures === after.status?.declaredFeatures

function handleNodeEvent(slice: Scheduler, { key, after }: Change, view: View): Scheduler {
  const before = getNodeInfo(slice.snapshot, key)
  if (!after) return before ? deleteNodeFromCache(slice, before, view) : slice
  return before
    ? updateNodeInCache(slice, before, after as Node, view)
    : addNodeToCache(slice, nodeInfoOf(after as Node), view)
}

const isUnchangedForScheduling = (before: Pod, after: Pod): boolean =>
  before.spec === after.spec &&
  before.metadata.labels === after.metadata.labels &&
  before.metadata.deletionTimestamp === after.metadata.deletionTimestamp

function addPodToCache(slice: Scheduler, after: Pod, key: string, view: View): Scheduler {
  const updated: Scheduler = {
    ...slice,
    queue: withoutPod(slice.queue, key, backoffLimits(slice)),
    nominations: deleteSorted(slice.nominations, key),
    snapshot: confirmPod(slice.snapshot, key, after),
  }
  return moveAllToActiveOrBackoffQueue(updated, { of: 'AssignedPod', change: 'Add', after }, view)
}

function updatePodInCache(slice: Scheduler, before: Pod, after: Pod, key: string, view: View): Scheduler {
  const updated = { ...slice, snapshot: confirmPod(slice.snapshot, key, after) }
  const events = podChanges(before, after).map((change) => ({ of: 'AssignedPod', change, before, after }) as const)
  return requeueForEvents(updated, events, view)
}

function deletePodFromCache(slice: Scheduler, before: Pod, key: string, view: View): Scheduler {
  const updated = { ...slice, snapshot: removePod(slice.snapshot, key, before.spec.nodeName!) }
  return moveAllToActiveOrBackoffQueue(updated, { of: 'AssignedPod', change: 'Delete', before }, view)
}

const nominationOf = ({ status }: Pod): string | undefined => status?.nominatedNodeName || undefined

function addNominatedPod(slice: Scheduler, key: string, pod: Pod): Scheduler {
  const node = nominationOf(pod)
  if (!node) return slice
  return { ...slice, nominations: setSorted(slice.nominations, key, { node, priority: priorityOf(pod) }) }
}

function addPodToSchedulingQueue(slice: Scheduler, pod: Pod, key: string, view: View): Scheduler {
  const profile = profileOf(slice, pod)
  if (!profile) return slice
  const gate = runPreEnqueuePlugins(slice, profile, pod, key, view)
  const entry = {
    key,
    uid: pod.metadata.uid,
    priority: priorityOf(pod),
    since: view.now,
    subqueue: gate ? ('unschedulable' as const) : ('active' as const),
    event: 'UnscheduledPodAdd',
    ...(gate && { gate }),
  }
  const queue = addNewPod(slice.queue, entry, backoffLimits(slice))
  return addNominatedPod({ ...slice, queue }, key, pod)
}

/** When a nomination ends, Pods of equal or lower priority are requeued. */
function handleNominationEnd(slice: Scheduler, before: Pod, after: Pod | undefined, view: View): Scheduler {
  const nominatedNode = nominationOf(before)
  if (!nominatedNode || (after && nominationOf(after) === nominatedNode)) return slice
  const event: NodeOrPodEvent = { of: 'AssignedPod', change: 'Delete', before }
  return moveAllToActiveOrBackoffQueue(slice, event, view, ({ priority }) => priority <= priorityOf(before))
}

function deletePodFromSchedulingQueue(slice: Scheduler, before: Pod, key: string, view: View): Scheduler {
  const updated: Scheduler = {
    ...slice,
    queue: withoutPod(slice.queue, key, backoffLimits(slice)),
    nominations: deleteSorted(slice.nominations, key),
    evictions: deleteSorted(slice.evictions, key),
    reservations: deleteSorted(slice.reservations, key),
    snapshot: forgetPod(slice.snapshot, key),
  }
  return handleNominationEnd(updated, before, undefined, view)
}

/**
 * A nomination removed from the status is dropped; one that was never written to the status is kept. A Pod that waits
 * for its volumes is already assumed.
 */
function renewNomination(slice: Scheduler, before: Pod, after: Pod, key: string): Scheduler {
  if (hasSorted(slice.reservations, key)) return slice
  if (nominationOf(after)) return addNominatedPod(slice, key, after)
  return nominationOf(before) ? { ...slice, nominations: deleteSorted(slice.nominations, key) } : slice
}

/**
 * Status changes, other than generated claims, do not trigger a retry, because the scheduler writes the status itself.
 */
const isPodUpdated = (before: Pod, after: Pod): boolean =>
  before.spec !== after.spec ||
  generatedClaimsOf(before) !== generatedClaimsOf(after) ||
  before.metadata.labels !== after.metadata.labels ||
  before.metadata.annotations !== after.metadata.annotations ||
  before.metadata.deletionTimestamp !== after.metadata.deletionTimestamp

function updatePodInSchedulingQueue(slice: Scheduler, before: Pod, after: Pod, key: string, view: View): Scheduler {
  const queued = queuedPod(slice.queue, key)
  const updated = renewNomination(slice, before, after, key)
  if (!queued || !(isPodUpdated(before, after) || queued.unschedulablePlugins.includes(EXTENDER)))
    return handleNominationEnd(updated, before, after, view)
  const priority = priorityOf(after)
  if (queued.subqueue !== 'unschedulable')
    return { ...updated, queue: withPod(updated.queue, { ...queued, priority }, backoffLimits(slice)) }
  for (const change of podChanges(before, after)) {
    const event: NodeOrPodEvent = { of: 'TargetPod', change, before, after }
    if (!isPodWorthRequeuing(updated, queued, event, after, view)) continue
    return { ...updated, queue: requeue(updated, { ...queued, priority }, after, `TargetPod${change}`, view) }
  }
  return updated
}

/** Dispatches on whether the Pod was and is assigned. A terminal Pod is treated as deleted. */
function handlePodEvent(slice: Scheduler, { key, before: old, after: now }: Change, view: View): Scheduler {
  const before = old && !isPodTerminal(old as Pod) ? (old as Pod) : undefined
  const after = now && !isPodTerminal(now as Pod) ? (now as Pod) : undefined
  if (before && after && before.metadata.uid !== after.metadata.uid) {
    const gone = handlePodEvent(slice, { resource: 'pods', key, before, after: undefined }, view)
    return handlePodEvent(gone, { resource: 'pods', key, before: undefined, after }, view)
  }
  const wasPlaced = !!before?.spec.nodeName
  const isPlaced = !!after?.spec.nodeName
  if (after && isPlaced)
    return wasPlaced ? updatePodInCache(slice, before!, after, key, view) : addPodToCache(slice, after, key, view)
  if (before && wasPlaced) return deletePodFromCache(slice, before, key, view)
  if (before && after) return updatePodInSchedulingQueue(slice, before, after, key, view)
  return after
    ? addPodToSchedulingQueue(slice, after, key, view)
    : before
      ? deletePodFromSchedulingQueue(slice, before, key, view)
      : slice
}

type Service = KubeObject & { readonly spec?: { readonly selector?: Labels } }

function handleServiceEvent(slice: Scheduler, { key, after }: Change): Scheduler {
  const selector = (after as Service | undefined)?.spec?.selector
  if (getSorted(slice.services, key) === selector) return slice
  return { ...slice, services: selector ? setSorted(slice.services, key, selector) : deleteSorted(slice.services, key) }
}

type EventHandler = (slice: Scheduler, change: Change, view: View) => Scheduler

const changeOf = ({ before, after }: Change): StorageOrDeviceEvent['change'] =>
  before && after ? 'Update' : after ? 'Add' : 'Delete'

const handlerFor =
  (of: StorageOrDeviceKind): EventHandler =>
  (slice, change, view) => {
    const { before, after } = change
    return moveAllToActiveOrBackoffQueue(
      slice,
      { of, change: changeOf(change), ...(before && { before }), ...(after && { after }) },
      view,
    )
  }

const handleDeviceClassEvent: EventHandler = (slice, change, view) =>
  handlerFor('DeviceClass')({ ...slice, hasDeviceClasses: true }, change, view)

/** A change of a rule changes the taints of devices, so the plugins see it as an update of ResourceSlices. */
const handleDeviceTaintRuleEvent: EventHandler = (slice, _change, view) =>
  moveAllToActiveOrBackoffQueue(slice, { of: 'ResourceSlice', change: 'Update' }, view)

const HANDLERS: Readonly<Record<string, EventHandler>> = {
  pods: handlePodEvent,
  nodes: handleNodeEvent,
  services: handleServiceEvent,
  persistentvolumeclaims: handlerFor('PersistentVolumeClaim'),
  persistentvolumes: handlerFor('PersistentVolume'),
  'storageclasses.storage.k8s.io': handlerFor('StorageClass'),
  'csinodes.storage.k8s.io': handlerFor('CSINode'),
  'csistoragecapacities.storage.k8s.io': handlerFor('CSIStorageCapacity'),
  'volumeattachments.storage.k8s.io': handlerFor('VolumeAttachment'),
  'resourceclaims.resource.k8s.io': handlerFor('ResourceClaim'),
  'resourceslices.resource.k8s.io': handlerFor('ResourceSlice'),
  'deviceclasses.resource.k8s.io': handleDeviceClassEvent,
  'devicetaintrules.resource.k8s.io': handleDeviceTaintRuleEvent,
}

export const WATCHED_RESOURCES: readonly ResourceName[] = Object.keys(HANDLERS)

/** Filters out the most common events: status updates of assigned Pods, and node heartbeats. */
export function isRelevantEvent({ resource, before, after }: Change): boolean {
  if (!HANDLERS[resource]) return false
  if (!before || !after) return true
  if (resource === 'nodes') return !isHeartbeat(before as Node, after as Node)
  if (resource !== 'pods') return true
  const old = before as Pod
  const now = after as Pod
  return !now.spec.nodeName || !isUnchangedForScheduling(old, now) || isPodTerminal(old) !== isPodTerminal(now)
}

export const handleWatchEvent: EventHandler = (slice, change, view) =>
  isRelevantEvent(change) ? HANDLERS[change.resource]!(slice, change, view) : slice
