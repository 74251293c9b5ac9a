/**
 * Raft leader election. After an election timeout, a member runs a pre-vote and then requests votes in a new term.
 * Members vote once per term, and only for a candidate whose log is up to date.
 *
 * Upstream: go.etcd.io/raft, raft.go (hup, campaign, Step), with PreVote and CheckQuorum as etcd sets them
 */
import { setSorted, sortedFrom, sortedValues } from '../../std/sorted.ts'
import type { Millis } from '../../std/time.ts'
import { lastPosition, type Position } from './log.ts'
import { becomeFollower, isVoter, type Message, quorumOf, type RaftContext, send, updateMember } from './member.ts'
import { becomeLeader } from './replication.ts'

type MessageOf<Type extends Message['type']> = Extract<Message, { readonly type: Type }>

export const ELECTION_TIMEOUT: Millis = 1000

/** Timeouts are randomised to avoid split votes. */
export function startElectionTimer(ctx: RaftContext): void {
  const { member, at } = ctx
  const jitter = at.draw('election', member.name, member.term, at.now)
  const delay = ELECTION_TIMEOUT + Math.floor(jitter * ELECTION_TIMEOUT)
  updateMember(ctx, { contactLostAt: at.now })
  ctx.effects.push({ kind: 'after', delay, fact: { type: 'election/timedOut', since: at.now } })
}

/** A leader that has lost its quorum steps down (CheckQuorum). */
export function onElectionTimeout(ctx: RaftContext, since: Millis): void {
  if (ctx.member.contactLostAt !== since) return
  const isLeader = ctx.member.role === 'leader'
  becomeFollower(ctx, ctx.member.term, null)
  if (!isLeader && isVoter(ctx.member)) campaign(ctx, true)
}

export function campaign(ctx: RaftContext, isPreVote: boolean, isTransfer = false): void {
  const { name, term, log, membership } = ctx.member
  const next = term + 1
  const votes = sortedFrom([[name, true] as const])
  if (isPreVote) updateMember(ctx, { role: 'pre-candidate', votes })
  else updateMember(ctx, { role: 'candidate', term: next, votedFor: name, leader: null, votes })
  for (const voter of membership.voters)
    if (voter !== name)
      send(ctx, voter, { type: 'MsgVote', isPreVote, term: next, last: lastPosition(log), isTransfer })
  tallyVotes(ctx)
}

function tallyVotes(ctx: RaftContext): void {
  const { votes, membership, role, term } = ctx.member
  const granted = sortedValues(votes).filter((vote) => vote).length
  const rejected = votes.size - granted
  if (granted >= quorumOf(membership)) {
    if (role === 'pre-candidate') campaign(ctx, false)
    else becomeLeader(ctx)
  } else if (rejected > membership.voters.length - quorumOf(membership)) becomeFollower(ctx, term, null)
}

export function onVoteResponse(
  ctx: RaftContext,
  from: string,
  { isPreVote, term, granted }: MessageOf<'MsgVoteResp'>,
): void {
  const { member } = ctx
  const isCurrentElection = isPreVote
    ? member.role === 'pre-candidate'
    : member.role === 'candidate' && term === member.term
  if (!isCurrentElection) return
  updateMember(ctx, { votes: setSorted(member.votes, from, granted) })
  tallyVotes(ctx)
}

/** Whether the member has heard from a leader within the election timeout. It then ignores requests for votes. */
export const isInLeaderLease = ({ member: { leader, contactLostAt }, at }: RaftContext): boolean =>
  leader !== null && (contactLostAt === null || at.now - contactLostAt < ELECTION_TIMEOUT)

const isBehind = (last: Position, ownLast: Position): boolean =>
  last.term < ownLast.term || (last.term === ownLast.term && last.index < ownLast.index)

export function onVoteRequest(ctx: RaftContext, from: string, { isPreVote, term, last }: MessageOf<'MsgVote'>): void {
  const { member } = ctx
  const canVote = member.votedFor === from || (member.votedFor === null && member.leader === null)
  const granted = (canVote || (isPreVote && term > member.term)) && !isBehind(last, lastPosition(member.log))
  if (granted && !isPreVote) updateMember(ctx, { votedFor: from, contactLostAt: null })
  send(ctx, from, { type: 'MsgVoteResp', isPreVote, term: granted ? term : member.term, granted })
}
