/**
 * The nodes of a snapshot as a flat array, for fast iteration. An entry stays reference-equal until the node or its Pods change, so
 * per-node results can be cached until the change log lists the slot.
 */
import { cacheSlot } from '../../std/cache.ts'
import { emptySorted, getSorted, type Sorted } from '../../std/sorted.ts'
import { visitDifferences } from '../../std/sorted-differences.ts'
import type { NodeInfo } from './node-info.ts'
import { type Snapshot, type Usage, visitUsage } from './snapshot.ts'

export interface NodeState {
  readonly slot: number
  readonly nodeInfo: NodeInfo
  readonly usage: Usage
}

/** Indexed by slot. Free slots are undefined. */
export type NodeStates = readonly (NodeState | undefined)[]

/**
 * An append-only log of changed slots. Each consumer keeps its own offset, and must recompute everything when the array
 * is replaced.
 */
export type ChangeLog = readonly number[]

export function nodeStateAt({ nodeInfos, usage }: Snapshot, slot: number): NodeState | undefined {
  const info = getSorted(nodeInfos, slot)
  return info && { slot, nodeInfo: info, usage: getSorted(usage, slot)! }
}

export interface NodeList {
  readonly nodes: NodeStates
  readonly changes: ChangeLog
}

export const uncachedNodeList = (snapshot: Snapshot): NodeList => ({
  nodes: Array.from({ length: snapshot.nextSlot }, (_, slot) => nodeStateAt(snapshot, slot)),
  changes: [],
})

interface NodeListCache {
  nodeInfos: Sorted<NodeInfo, number>
  usage: Sorted<Usage, number>
  readonly nodes: (NodeState | undefined)[]
  changes: number[]
}

/** The most recent list, updated incrementally because successive snapshots differ in few nodes. */
const latestList = cacheSlot<NodeListCache>()

const MAX_CHANGES = 100_000

function updateCache(cache: NodeListCache, snapshot: Snapshot): void {
  if (cache.changes.length > MAX_CHANGES) cache.changes = []
  const { nodes, changes } = cache
  visitDifferences(cache.nodeInfos, snapshot.nodeInfos, (slot) => {
    nodes[slot] = nodeStateAt(snapshot, slot)
    changes.push(slot)
  })
  visitUsage(cache.usage, snapshot.usage, (slot, usage) => {
    const nodeInfo = nodes[slot]?.nodeInfo
    nodes[slot] = nodeInfo && usage && { slot, nodeInfo, usage }
    changes.push(slot)
  })
  cache.nodeInfos = snapshot.nodeInfos
  cache.usage = snapshot.usage
}

/** The result is valid until the next call with a different snapshot. */
export function cachedNodeList(snapshot: Snapshot): NodeList {
  const list =
    latestList.get() ?? latestList.set({ nodeInfos: emptySorted(), usage: emptySorted(), nodes: [], changes: [] })
  if (list.nodeInfos !== snapshot.nodeInfos || list.usage !== snapshot.usage) updateCache(list, snapshot)
  return list
}
