/**
 * Raft log replication. The leader sends entries with the preceding position and backs up until the logs match. An
 * entry stored by a quorum is committed and applied in order.
 *
 * Upstream: go.etcd.io/raft, raft.go (stepLeader, handleAppendEntries, maybeCommit, restore)
 */
import { emptySorted, getSorted, setSorted, sortedFrom, sortedKeys, sortedValues } from '../../std/sorted.ts'
import { type Entry, lastIndex, compactTo as logFrom, type Position, termAt, truncateAfter, withEntry } from './log.ts'
import {
  allMembersOf,
  becomeFollower,
  type Message,
  type Progress,
  quorumOf,
  type RaftContext,
  send,
  updateMember,
} from './member.ts'

type MessageOf<Type extends Message['type']> = Extract<Message, { readonly type: Type }>

const peersOf = ({ member }: RaftContext): readonly string[] =>
  allMembersOf(member.membership).filter((name) => name !== member.name)

/** Takes the lead and appends an empty entry, because older entries can be committed only with one of the new term. */
export function becomeLeader(ctx: RaftContext): void {
  const next = lastIndex(ctx.member.log) + 1
  const progress = sortedFrom(peersOf(ctx).map((name) => [name, { match: 0, next }] as const))
  updateMember(ctx, { role: 'leader', leader: ctx.member.name, contactLostAt: null, progress })
  propose(ctx, {})
}

export function propose(ctx: RaftContext, content: Omit<Entry, 'term'>): void {
  const { log, term } = ctx.member
  updateMember(ctx, { log: withEntry(log, lastIndex(log) + 1, { ...content, term }) })
  maybeCommit(ctx)
  broadcastAppend(ctx)
}

export const broadcastAppend = (ctx: RaftContext): void => {
  for (const name of sortedKeys(ctx.member.progress)) sendAppend(ctx, name)
}

const withProgress = (ctx: RaftContext, name: string, progress: Progress): void =>
  updateMember(ctx, { progress: setSorted(ctx.member.progress, name, progress) })

/** Sends missing entries and the commit index. `next` advances optimistically. */
function sendAppend(ctx: RaftContext, to: string): void {
  const { term, log, committed, membership, progress } = ctx.member
  const follower = getSorted(progress, to)!
  const index = follower.next - 1
  const before = termAt(log, index)
  if (before === undefined) {
    const upTo = { index: committed, term: termAt(log, committed)! }
    return send(ctx, to, { type: 'MsgSnap', term, upTo, membership })
  }
  const entries = sortedValues(log.entries, follower.next)
  send(ctx, to, { type: 'MsgApp', term, after: { index, term: before }, entries, committed })
  if (entries.length > 0) withProgress(ctx, to, { ...follower, next: follower.next + entries.length })
}

export function onAppendResponse(
  ctx: RaftContext,
  name: string,
  { accepted, index, term }: MessageOf<'MsgAppResp'>,
): void {
  const follower = getSorted(ctx.member.progress, name)
  if (ctx.member.role !== 'leader' || term !== ctx.member.term || !follower) return
  if (!accepted) {
    withProgress(ctx, name, { ...follower, next: Math.max(index, follower.match) + 1 })
    return sendAppend(ctx, name)
  }
  const match = Math.max(follower.match, index)
  const next = Math.max(follower.next, match + 1)
  withProgress(ctx, name, { match, next })
  if (maybeCommit(ctx)) broadcastAppend(ctx)
  else if (next <= lastIndex(ctx.member.log)) sendAppend(ctx, name)
  maybeTransferLeadership(ctx)
}

/** Transfers leadership once the transferee has caught up. */
export function maybeTransferLeadership(ctx: RaftContext): void {
  const { leadTransferee, progress, log, term } = ctx.member
  if (leadTransferee === null || getSorted(progress, leadTransferee)?.match !== lastIndex(log)) return
  send(ctx, leadTransferee, { type: 'MsgTimeoutNow', term })
  updateMember(ctx, { leadTransferee: null })
}

/**
 * Entries of older terms are committed only together with one of this term: until then another member without them might still be
 * elected.
 */
function maybeCommit(ctx: RaftContext): boolean {
  const { name, log, term, committed, membership, progress } = ctx.member
  const matches = membership.voters
    .map((voter) => (voter === name ? lastIndex(log) : (getSorted(progress, voter)?.match ?? 0)))
    .sort((one, other) => other - one)
  const index = matches[quorumOf(membership) - 1]!
  if (index <= committed || termAt(log, index) !== term) return false
  commit(ctx, index)
  return true
}

function commit(ctx: RaftContext, upToIndex: number): void {
  for (let index = ctx.member.committed + 1; index <= upToIndex; index++) {
    const entry = getSorted(ctx.member.log.entries, index)!
    updateMember(ctx, { committed: index })
    ctx.effects.push({ kind: 'apply', index, entry })
    if (entry.membership) applyConfChange(ctx, entry.membership)
  }
  compactLog(ctx)
}

function applyConfChange(ctx: RaftContext, membership: NonNullable<Entry['membership']>): void {
  updateMember(ctx, { membership })
  if (ctx.member.role !== 'leader') return
  const { progress, log } = ctx.member
  const initialProgress: Progress = { match: 0, next: lastIndex(log) + 1 }
  updateMember(ctx, {
    progress: sortedFrom(peersOf(ctx).map((name) => [name, getSorted(progress, name) ?? initialProgress] as const)),
  })
  if (!membership.voters.includes(ctx.member.name)) becomeFollower(ctx, ctx.member.term, null)
}

/** Keeps half of the snapshot count for slow followers. */
function compactLog(ctx: RaftContext): void {
  const { log, committed, snapshotCount } = ctx.member
  if (log.entries.size < snapshotCount * 1.5) return
  const index = committed - Math.floor(snapshotCount / 2)
  if (index > log.snapshot.index) updateMember(ctx, { log: logFrom(log, { index, term: termAt(log, index)! }) })
}

export function handleAppendEntries(
  ctx: RaftContext,
  leader: string,
  { after, entries, committed, term }: MessageOf<'MsgApp'>,
): void {
  becomeFollower(ctx, term, leader)
  const respond = (accepted: boolean, index: number) => send(ctx, leader, { type: 'MsgAppResp', term, accepted, index })
  if (after.index < ctx.member.committed) return respond(true, ctx.member.committed)
  if (termAt(ctx.member.log, after.index) !== after.term) return respond(false, findConflictByTerm(ctx, after))
  for (const [i, entry] of entries.entries()) appendEntry(ctx, after.index + 1 + i, entry)
  const last = after.index + entries.length
  if (committed > ctx.member.committed) commit(ctx, Math.min(committed, last))
  respond(true, last)
}

/** Entries with a later term than the leader's entry cannot match. */
function findConflictByTerm({ member: { log, committed } }: RaftContext, after: Position): number {
  let index = Math.min(after.index - 1, lastIndex(log))
  while (index > committed && termAt(log, index)! > after.term) index--
  return index
}

/** A conflicting uncommitted entry is truncated, with all entries after it. */
function appendEntry(ctx: RaftContext, index: number, entry: Entry): void {
  const { log } = ctx.member
  const term = termAt(log, index)
  if (term === entry.term) return
  updateMember(ctx, { log: withEntry(term === undefined ? log : truncateAfter(log, index - 1), index, entry) })
}

export function onSnapshot(
  ctx: RaftContext,
  leader: string,
  { upTo: last, membership, term }: MessageOf<'MsgSnap'>,
): void {
  becomeFollower(ctx, term, leader)
  if (last.index > ctx.member.committed) {
    const matches = termAt(ctx.member.log, last.index) === last.term
    const log = matches ? logFrom(ctx.member.log, last) : { snapshot: last, entries: emptySorted<Entry, number>() }
    updateMember(ctx, { log, committed: last.index, membership })
    ctx.effects.push({ kind: 'restore', index: last.index })
  }
  send(ctx, leader, { type: 'MsgAppResp', term, accepted: true, index: ctx.member.committed })
}
