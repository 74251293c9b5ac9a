/**
 * Topology domains: a node label partitions nodes into zones, racks or hosts. Domains are numbered so that plugins can
 * count in typed arrays.
 */
import { type Sorted, visitSorted } from '../../std/sorted.ts'
import { visitDifferences } from '../../std/sorted-differences.ts'
import type { NodeFacts } from './node-facts.ts'

export const NO_DOMAIN = -1

export interface Domains {
  /** The domain index of each node, by slot. NO_DOMAIN for nodes without the label. */
  readonly bySlot: Int32Array
  readonly count: number
  /** Whether any node lacks the label. */
  readonly incomplete: boolean
}

type Facts = Sorted<NodeFacts, number>

/** One more than the highest slot in use. */
function slotsOf(facts: Facts): number {
  let node = facts
  while (node.height > 0) node = node.values[node.values.length - 1] as Facts
  return (node.keys[node.keys.length - 1] ?? -1) + 1
}

function divide(facts: Facts, label: string): Domains {
  const numbers = new Map<string, number>()
  const bySlot = new Int32Array(slotsOf(facts)).fill(NO_DOMAIN)
  let incomplete = false
  visitSorted(facts, ({ labels }, slot) => {
    const value = labels[label]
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
let last: { readonly facts: Facts; readonly byLabel: Map<string, Domains> } | undefined

/** Node updates often change images or taints but rarely labels, so the cache usually survives them. */
function areLabelledAlike(before: Facts, after: Facts): boolean {
  let alike = true
  visitDifferences(before, after, (_, was, is) => {
    alike &&= was !== undefined && was.labels === is?.labels
  })
  return alike
}

export function domainsOf(facts: Facts, label: string): Domains {
  if (last?.facts !== facts)
    last = { facts, byLabel: last && areLabelledAlike(last.facts, facts) ? last.byLabel : new Map() }
  const known = last.byLabel.get(label)
  if (known) return known
  const domains = divide(facts, label)
  last.byLabel.set(label, domains)
  return domains
}
