/** Keeps the learner's invariants of each cluster in the browser's storage. */
import { load, store } from '../../platform/storage.ts'
import {
  FAULT_COUNTS,
  type Invariant,
  type InvariantSet,
  MAX_CONDITION_LENGTH,
  MAX_INVARIANTS,
  OFFERED_FAULTS,
} from './model.ts'

const VERSION = 1

const EMPTY_SET: InvariantSet = { invariants: [], kinds: ['PodDeletion', 'ContainerCrash', 'NodeDrain'], maxFaults: 1 }

const isText = (value: unknown): value is string => typeof value === 'string' && value.length <= MAX_CONDITION_LENGTH

function readInvariant(value: unknown): readonly Invariant[] {
  const { text, title, since } = (value ?? {}) as Invariant
  if (!isText(text)) return []
  return [{ text, ...(isText(title) && { title }), ...(Number.isFinite(since) && { since }) }]
}

/** Keeps what is valid of a damaged entry. */
export function loadSet(key: string): InvariantSet {
  const { version, invariants, kinds, maxFaults } = load<Record<string, unknown>>('localStorage', key) ?? {}
  if (version !== VERSION || !Array.isArray(invariants)) return EMPTY_SET
  const read = invariants.slice(0, MAX_INVARIANTS).flatMap(readInvariant)
  return {
    invariants: [...new Map(read.map((invariant) => [invariant.text, invariant])).values()],
    kinds: Array.isArray(kinds) ? OFFERED_FAULTS.filter((kind) => kinds.includes(kind)) : EMPTY_SET.kinds,
    maxFaults: FAULT_COUNTS.find((count) => count === maxFaults) ?? EMPTY_SET.maxFaults,
  }
}

export const saveSet = (key: string, set: InvariantSet): void =>
  void store('localStorage', key, { version: VERSION, ...set })
