/**
 * Applies watch events to the scheduling queue and the cache, and requeues the unschedulable Pods that an event may
 * help.
 *
 * Upstream: pkg/scheduler/eventhandlers.go
 */

import type { KubeObject, ResourceName } from '../api/object.ts'
import type { Labels } from '../api/selector.ts'
import type { Change, View } from '../client/controller.ts'
import { isPodTerminal } from '../kinds/core/pod/pod-state.ts'
import { deleteSorted, getSorted, hasSorted, setSorted } from '../std/sorted.ts'
import { type NodeFacts, nodeFacts } from './cache/node-facts.ts'
import { addNode, changeNode, confirm, displace, factsOfNode, removeNode, unassume } from './cache/snapshot.ts'
import { type Belonging, type BelongingEvent, type Event, madeClaimsOf, nodeEvents, podChanges } from './event.ts'
import { priorityOf } from './incoming.ts'
import type { Node, Pod } from './objects.ts'
import { EXTENDER } from './profile.ts'
import { queuedPod, withNewcomer, withoutPod, withPod } from './queue.ts'
import { backoffLimits, type Scheduler } from './slice.ts'
import { holdOn, isWorthwhile, profileOf, requeue, wake } from './waking.ts'

const wakeEach = (slice: Scheduler, events: readonly Event[], view: View): Scheduler =>
  events.reduce((state, event) => wake(state, event, view), slice)

function nodeAppeared(slice: Scheduler, after: NodeFacts, view: View): Scheduler {
  const known = { ...slice, snapshot: addNode(slice.snapshot, after) }
  return wake(known, { of: 'Node', change: 'Add', after }, view)
}

function nodeVanished(slice: Scheduler, before: NodeFacts, view: View): Scheduler {
  const known = { ...slice, snapshot: removeNode(slice.snapshot, before.name) }
  return wake(known, { of: 'Node', change: 'Delete', before }, view)
}

function nodeChanged(slice: Scheduler, before: NodeFacts, node: Node, view: View): Scheduler {
  const after = nodeFacts(node, before)
  if (after === before) return slice
  const known = { ...slice, snapshot: changeNode(slice.snapshot, before, after) }
  return wakeEach(known, nodeEvents(before, after), view)
}

/** Whether the update changes nothing that affects scheduling. */
const isHeartbeat = (before: Node, after: Node): boolean =>
  before.spec === after.spec &&
  before.metadata.labels === after.metadata.labels &&
  before.status?.allocatable === after.status?.allocatable &&
  before.status?.images === after.status?.images &&
  before.status?.declaredFeatures === after.status?.declaredFeatures

function learnNode(slice: Scheduler, { key, after }: Change, view: View): Scheduler {
  const before = factsOfNode(slice.snapshot, key)
  if (!after) return before ? nodeVanished(slice, before, view) : slice
  return before ? nodeChanged(slice, before, after as Node, view) : nodeAppeared(slice, nodeFacts(after as Node), view)
}

const looksTheSame = (before: Pod, after: Pod): boolean =>
  before.spec === after.spec &&
  before.metadata.labels === after.metadata.labels &&
  before.metadata.deletionTimestamp === after.metadata.deletionTimestamp

function podPlaced(slice: Scheduler, after: Pod, key: string, view: View): Scheduler {
  const known: Scheduler = {
    ...slice,
    queue: withoutPod(slice.queue, key, backoffLimits(slice)),
    nominations: deleteSorted(slice.nominations, key),
    snapshot: confirm(slice.snapshot, key, after),
  }
  return wake(known, { of: 'AssignedPod', change: 'Add', after }, view)
}

function podOnNodeChanged(slice: Scheduler, before: Pod, after: Pod, key: string, view: View): Scheduler {
  const known = { ...slice, snapshot: confirm(slice.snapshot, key, after) }
  const events = podChanges(before, after).map((change) => ({ of: 'AssignedPod', change, before, after }) as const)
  return wakeEach(known, events, view)
}

function podLeft(slice: Scheduler, before: Pod, key: string, view: View): Scheduler {
  const known = { ...slice, snapshot: displace(slice.snapshot, key, before.spec.nodeName!) }
  return wake(known, { of: 'AssignedPod', change: 'Delete', before }, view)
}

const nominationOf = ({ status }: Pod): string | undefined => status?.nominatedNodeName || undefined

function nominated(slice: Scheduler, key: string, pod: Pod): Scheduler {
  const node = nominationOf(pod)
  if (!node) return slice
  return { ...slice, nominations: setSorted(slice.nominations, key, { node, priority: priorityOf(pod) }) }
}

function podArrived(slice: Scheduler, pod: Pod, key: string, view: View): Scheduler {
  const profile = profileOf(slice, pod)
  if (!profile) return slice
  const held = holdOn(slice, profile, pod, key, view)
  const newcomer = {
    key,
    uid: pod.metadata.uid,
    priority: priorityOf(pod),
    since: view.now,
    line: held ? ('unschedulable' as const) : ('active' as const),
    event: 'UnschedulablePodAdd',
    ...(held && { held }),
  }
  const queue = withNewcomer(slice.queue, newcomer, backoffLimits(slice))
  return nominated({ ...slice, queue }, key, pod)
}

/** When a nomination ends, Pods of equal or lower priority are requeued. */
function promiseEnded(slice: Scheduler, before: Pod, after: Pod | undefined, view: View): Scheduler {
  const promised = nominationOf(before)
  if (!promised || (after && nominationOf(after) === promised)) return slice
  const event: Event = { of: 'AssignedPod', change: 'Delete', before }
  return wake(slice, event, view, ({ priority }) => priority <= priorityOf(before))
}

function podWithdrawn(slice: Scheduler, before: Pod, key: string, view: View): Scheduler {
  const known: Scheduler = {
    ...slice,
    queue: withoutPod(slice.queue, key, backoffLimits(slice)),
    nominations: deleteSorted(slice.nominations, key),
    evictions: deleteSorted(slice.evictions, key),
    reservations: deleteSorted(slice.reservations, key),
    snapshot: unassume(slice.snapshot, key),
  }
  return promiseEnded(known, before, undefined, view)
}

/**
 * A nomination removed from the status is dropped; one that was never written to the status is kept. A Pod that waits
 * for its volumes is already assumed.
 */
function renewNomination(slice: Scheduler, before: Pod, after: Pod, key: string): Scheduler {
  if (hasSorted(slice.reservations, key)) return slice
  if (nominationOf(after)) return nominated(slice, key, after)
  return nominationOf(before) ? { ...slice, nominations: deleteSorted(slice.nominations, key) } : slice
}

/**
 * Status changes, other than generated claims, do not trigger a retry, because the scheduler writes the status itself.
 */
const isRewritten = (before: Pod, after: Pod): boolean =>
  before.spec !== after.spec ||
  madeClaimsOf(before) !== madeClaimsOf(after) ||
  before.metadata.labels !== after.metadata.labels ||
  before.metadata.annotations !== after.metadata.annotations ||
  before.metadata.deletionTimestamp !== after.metadata.deletionTimestamp

function waitingPodChanged(slice: Scheduler, before: Pod, after: Pod, key: string, view: View): Scheduler {
  const queued = queuedPod(slice.queue, key)
  const known = renewNomination(slice, before, after, key)
  if (!queued || !(isRewritten(before, after) || queued.refusedBy.includes(EXTENDER)))
    return promiseEnded(known, before, after, view)
  const priority = priorityOf(after)
  if (queued.line !== 'unschedulable')
    return { ...known, queue: withPod(known.queue, { ...queued, priority }, backoffLimits(slice)) }
  for (const change of podChanges(before, after)) {
    const event: Event = { of: 'UnschedulablePod', change, before, after }
    if (!isWorthwhile(known, queued, event, after, view)) continue
    return { ...known, queue: requeue(known, { ...queued, priority }, after, `UnschedulablePod${change}`, view) }
  }
  return known
}

/** Dispatches on whether the Pod was and is assigned. A terminal Pod is treated as deleted. */
function learnPod(slice: Scheduler, { key, before: old, after: now }: Change, view: View): Scheduler {
  const before = old && !isPodTerminal(old as Pod) ? (old as Pod) : undefined
  const after = now && !isPodTerminal(now as Pod) ? (now as Pod) : undefined
  if (before && after && before.metadata.uid !== after.metadata.uid) {
    const gone = learnPod(slice, { resource: 'pods', key, before, after: undefined }, view)
    return learnPod(gone, { resource: 'pods', key, before: undefined, after }, view)
  }
  const wasPlaced = !!before?.spec.nodeName
  const isPlaced = !!after?.spec.nodeName
  if (after && isPlaced)
    return wasPlaced ? podOnNodeChanged(slice, before!, after, key, view) : podPlaced(slice, after, key, view)
  if (before && wasPlaced) return podLeft(slice, before, key, view)
  if (before && after) return waitingPodChanged(slice, before, after, key, view)
  return after ? podArrived(slice, after, key, view) : before ? podWithdrawn(slice, before, key, view) : slice
}

type Service = KubeObject & { readonly spec?: { readonly selector?: Labels } }

function learnService(slice: Scheduler, { key, after }: Change): Scheduler {
  const selector = (after as Service | undefined)?.spec?.selector
  if (getSorted(slice.services, key) === selector) return slice
  return { ...slice, services: selector ? setSorted(slice.services, key, selector) : deleteSorted(slice.services, key) }
}

type Learn = (slice: Scheduler, change: Change, view: View) => Scheduler

const changeOf = ({ before, after }: Change): BelongingEvent['change'] =>
  before && after ? 'Update' : after ? 'Add' : 'Delete'

const learnBelonging =
  (of: Belonging): Learn =>
  (slice, change, view) => {
    const { before, after } = change
    return wake(slice, { of, change: changeOf(change), ...(before && { before }), ...(after && { after }) }, view)
  }

const learnClass: Learn = (slice, change, view) =>
  learnBelonging('DeviceClass')({ ...slice, classes: true }, change, view)

const LEARN: Readonly<Record<string, Learn>> = {
  pods: learnPod,
  nodes: learnNode,
  services: learnService,
  persistentvolumeclaims: learnBelonging('PersistentVolumeClaim'),
  persistentvolumes: learnBelonging('PersistentVolume'),
  'storageclasses.storage.k8s.io': learnBelonging('StorageClass'),
  'csinodes.storage.k8s.io': learnBelonging('CSINode'),
  'csistoragecapacities.storage.k8s.io': learnBelonging('CSIStorageCapacity'),
  'volumeattachments.storage.k8s.io': learnBelonging('VolumeAttachment'),
  'resourceclaims.resource.k8s.io': learnBelonging('ResourceClaim'),
  'resourceslices.resource.k8s.io': learnBelonging('ResourceSlice'),
  'deviceclasses.resource.k8s.io': learnClass,
}

export const LEARNED: readonly ResourceName[] = Object.keys(LEARN)

/** Filters out the most common events: status updates of assigned Pods, and node heartbeats. */
export function isNews({ resource, before, after }: Change): boolean {
  if (!LEARN[resource]) return false
  if (!before || !after) return true
  if (resource === 'nodes') return !isHeartbeat(before as Node, after as Node)
  if (resource !== 'pods') return true
  const old = before as Pod
  const now = after as Pod
  return !now.spec.nodeName || !looksTheSame(old, now) || isPodTerminal(old) !== isPodTerminal(now)
}

export const learn: Learn = (slice, change, view) =>
  isNews(change) ? LEARN[change.resource]!(slice, change, view) : slice
