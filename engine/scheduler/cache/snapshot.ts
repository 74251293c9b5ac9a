/**
 * The scheduler cache: all nodes and the Pods on them, including assumed Pods. A scheduling cycle reads Pods and Nodes
 * from one snapshot. Snapshots are immutable, so preemption can simulate on copies. A slot is the integer index of a
 * node in the scheduler's cache.
 *
 * Upstream: pkg/scheduler/backend/cache
 * Left out: expiry of assumed Pods. A Pod stays assumed until the API server responds.
 */

import type { Key } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import { cacheSlot } from '../../std/cache.ts'
import {
  deleteSorted,
  emptySorted,
  getSorted,
  inserted,
  type Sorted,
  setSorted,
  sortedEntries,
} from '../../std/sorted.ts'
import { visitDifferences } from '../../std/sorted-differences.ts'
import { addResources, type Resources, ZERO_RESOURCES } from '../resources.ts'
import {
  type CachedPod,
  cachedPodOf,
  type GroupKey,
  hasPodAffinity,
  type PodAttributes,
  sameCachedPod,
} from './cached-pod.ts'
import type { NodeInfo } from './node-info.ts'
import { withNode, withoutNode, type Zones, zoneName } from './node-tree.ts'
import { type HostPort, NO_PORTS, type PodUsage } from './pod-usage.ts'

/** The Pods on a node and their total resource usage. */
export interface Usage {
  readonly requests: Resources
  readonly nonZeroRequests: Resources
  readonly ports: readonly HostPort[]
  readonly pods: readonly Key[]
  /** Parallel to `pods`. */
  readonly cachedPods: readonly CachedPod[]
}

interface Placement {
  readonly node: string
  readonly cachedPod: CachedPod
}

/** A group of identical Pods with Pod affinity or anti-affinity. */
interface AffinityGroup {
  readonly attributes: PodAttributes
  readonly pods: number
}

/** The number of nodes that have an image, and its size on the first node that reported it. */
export interface ImageSummary {
  readonly size: number
  readonly nodes: number
}

export interface Snapshot {
  /** The slot of each node, by name. Slots of removed nodes are reused. */
  readonly slots: Sorted<number>
  readonly freeSlots: readonly number[]
  readonly nextSlot: number
  readonly nodeInfos: Sorted<NodeInfo, number>
  readonly usage: Sorted<Usage, number>
  readonly zones: Zones
  readonly images: Sorted<ImageSummary>
  /** Pods that this scheduler has placed, but whose binding the informer has not delivered yet. */
  readonly assumed: Sorted<Placement>
  /** Pods bound to a node that is not in the cache. */
  readonly podsOnUnknownNodes: Sorted<Placement>
  /** Pods with Pod affinity or anti-affinity. */
  readonly podsWithAffinity: Sorted<AffinityGroup, GroupKey>
}

export const EMPTY_USAGE: Usage = {
  requests: ZERO_RESOURCES,
  nonZeroRequests: ZERO_RESOURCES,
  ports: NO_PORTS,
  pods: [],
  cachedPods: [],
}

export const emptySnapshot = (): Snapshot => ({
  slots: emptySorted(),
  freeSlots: [],
  nextSlot: 0,
  nodeInfos: emptySorted(),
  usage: emptySorted(),
  zones: [],
  images: emptySorted(),
  assumed: emptySorted(),
  podsOnUnknownNodes: emptySorted(),
  podsWithAffinity: emptySorted(),
})

export const getNodeInfo = (snapshot: Snapshot, name: string): NodeInfo | undefined => {
  const slot = getSorted(snapshot.slots, name)
  return slot === undefined ? undefined : getSorted(snapshot.nodeInfos, slot)
}

/** The most recent usage change: one Pod added or removed. */
interface UsageChange {
  readonly from: Snapshot['usage']
  readonly to: Snapshot['usage']
  readonly slot: number
  readonly usage: Usage
  readonly cachedPod: CachedPod
  readonly sign: 1 | -1
}

const latestChange = cacheSlot<UsageChange>()

function withUsage(
  from: Snapshot['usage'],
  slot: number,
  usage: Usage,
  cachedPod: CachedPod,
  sign: 1 | -1,
): Snapshot['usage'] {
  const to = setSorted(from, slot, usage)
  latestChange.set({ from, to, slot, usage, cachedPod, sign })
  return to
}

/** Visits the nodes whose usage differs between two snapshots. Consecutive snapshots need no diff. */
export function visitUsage(
  from: Snapshot['usage'],
  to: Snapshot['usage'],
  visit: (slot: number, usage: Usage | undefined) => void,
): void {
  if (from === to) return
  const last = latestChange.get()
  if (last?.from === from && last.to === to) visit(last.slot, last.usage)
  else visitDifferences(from, to, (slot, _, usage) => visit(slot, usage))
}

const NO_PODS: readonly CachedPod[] = []

/** New Pods are appended, so the common prefix usually covers the whole old list. */
function visitList(before: readonly CachedPod[], after: readonly CachedPod[], slot: number, visit: VisitMove): void {
  let same = 0
  while (same < before.length && before[same] === after[same]) same++
  for (let i = same; i < after.length; i++) visit(after[i]!, slot, 1)
  for (let i = same; i < before.length; i++) visit(before[i]!, slot, -1)
}

export type VisitMove = (cachedPod: CachedPod, slot: number, sign: 1 | -1) => void

/** Visits each Pod added (+1) or removed (-1) between two snapshots. */
export function visitMoves(from: Snapshot['usage'], to: Snapshot['usage'], visit: VisitMove): void {
  const last = latestChange.get()
  if (last?.from === from && last.to === to) visit(last.cachedPod, last.slot, last.sign)
  else
    visitDifferences(from, to, (slot, before, after) =>
      visitList(before?.cachedPods ?? NO_PODS, after?.cachedPods ?? NO_PODS, slot, visit),
    )
}

/** Removes by swapping in the last item, as upstream does. The order breaks ties between preemption victims. */
function without<T>(list: readonly T[], index: number): readonly T[] {
  const remaining = list.slice(0, -1)
  if (index < remaining.length) remaining[index] = list[list.length - 1]!
  return remaining
}

function withoutPorts(ports: readonly HostPort[], removed: readonly HostPort[]): readonly HostPort[] {
  const remaining = [...ports]
  for (const { ip, protocol, port } of removed) {
    const index = remaining.findIndex((held) => held.port === port && held.ip === ip && held.protocol === protocol)
    if (index >= 0) remaining.splice(index, 1)
  }
  return remaining
}

/** Allocates the exact size, because these arrays are long-lived and `push` over-allocates. */
const withLast = <T>(list: readonly T[], item: T): readonly T[] => inserted(list, list.length, item)

function addUsage(usage: Usage, key: Key, cachedPod: CachedPod): Usage {
  const { requests, nonZeroRequests, ports }: PodUsage = cachedPod.usage
  return {
    requests: addResources(usage.requests, requests),
    nonZeroRequests: addResources(usage.nonZeroRequests, nonZeroRequests),
    ports: ports.length > 0 ? [...usage.ports, ...ports] : usage.ports,
    pods: withLast(usage.pods, key),
    cachedPods: withLast(usage.cachedPods, cachedPod),
  }
}

function removeUsage(usage: Usage, index: number): Usage {
  const { requests, nonZeroRequests, ports }: PodUsage = usage.cachedPods[index]!.usage
  return {
    requests: addResources(usage.requests, requests, -1),
    nonZeroRequests: addResources(usage.nonZeroRequests, nonZeroRequests, -1),
    ports: ports.length > 0 ? withoutPorts(usage.ports, ports) : usage.ports,
    pods: without(usage.pods, index),
    cachedPods: without(usage.cachedPods, index),
  }
}

function countAffinityGroup(
  groups: Snapshot['podsWithAffinity'],
  cachedPod: CachedPod,
  sign: 1 | -1,
): Snapshot['podsWithAffinity'] {
  if (!hasPodAffinity(cachedPod)) return groups
  const { groupKey, attributes } = cachedPod
  const pods = (getSorted(groups, groupKey)?.pods ?? 0) + sign
  return pods > 0 ? setSorted(groups, groupKey, { attributes, pods }) : deleteSorted(groups, groupKey)
}

/**
 * Adds a Pod to a node, or to `podsOnUnknownNodes` if the node is unknown. Pass `assumed` to update the assumed Pods in the same
 * copy.
 */
export function addPod(
  snapshot: Snapshot,
  key: Key,
  node: string,
  cachedPod: CachedPod,
  assumed = snapshot.assumed,
  slot = getSorted(snapshot.slots, node),
): Snapshot {
  if (slot === undefined)
    return {
      ...snapshot,
      assumed,
      podsOnUnknownNodes: setSorted(snapshot.podsOnUnknownNodes, key, { node, cachedPod }),
    }
  const usage = getSorted(snapshot.usage, slot)!
  return {
    ...snapshot,
    assumed,
    usage: withUsage(snapshot.usage, slot, addUsage(usage, key, cachedPod), cachedPod, 1),
    podsWithAffinity: countAffinityGroup(snapshot.podsWithAffinity, cachedPod, 1),
  }
}

export function removePod(snapshot: Snapshot, key: Key, node: string): Snapshot {
  const slot = getSorted(snapshot.slots, node)
  if (slot === undefined) return { ...snapshot, podsOnUnknownNodes: deleteSorted(snapshot.podsOnUnknownNodes, key) }
  const usage = getSorted(snapshot.usage, slot)!
  const index = usage.pods.indexOf(key)
  if (index < 0) return snapshot
  const cachedPod = usage.cachedPods[index]!
  return {
    ...snapshot,
    usage: withUsage(snapshot.usage, slot, removeUsage(usage, index), cachedPod, -1),
    podsWithAffinity: countAffinityGroup(snapshot.podsWithAffinity, cachedPod, -1),
  }
}

/** Counts the Pod on the node before the binding is confirmed. */
export const assumePod = (snapshot: Snapshot, key: Key, node: string, cachedPod: CachedPod, slot?: number): Snapshot =>
  addPod(snapshot, key, node, cachedPod, setSorted(snapshot.assumed, key, { node, cachedPod }), slot)

export function forgetPod(snapshot: Snapshot, key: Key): Snapshot {
  const assumed = getSorted(snapshot.assumed, key)
  if (!assumed) return snapshot
  return { ...removePod(snapshot, key, assumed.node), assumed: deleteSorted(snapshot.assumed, key) }
}

function getCachedPod({ slots, usage, podsOnUnknownNodes }: Snapshot, key: Key, node: string): CachedPod | undefined {
  const slot = getSorted(slots, node)
  if (slot === undefined) return getSorted(podsOnUnknownNodes, key)?.cachedPod
  const { pods, cachedPods } = getSorted(usage, slot)!
  return cachedPods[pods.lastIndexOf(key)]
}

/** Confirms an assumed Pod or applies a Pod update. Usage is untouched if no relevant field changed. */
export function confirmPod(snapshot: Snapshot, key: Key, pod: Pod): Snapshot {
  const node = pod.spec.nodeName!
  const cachedPod = cachedPodOf(pod)
  const assumed = getSorted(snapshot.assumed, key)
  if (assumed?.node === node && sameCachedPod(assumed.cachedPod, cachedPod))
    return { ...snapshot, assumed: deleteSorted(snapshot.assumed, key) }
  if (assumed) return addPod(forgetPod(snapshot, key), key, node, cachedPod)
  const cached = getCachedPod(snapshot, key, node)
  if (cached && sameCachedPod(cached, cachedPod)) return snapshot
  return addPod(cached ? removePod(snapshot, key, node) : snapshot, key, node, cachedPod)
}

type Images = NodeInfo['images']

function countImages(summaries: Sorted<ImageSummary>, images: Images, sign: 1 | -1): Sorted<ImageSummary> {
  for (const name in images) {
    const cached = getSorted(summaries, name)
    const nodes = (cached?.nodes ?? 0) + sign
    const size = cached?.size ?? images[name]!
    summaries = nodes > 0 ? setSorted(summaries, name, { size, nodes }) : deleteSorted(summaries, name)
  }
  return summaries
}

/** Adds the Pods that were observed before their node. */
function addEarlyPods(snapshot: Snapshot, name: string): Snapshot {
  for (const [key, { node, cachedPod }] of sortedEntries(snapshot.podsOnUnknownNodes)) {
    if (node !== name) continue
    snapshot = addPod(
      { ...snapshot, podsOnUnknownNodes: deleteSorted(snapshot.podsOnUnknownNodes, key) },
      key,
      node,
      cachedPod,
    )
  }
  return snapshot
}

export function addNode(snapshot: Snapshot, nodeInfo: NodeInfo): Snapshot {
  const slot = snapshot.freeSlots[0] ?? snapshot.nextSlot
  const grown: Snapshot = {
    ...snapshot,
    slots: setSorted(snapshot.slots, nodeInfo.name, slot),
    freeSlots: snapshot.freeSlots.slice(1),
    nextSlot: Math.max(snapshot.nextSlot, slot + 1),
    nodeInfos: setSorted(snapshot.nodeInfos, slot, nodeInfo),
    usage: setSorted(snapshot.usage, slot, EMPTY_USAGE),
    zones: withNode(snapshot.zones, zoneName(nodeInfo.labels), slot),
    images: countImages(snapshot.images, nodeInfo.images, 1),
  }
  return snapshot.podsOnUnknownNodes.size > 0 ? addEarlyPods(grown, nodeInfo.name) : grown
}

function moveZone(zones: Zones, slot: number, from: string, to: string): Zones {
  return from === to ? zones : withNode(withoutNode(zones, from, slot), to, slot)
}

export function updateNode(snapshot: Snapshot, before: NodeInfo, after: NodeInfo): Snapshot {
  if (before === after) return snapshot
  const slot = getSorted(snapshot.slots, after.name)!
  const { images } = snapshot
  return {
    ...snapshot,
    nodeInfos: setSorted(snapshot.nodeInfos, slot, after),
    zones: moveZone(snapshot.zones, slot, zoneName(before.labels), zoneName(after.labels)),
    images:
      before.images === after.images ? images : countImages(countImages(images, before.images, -1), after.images, 1),
  }
}

/** The Pods of a removed node stay in `podsOnUnknownNodes` until they are deleted or the node returns. */
export function removeNode(snapshot: Snapshot, name: string): Snapshot {
  const slot = getSorted(snapshot.slots, name)
  if (slot === undefined) return snapshot
  const nodeInfo = getSorted(snapshot.nodeInfos, slot)!
  const { pods, cachedPods } = getSorted(snapshot.usage, slot)!
  let { podsWithAffinity, podsOnUnknownNodes } = snapshot
  for (const [index, cachedPod] of cachedPods.entries()) {
    podsWithAffinity = countAffinityGroup(podsWithAffinity, cachedPod, -1)
    podsOnUnknownNodes = setSorted(podsOnUnknownNodes, pods[index]!, { node: name, cachedPod })
  }
  return {
    ...snapshot,
    slots: deleteSorted(snapshot.slots, name),
    freeSlots: [slot, ...snapshot.freeSlots],
    nodeInfos: deleteSorted(snapshot.nodeInfos, slot),
    usage: deleteSorted(snapshot.usage, slot),
    zones: withoutNode(snapshot.zones, zoneName(nodeInfo.labels), slot),
    images: countImages(snapshot.images, nodeInfo.images, -1),
    podsWithAffinity,
    podsOnUnknownNodes,
  }
}
