/** Keeps the learner's invariants of each cluster in the browser's storage. */
import { defineStore, fieldsOf, type Store } from '../../platform/define-store.ts'
import {
  FAULT_COUNTS,
  type Invariant,
  type InvariantSet,
  MAX_CONDITION_LENGTH,
  MAX_INVARIANTS,
  OFFERED_FAULTS,
} from './model.ts'

const EMPTY_SET: InvariantSet = { invariants: [], kinds: ['PodDeletion', 'ContainerCrash', 'NodeDrain'], maxFaults: 1 }

const isText = (value: unknown): value is string => typeof value === 'string' && value.length <= MAX_CONDITION_LENGTH

function readInvariant(value: unknown): readonly Invariant[] {
  const { text, title, since } = (value ?? {}) as Invariant
  if (!isText(text)) return []
  return [{ text, ...(isText(title) && { title }), ...(Number.isFinite(since) && { since }) }]
}

/** Keeps what is valid of a damaged entry. */
function readSet(stored: unknown): InvariantSet | undefined {
  const { invariants, kinds, maxFaults } = fieldsOf(stored)
  if (!Array.isArray(invariants)) return undefined
  const read = invariants.slice(0, MAX_INVARIANTS).flatMap(readInvariant)
  return {
    invariants: [...new Map(read.map((invariant) => [invariant.text, invariant])).values()],
    kinds: Array.isArray(kinds) ? OFFERED_FAULTS.filter((kind) => kinds.includes(kind)) : EMPTY_SET.kinds,
    maxFaults: FAULT_COUNTS.find((count) => count === maxFaults) ?? EMPTY_SET.maxFaults,
  }
}

/** The id of an entry is the name under which the cluster's session is saved. */
export const invariantStore: Store<InvariantSet> = defineStore({ key: 'invariants.*', version: 1, read: readSet })

export function loadSet(id: string): InvariantSet {
  const { invariants, kinds, maxFaults } = invariantStore.at(id).load() ?? EMPTY_SET
  return { invariants, kinds, maxFaults }
}
