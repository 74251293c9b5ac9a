/**
 * The log of recent writes, one entry per revision with no gaps. Old entries are compacted a block at a time. It is an
 * immutable list in which `blocks` holds the full blocks and `latest` the newest entries.
 */
import { type AppendList, appendListSize, EMPTY_APPEND_LIST, entryAt, withLast } from '../std/append-list.ts'

export type ChangeLog<Change> = AppendList<Change>

const MAX_BLOCKS = 320

export const EMPTY_LOG = EMPTY_APPEND_LIST

export const logSize = appendListSize

export function withChange<Change>(log: ChangeLog<Change>, change: Change): ChangeLog<Change> {
  const { blocks, latest } = withLast(log, change)
  return { blocks: blocks.length > MAX_BLOCKS ? blocks.slice(1) : blocks, latest }
}

/** The matching entries among the last `count`, oldest first. Undefined if they have been compacted. */
export function latestChanges<Change, Match extends Change>(
  log: ChangeLog<Change>,
  count: number,
  predicate: (change: Change) => change is Match,
): readonly Match[] | undefined {
  const size = logSize(log)
  if (count > size) return undefined
  const matches: Match[] = []
  for (let index = size - count; index < size; index++) {
    const change = entryAt(log, index)
    if (predicate(change)) matches.push(change)
  }
  return matches
}
