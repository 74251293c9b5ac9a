/**
 * The nodes of a snapshot as a flat array, for fast iteration. An entry stays reference-equal until the node or its
 * Pods change, so per-node results can be cached until the change log lists the slot.
 */
import type { Sorted } from '../../std/sorted.ts'
import { getSorted } from '../../std/sorted.ts'
import { visitDifferences } from '../../std/sorted-differences.ts'
import type { NodeFacts } from './node-facts.ts'
import { type Snapshot, type Usage, visitUsage } from './snapshot.ts'

export interface Place {
  readonly slot: number
  readonly facts: NodeFacts
  readonly usage: Usage
}

/** Indexed by slot. Free slots are undefined. */
export type Places = readonly (Place | undefined)[]

/**
 * An append-only log of changed slots. Each consumer keeps its own offset, and must recompute everything when the array
 * is replaced.
 */
export type Changes = readonly number[]

export function placeAt({ facts, usage }: Snapshot, slot: number): Place | undefined {
  const known = getSorted(facts, slot)
  return known && { slot, facts: known, usage: getSorted(usage, slot)! }
}

interface Copy {
  facts: Sorted<NodeFacts, number>
  usage: Sorted<Usage, number>
  readonly places: (Place | undefined)[]
  changes: number[]
}

/** The most recent list, updated incrementally because successive snapshots differ in few nodes. */
let last: Copy | undefined

const MOST_CHANGES = 100_000

function bringUpToDate(copy: Copy, snapshot: Snapshot): void {
  if (copy.changes.length > MOST_CHANGES) copy.changes = []
  const { places, changes } = copy
  visitDifferences(copy.facts, snapshot.facts, (slot) => {
    places[slot] = placeAt(snapshot, slot)
    changes.push(slot)
  })
  visitUsage(copy.usage, snapshot.usage, (slot, usage) => {
    const facts = places[slot]?.facts
    places[slot] = facts && usage && { slot, facts, usage }
    changes.push(slot)
  })
  copy.facts = snapshot.facts
  copy.usage = snapshot.usage
}

const EMPTY: Sorted<never, number> = { height: 0, size: 0, keys: [], values: [] }

/** The result is valid until the next call with a different snapshot. */
export function placesOf(snapshot: Snapshot): { readonly places: Places; readonly changes: Changes } {
  last ??= { facts: EMPTY, usage: EMPTY, places: [], changes: [] }
  if (last.facts !== snapshot.facts || last.usage !== snapshot.usage) bringUpToDate(last, snapshot)
  return last
}
