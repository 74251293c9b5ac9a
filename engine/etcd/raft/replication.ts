/**
 * Raft log replication. The leader sends entries with the preceding position and backs up until the logs match. An
 * entry stored by a quorum is committed and applied in order.
 *
 * Upstream: go.etcd.io/raft, raft.go (stepLeader, handleAppendEntries, maybeCommit, restore)
 */
import { emptySorted, getSorted, setSorted, sortedFrom, sortedKeys, sortedValues } from '../../std/sorted.ts'
import { type Entry, lastIndex, from as logFrom, type Position, termAt, upTo, withEntry } from './log.ts'
import { change, everyoneIn, follow, type Message, type Progress, quorumOf, send, type Turn } from './member.ts'

type Sent<Type extends Message['type']> = Extract<Message, { readonly type: Type }>

const others = ({ member }: Turn): readonly string[] =>
  everyoneIn(member.membership).filter((name) => name !== member.name)

/** A new leader cannot know which older entries are committed until one of its own is. */
export function beginTerm(turn: Turn): void {
  const next = lastIndex(turn.member.log) + 1
  const progress = sortedFrom(others(turn).map((name) => [name, { match: 0, next }] as const))
  change(turn, { role: 'leader', leader: turn.member.name, silentSince: null, progress })
  propose(turn, {})
}

export function propose(turn: Turn, content: Omit<Entry, 'term'>): void {
  const { log, term } = turn.member
  change(turn, { log: withEntry(log, lastIndex(log) + 1, { ...content, term }) })
  commitWhatMostHave(turn)
  tellEveryone(turn)
}

export const tellEveryone = (turn: Turn): void => {
  for (const name of sortedKeys(turn.member.progress)) tell(turn, name)
}

const withProgress = (turn: Turn, name: string, progress: Progress): void =>
  change(turn, { progress: setSorted(turn.member.progress, name, progress) })

/** Sends missing entries and the commit index. `next` advances optimistically. */
function tell(turn: Turn, to: string): void {
  const { term, log, committed, membership, progress } = turn.member
  const known = getSorted(progress, to)!
  const index = known.next - 1
  const before = termAt(log, index)
  if (before === undefined) {
    const upTo = { index: committed, term: termAt(log, committed)! }
    return send(turn, to, { type: 'snapshot/sent', term, upTo, membership })
  }
  const entries = sortedValues(log.entries, known.next)
  send(turn, to, { type: 'entries/sent', term, after: { index, term: before }, entries, committed })
  if (entries.length > 0) withProgress(turn, to, { ...known, next: known.next + entries.length })
}

export function onAnswer(turn: Turn, name: string, { accepted, index, term }: Sent<'entries/answered'>): void {
  const known = getSorted(turn.member.progress, name)
  if (turn.member.role !== 'leader' || term !== turn.member.term || !known) return
  if (!accepted) {
    withProgress(turn, name, { ...known, next: Math.max(index, known.match) + 1 })
    return tell(turn, name)
  }
  const match = Math.max(known.match, index)
  const next = Math.max(known.next, match + 1)
  withProgress(turn, name, { match, next })
  if (commitWhatMostHave(turn)) tellEveryone(turn)
  else if (next <= lastIndex(turn.member.log)) tell(turn, name)
  handOver(turn)
}

/** Transfers leadership once the transferee has caught up. */
export function handOver(turn: Turn): void {
  const { successor, progress, log, term } = turn.member
  if (successor === null || getSorted(progress, successor)?.match !== lastIndex(log)) return
  send(turn, successor, { type: 'campaign/asked', term })
  change(turn, { successor: null })
}

/**
 * Entries of older terms are committed only together with one of this term: until then another member without them might still be
 * elected.
 */
function commitWhatMostHave(turn: Turn): boolean {
  const { name, log, term, committed, membership, progress } = turn.member
  const matches = membership.voters
    .map((voter) => (voter === name ? lastIndex(log) : (getSorted(progress, voter)?.match ?? 0)))
    .sort((one, other) => other - one)
  const index = matches[quorumOf(membership) - 1]!
  if (index <= committed || termAt(log, index) !== term) return false
  commit(turn, index)
  return true
}

function commit(turn: Turn, upToIndex: number): void {
  for (let index = turn.member.committed + 1; index <= upToIndex; index++) {
    const entry = getSorted(turn.member.log.entries, index)!
    change(turn, { committed: index })
    turn.orders.push({ do: 'apply', index, entry })
    if (entry.membership) becomeOneOf(turn, entry.membership)
  }
  forgetOldEntries(turn)
}

function becomeOneOf(turn: Turn, membership: NonNullable<Entry['membership']>): void {
  change(turn, { membership })
  if (turn.member.role !== 'leader') return
  const { progress, log } = turn.member
  const fresh: Progress = { match: 0, next: lastIndex(log) + 1 }
  change(turn, {
    progress: sortedFrom(others(turn).map((name) => [name, getSorted(progress, name) ?? fresh] as const)),
  })
  if (!membership.voters.includes(turn.member.name)) follow(turn, turn.member.term, null)
}

/** Keeps half of the snapshot count for slow followers. */
function forgetOldEntries(turn: Turn): void {
  const { log, committed, snapshotCount } = turn.member
  if (log.entries.size < snapshotCount * 1.5) return
  const index = committed - Math.floor(snapshotCount / 2)
  if (index > log.snapshot.index) change(turn, { log: logFrom(log, { index, term: termAt(log, index)! }) })
}

export function onEntries(turn: Turn, leader: string, { after, entries, committed, term }: Sent<'entries/sent'>): void {
  follow(turn, term, leader)
  const answer = (accepted: boolean, index: number) =>
    send(turn, leader, { type: 'entries/answered', term, accepted, index })
  if (after.index < turn.member.committed) return answer(true, turn.member.committed)
  if (termAt(turn.member.log, after.index) !== after.term) return answer(false, lastThatMayAgree(turn, after))
  for (const [i, entry] of entries.entries()) take(turn, after.index + 1 + i, entry)
  const last = after.index + entries.length
  if (committed > turn.member.committed) commit(turn, Math.min(committed, last))
  answer(true, last)
}

/** Entries with a later term than the leader's entry cannot match. */
function lastThatMayAgree({ member: { log, committed } }: Turn, after: Position): number {
  let index = Math.min(after.index - 1, lastIndex(log))
  while (index > committed && termAt(log, index)! > after.term) index--
  return index
}

/** A conflicting uncommitted entry is truncated, with all entries after it. */
function take(turn: Turn, index: number, entry: Entry): void {
  const { log } = turn.member
  const term = termAt(log, index)
  if (term === entry.term) return
  change(turn, { log: withEntry(term === undefined ? log : upTo(log, index - 1), index, entry) })
}

export function onSnapshot(turn: Turn, leader: string, { upTo: last, membership, term }: Sent<'snapshot/sent'>): void {
  follow(turn, term, leader)
  if (last.index > turn.member.committed) {
    const agrees = termAt(turn.member.log, last.index) === last.term
    const log = agrees ? logFrom(turn.member.log, last) : { snapshot: last, entries: emptySorted<Entry, number>() }
    change(turn, { log, committed: last.index, membership })
    turn.orders.push({ do: 'restore', index: last.index })
  }
  send(turn, leader, { type: 'entries/answered', term, accepted: true, index: turn.member.committed })
}
