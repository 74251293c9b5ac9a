/**
 * The scheduler cache: all nodes and the Pods on them, including assumed Pods. A scheduling cycle reads Pods and Nodes
 * from one snapshot. Snapshots are immutable, so preemption can simulate on copies.
 *
 * Upstream: pkg/scheduler/backend/cache
 * Left out: expiry of assumed Pods. A Pod stays assumed until the API server responds.
 */
import type { Key } from '../../api/object.ts'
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
import { type Amounts, addAmounts, NOTHING } from '../amounts.ts'
import type { Pod } from '../objects.ts'
import { type CrowdKey, type Footprint, footprintOf, isChoosy, type Looks, sameFootprint } from './footprint.ts'
import { type HostPort, type Load, NO_PORTS } from './load.ts'
import type { NodeFacts } from './node-facts.ts'
import { withNode, withoutNode, type Zones, zoneName } from './zones.ts'

/** The Pods on a node and their total resource usage. */
export interface Usage {
  readonly requests: Amounts
  readonly counted: Amounts
  readonly ports: readonly HostPort[]
  readonly pods: readonly Key[]
  /** Parallel to `pods`. */
  readonly footprints: readonly Footprint[]
}

interface Whereabouts {
  readonly node: string
  readonly footprint: Footprint
}

/** A group of identical Pods with Pod affinity or anti-affinity. */
interface Choosy {
  readonly looks: Looks
  readonly pods: number
}

/** The number of nodes that have an image, and its size on the first node that reported it. */
export interface ImageSpread {
  readonly size: number
  readonly nodes: number
}

export interface Snapshot {
  /** The slot of each node, by name. Slots of removed nodes are reused. */
  readonly slots: Sorted<number>
  readonly freeSlots: readonly number[]
  readonly nextSlot: number
  readonly facts: Sorted<NodeFacts, number>
  readonly usage: Sorted<Usage, number>
  readonly zones: Zones
  readonly images: Sorted<ImageSpread>
  /** Pods that this scheduler has placed, but whose binding the informer has not delivered yet. */
  readonly assumed: Sorted<Whereabouts>
  /** Pods bound to a node that is not in the cache. */
  readonly strays: Sorted<Whereabouts>
  /** Pods with Pod affinity or anti-affinity. */
  readonly choosy: Sorted<Choosy, CrowdKey>
}

export const UNUSED: Usage = { requests: NOTHING, counted: NOTHING, ports: NO_PORTS, pods: [], footprints: [] }

export const emptySnapshot = (): Snapshot => ({
  slots: emptySorted(),
  freeSlots: [],
  nextSlot: 0,
  facts: emptySorted(),
  usage: emptySorted(),
  zones: [],
  images: emptySorted(),
  assumed: emptySorted(),
  strays: emptySorted(),
  choosy: emptySorted(),
})

export const factsOfNode = (snapshot: Snapshot, name: string): NodeFacts | undefined => {
  const slot = getSorted(snapshot.slots, name)
  return slot === undefined ? undefined : getSorted(snapshot.facts, slot)
}

/** The most recent usage change: one Pod added or removed. */
interface Step {
  readonly from: Snapshot['usage']
  readonly to: Snapshot['usage']
  readonly slot: number
  readonly usage: Usage
  readonly footprint: Footprint
  readonly sign: 1 | -1
}

let last: Step | undefined

function withUsage(
  from: Snapshot['usage'],
  slot: number,
  usage: Usage,
  footprint: Footprint,
  sign: 1 | -1,
): Snapshot['usage'] {
  const to = setSorted(from, slot, usage)
  last = { from, to, slot, usage, footprint, sign }
  return to
}

/** Visits the nodes whose usage differs between two snapshots. Consecutive snapshots need no diff. */
export function visitUsage(
  from: Snapshot['usage'],
  to: Snapshot['usage'],
  visit: (slot: number, usage: Usage | undefined) => void,
): void {
  if (from === to) return
  if (last?.from === from && last.to === to) visit(last.slot, last.usage)
  else visitDifferences(from, to, (slot, _, usage) => visit(slot, usage))
}

const NOBODY: readonly Footprint[] = []

/** New Pods are appended, so the common prefix usually covers the whole old list. */
function visitList(before: readonly Footprint[], after: readonly Footprint[], slot: number, visit: VisitMove): void {
  let same = 0
  while (same < before.length && before[same] === after[same]) same++
  for (let i = same; i < after.length; i++) visit(after[i]!, slot, 1)
  for (let i = same; i < before.length; i++) visit(before[i]!, slot, -1)
}

export type VisitMove = (footprint: Footprint, slot: number, sign: 1 | -1) => void

/** Visits each Pod added (+1) or removed (-1) between two snapshots. */
export function visitMoves(from: Snapshot['usage'], to: Snapshot['usage'], visit: VisitMove): void {
  if (last?.from === from && last.to === to) visit(last.footprint, last.slot, last.sign)
  else
    visitDifferences(from, to, (slot, before, after) =>
      visitList(before?.footprints ?? NOBODY, after?.footprints ?? NOBODY, slot, visit),
    )
}

/** Removes by swapping in the last item, as upstream does. The order breaks ties between preemption victims. */
function without<T>(list: readonly T[], index: number): readonly T[] {
  const left = list.slice(0, -1)
  if (index < left.length) left[index] = list[list.length - 1]!
  return left
}

function withoutPorts(ports: readonly HostPort[], gone: readonly HostPort[]): readonly HostPort[] {
  const left = [...ports]
  for (const { ip, protocol, port } of gone) {
    const index = left.findIndex((held) => held.port === port && held.ip === ip && held.protocol === protocol)
    if (index >= 0) left.splice(index, 1)
  }
  return left
}

/** Allocates the exact size, because these arrays are long-lived and `push` over-allocates. */
const withLast = <T>(list: readonly T[], item: T): readonly T[] => inserted(list, list.length, item)

function loaded(usage: Usage, key: Key, footprint: Footprint): Usage {
  const { requests, counted, ports }: Load = footprint.load
  return {
    requests: addAmounts(usage.requests, requests),
    counted: addAmounts(usage.counted, counted),
    ports: ports.length > 0 ? [...usage.ports, ...ports] : usage.ports,
    pods: withLast(usage.pods, key),
    footprints: withLast(usage.footprints, footprint),
  }
}

function unloaded(usage: Usage, index: number): Usage {
  const { requests, counted, ports }: Load = usage.footprints[index]!.load
  return {
    requests: addAmounts(usage.requests, requests, -1),
    counted: addAmounts(usage.counted, counted, -1),
    ports: ports.length > 0 ? withoutPorts(usage.ports, ports) : usage.ports,
    pods: without(usage.pods, index),
    footprints: without(usage.footprints, index),
  }
}

function countChoosy(choosy: Snapshot['choosy'], footprint: Footprint, sign: 1 | -1): Snapshot['choosy'] {
  if (!isChoosy(footprint)) return choosy
  const { crowd, looks } = footprint
  const pods = (getSorted(choosy, crowd)?.pods ?? 0) + sign
  return pods > 0 ? setSorted(choosy, crowd, { looks, pods }) : deleteSorted(choosy, crowd)
}

/**
 * Adds a Pod to a node, or to `strays` if the node is unknown. Pass `assumed` to update the assumed Pods in the same
 * copy.
 */
export function place(
  snapshot: Snapshot,
  key: Key,
  node: string,
  footprint: Footprint,
  assumed = snapshot.assumed,
  slot = getSorted(snapshot.slots, node),
): Snapshot {
  if (slot === undefined) return { ...snapshot, assumed, strays: setSorted(snapshot.strays, key, { node, footprint }) }
  const usage = getSorted(snapshot.usage, slot)!
  return {
    ...snapshot,
    assumed,
    usage: withUsage(snapshot.usage, slot, loaded(usage, key, footprint), footprint, 1),
    choosy: countChoosy(snapshot.choosy, footprint, 1),
  }
}

export function displace(snapshot: Snapshot, key: Key, node: string): Snapshot {
  const slot = getSorted(snapshot.slots, node)
  if (slot === undefined) return { ...snapshot, strays: deleteSorted(snapshot.strays, key) }
  const usage = getSorted(snapshot.usage, slot)!
  const index = usage.pods.indexOf(key)
  if (index < 0) return snapshot
  const footprint = usage.footprints[index]!
  return {
    ...snapshot,
    usage: withUsage(snapshot.usage, slot, unloaded(usage, index), footprint, -1),
    choosy: countChoosy(snapshot.choosy, footprint, -1),
  }
}

/** Counts the Pod on the node before the binding is confirmed. */
export const assume = (snapshot: Snapshot, key: Key, node: string, footprint: Footprint, slot?: number): Snapshot =>
  place(snapshot, key, node, footprint, setSorted(snapshot.assumed, key, { node, footprint }), slot)

export function unassume(snapshot: Snapshot, key: Key): Snapshot {
  const assumed = getSorted(snapshot.assumed, key)
  if (!assumed) return snapshot
  return { ...displace(snapshot, key, assumed.node), assumed: deleteSorted(snapshot.assumed, key) }
}

function footprintAt({ slots, usage, strays }: Snapshot, key: Key, node: string): Footprint | undefined {
  const slot = getSorted(slots, node)
  if (slot === undefined) return getSorted(strays, key)?.footprint
  const { pods, footprints } = getSorted(usage, slot)!
  return footprints[pods.lastIndexOf(key)]
}

/** Confirms an assumed Pod or applies a Pod update. Usage is untouched if no relevant field changed. */
export function confirm(snapshot: Snapshot, key: Key, pod: Pod): Snapshot {
  const node = pod.spec.nodeName!
  const footprint = footprintOf(pod)
  const assumed = getSorted(snapshot.assumed, key)
  if (assumed?.node === node && sameFootprint(assumed.footprint, footprint))
    return { ...snapshot, assumed: deleteSorted(snapshot.assumed, key) }
  if (assumed) return place(unassume(snapshot, key), key, node, footprint)
  const known = footprintAt(snapshot, key, node)
  if (known && sameFootprint(known, footprint)) return snapshot
  return place(known ? displace(snapshot, key, node) : snapshot, key, node, footprint)
}

type Images = NodeFacts['images']

function countImages(spread: Sorted<ImageSpread>, images: Images, sign: 1 | -1): Sorted<ImageSpread> {
  for (const name in images) {
    const known = getSorted(spread, name)
    const nodes = (known?.nodes ?? 0) + sign
    const size = known?.size ?? images[name]!
    spread = nodes > 0 ? setSorted(spread, name, { size, nodes }) : deleteSorted(spread, name)
  }
  return spread
}

/** Adds the Pods that were observed before their node. */
function gatherStrays(snapshot: Snapshot, name: string): Snapshot {
  for (const [key, { node, footprint }] of sortedEntries(snapshot.strays)) {
    if (node !== name) continue
    snapshot = place({ ...snapshot, strays: deleteSorted(snapshot.strays, key) }, key, node, footprint)
  }
  return snapshot
}

export function addNode(snapshot: Snapshot, facts: NodeFacts): Snapshot {
  const slot = snapshot.freeSlots[0] ?? snapshot.nextSlot
  const grown: Snapshot = {
    ...snapshot,
    slots: setSorted(snapshot.slots, facts.name, slot),
    freeSlots: snapshot.freeSlots.slice(1),
    nextSlot: Math.max(snapshot.nextSlot, slot + 1),
    facts: setSorted(snapshot.facts, slot, facts),
    usage: setSorted(snapshot.usage, slot, UNUSED),
    zones: withNode(snapshot.zones, zoneName(facts.labels), slot),
    images: countImages(snapshot.images, facts.images, 1),
  }
  return snapshot.strays.size > 0 ? gatherStrays(grown, facts.name) : grown
}

function moveZone(zones: Zones, slot: number, from: string, to: string): Zones {
  return from === to ? zones : withNode(withoutNode(zones, from, slot), to, slot)
}

export function changeNode(snapshot: Snapshot, before: NodeFacts, after: NodeFacts): Snapshot {
  if (before === after) return snapshot
  const slot = getSorted(snapshot.slots, after.name)!
  const { images } = snapshot
  return {
    ...snapshot,
    facts: setSorted(snapshot.facts, slot, after),
    zones: moveZone(snapshot.zones, slot, zoneName(before.labels), zoneName(after.labels)),
    images:
      before.images === after.images ? images : countImages(countImages(images, before.images, -1), after.images, 1),
  }
}

/** The Pods of a removed node stay in `strays` until they are deleted or the node returns. */
export function removeNode(snapshot: Snapshot, name: string): Snapshot {
  const slot = getSorted(snapshot.slots, name)
  if (slot === undefined) return snapshot
  const facts = getSorted(snapshot.facts, slot)!
  const { pods, footprints } = getSorted(snapshot.usage, slot)!
  let { choosy, strays } = snapshot
  for (const [index, footprint] of footprints.entries()) {
    choosy = countChoosy(choosy, footprint, -1)
    strays = setSorted(strays, pods[index]!, { node: name, footprint })
  }
  return {
    ...snapshot,
    slots: deleteSorted(snapshot.slots, name),
    freeSlots: [slot, ...snapshot.freeSlots],
    facts: deleteSorted(snapshot.facts, slot),
    usage: deleteSorted(snapshot.usage, slot),
    zones: withoutNode(snapshot.zones, zoneName(facts.labels), slot),
    images: countImages(snapshot.images, facts.images, -1),
    choosy,
    strays,
  }
}
