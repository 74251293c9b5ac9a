/**
 * The Raft log. Entries are numbered from 1, and applied entries are eventually compacted.
 *
 * Upstream: go.etcd.io/raft, log.go and storage.go
 */
import { deleteSorted, getSorted, lastKey, type Sorted, setSorted, sortedKeys } from '../../std/sorted.ts'

export interface Membership {
  readonly voters: readonly string[]
  /** Learners replicate the log but do not vote. */
  readonly learners: readonly string[]
}

/** An entry with neither data nor membership is a new leader's no-op. */
export interface Entry {
  readonly term: number
  readonly data?: unknown
  readonly membership?: Membership
}

export interface Position {
  readonly index: number
  readonly term: number
}

export interface Log {
  /** The last compacted entry. */
  readonly snapshot: Position
  readonly entries: Sorted<Entry, number>
}

export const lastIndex = ({ snapshot, entries }: Log): number => lastKey(entries) ?? snapshot.index

/** Undefined if the entry does not exist or was compacted. */
export const termAt = ({ snapshot, entries }: Log, index: number): number | undefined =>
  index === snapshot.index ? snapshot.term : getSorted(entries, index)?.term

export function lastPosition(log: Log): Position {
  const index = lastIndex(log)
  return { index, term: termAt(log, index)! }
}

export const withEntry = (log: Log, index: number, entry: Entry): Log => ({
  snapshot: log.snapshot,
  entries: setSorted(log.entries, index, entry),
})

const without = (entries: Log['entries'], indexes: readonly number[]): Log['entries'] =>
  indexes.reduce((left, index) => deleteSorted(left, index), entries)

export const truncateAfter = ({ snapshot, entries }: Log, index: number): Log => ({
  snapshot,
  entries: without(entries, sortedKeys(entries, index + 1)),
})

export const compactTo = ({ entries }: Log, snapshot: Position): Log => ({
  snapshot,
  entries: without(entries, sortedKeys(entries, undefined, snapshot.index + 1)),
})
