/**
 * Topology domains: a node label partitions nodes into zones, racks or hosts. Domains are numbered so that
 * plugins can count in typed arrays.
 */

import { cacheSlot } from '../../std/cache.ts'
import { getOwn } from '../../std/own.ts'
import { type Sorted, visitSorted } from '../../std/sorted.ts'
import { visitDifferences } from '../../std/sorted-differences.ts'
import type { NodeInfo } from './node-info.ts'

export const NO_DOMAIN = -1

export interface Domains {
  /** The domain index of each node, by slot. NO_DOMAIN for nodes without the label. */
  readonly bySlot: Int32Array
  readonly count: number
  /** Whether any node lacks the label. */
  readonly incomplete: boolean
}

type NodeInfos = Sorted<NodeInfo, number>

/** One more than the highest slot in use. */
function slotCount(nodes: NodeInfos): number {
  let node = nodes
  while (node.height > 0) node = node.values[node.values.length - 1] as NodeInfos
  return (node.keys[node.keys.length - 1] ?? -1) + 1
}

function partitionNodes(nodes: NodeInfos, label: string): Domains {
  const numbers = new Map<string, number>()
  const bySlot = new Int32Array(slotCount(nodes)).fill(NO_DOMAIN)
  let incomplete = false
  visitSorted(nodes, ({ labels }, slot) => {
    const value = getOwn(labels, label)
    if (value === undefined) incomplete = true
    else {
      if (!numbers.has(value)) numbers.set(value, numbers.size)
      bySlot[slot] = numbers.get(value)!
    }
    return true
  })
  return { bySlot, count: numbers.size, incomplete }
}

/** Cached domains by topology key, for the most recent set of nodes. */
const latest = cacheSlot<{ readonly nodes: NodeInfos; readonly byLabel: Map<string, Domains> }>()

/** Node updates often change images or taints but rarely labels, so the cache usually survives them. */
function haveSameLabels(before: NodeInfos, after: NodeInfos): boolean {
  let same = true
  visitDifferences(before, after, (_, was, is) => {
    same &&= was !== undefined && was.labels === is?.labels
  })
  return same
}

function cachedDomainsOf(nodes: NodeInfos): Map<string, Domains> {
  const last = latest.get()
  if (last?.nodes === nodes) return last.byLabel
  return latest.set({ nodes, byLabel: last && haveSameLabels(last.nodes, nodes) ? last.byLabel : new Map() }).byLabel
}

export function domainsOf(nodes: NodeInfos, label: string): Domains {
  const byLabel = cachedDomainsOf(nodes)
  const cached = byLabel.get(label)
  if (cached) return cached
  const domains = partitionNodes(nodes, label)
  byLabel.set(label, domains)
  return domains
}
