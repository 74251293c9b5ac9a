/**
 * The Raft state machine of one etcd member: it takes a message or timeout and returns the new state and effects. Routine heartbeats are
 * not simulated; see group.ts.
 *
 * Upstream: go.etcd.io/raft, raft.go (Step)
 */
import type { SimulationContext } from '../../std/at.ts'
import { hasSorted, sortedValues } from '../../std/sorted.ts'
import {
  campaign,
  isInLeaderLease,
  onElectionTimeout,
  onVoteRequest,
  onVoteResponse,
  startElectionTimer,
} from './election.ts'
import {
  becomeFollower,
  isVoter,
  type Member,
  type Message,
  type RaftContext,
  type RaftEffect,
  type RaftFact,
  send,
  updateMember,
} from './member.ts'
import {
  broadcastAppend,
  handleAppendEntries,
  maybeTransferLeadership,
  onAppendResponse,
  onSnapshot,
  propose,
} from './replication.ts'

/** Pre-vote requests and grants carry a future term that must not be adopted. */
const isPreVoteMessage = (message: Message): boolean =>
  (message.type === 'MsgVote' && message.isPreVote) ||
  (message.type === 'MsgVoteResp' && message.isPreVote && message.granted)

/** Replies with the current term, so that a stale sender steps down. */
function onStaleMessage(ctx: RaftContext, from: string, message: Message): void {
  const { term } = ctx.member
  if (message.type === 'MsgApp' || message.type === 'MsgSnap')
    send(ctx, from, { type: 'MsgAppResp', term, accepted: false, index: 0 })
  if (message.type === 'MsgVote' && message.isPreVote)
    send(ctx, from, { type: 'MsgVoteResp', isPreVote: true, term, granted: false })
}

function onMessage(ctx: RaftContext, from: string, message: Message): void {
  if (message.term < ctx.member.term) return onStaleMessage(ctx, from, message)
  if (message.type === 'MsgVote' && !message.isTransfer && message.term > ctx.member.term && isInLeaderLease(ctx))
    return
  if (message.term > ctx.member.term && !isPreVoteMessage(message)) becomeFollower(ctx, message.term, null)
  switch (message.type) {
    case 'MsgVote':
      return onVoteRequest(ctx, from, message)
    case 'MsgVoteResp':
      return onVoteResponse(ctx, from, message)
    case 'MsgApp':
      return handleAppendEntries(ctx, from, message)
    case 'MsgSnap':
      return onSnapshot(ctx, from, message)
    case 'MsgAppResp':
      return onAppendResponse(ctx, from, message)
    case 'MsgTimeoutNow':
      return isVoter(ctx.member) ? campaign(ctx, false, true) : undefined
  }
}

/** Only one membership change may be pending, so that the old and new quorums overlap. */
export const hasPendingConfChange = ({ log, committed }: Member): boolean =>
  sortedValues(log.entries, committed + 1).some(({ membership }) => membership !== undefined)

function step(ctx: RaftContext, fact: RaftFact): void {
  const isLeader = ctx.member.role === 'leader'
  switch (fact.type) {
    case 'message/arrived':
      return onMessage(ctx, fact.from, fact.message)
    case 'contact/lost':
      return startElectionTimer(ctx)
    case 'contact/restored':
      return updateMember(ctx, { contactLostAt: null })
    case 'election/timedOut':
      return onElectionTimeout(ctx, fact.since)
    case 'heartbeat/due':
      updateMember(ctx, { isHeartbeatScheduled: false })
      return isLeader ? broadcastAppend(ctx) : undefined
    case 'entry/proposed':
      return isLeader && !(fact.content.membership && hasPendingConfChange(ctx.member))
        ? propose(ctx, fact.content)
        : undefined
    case 'transfer/requested':
      if (!isLeader || !hasSorted(ctx.member.progress, fact.to)) return
      updateMember(ctx, { leadTransferee: fact.to })
      return maybeTransferLeadership(ctx)
  }
}

export function raft(member: Member, fact: RaftFact, at: SimulationContext): readonly [Member, readonly RaftEffect[]] {
  const ctx: RaftContext = { member, at, effects: [] }
  step(ctx, fact)
  return [ctx.member, ctx.effects]
}
