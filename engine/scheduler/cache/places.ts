/**
 * The nodes of a snapshot side by side, for going through hundreds of them for each Pod. A place is the same object as
 * long as neither the node nor what is on it changed, so what was found out about a place holds until it is told to
 * have changed.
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

/** Places by slot; nothing where no node is. */
export type Places = readonly (Place | undefined)[]

/**
 * Slots whose places have changed, one after another. Who remembers something about places reads on from where he was;
 * when another list is begun, he has missed something.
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

/** The copy that was made last, brought up to date for each snapshot: successive snapshots differ in a node or two. */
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

/** Valid until it is called with another snapshot. */
export function placesOf(snapshot: Snapshot): { readonly places: Places; readonly changes: Changes } {
  last ??= { facts: EMPTY, usage: EMPTY, places: [], changes: [] }
  if (last.facts !== snapshot.facts || last.usage !== snapshot.usage) bringUpToDate(last, snapshot)
  return last
}
