/**
 * The Raft state machine of one etcd member: it takes a message or timeout and returns the new state and effects.
 * Routine heartbeats are not simulated; see group.ts.
 *
 * Upstream: go.etcd.io/raft, raft.go (Step)
 */
import type { At } from '../../std/at.ts'
import { hasSorted, sortedValues } from '../../std/sorted.ts'
import { campaign, isContent, onPatienceEnded, onSilence, onVote, onVoteAsked } from './election.ts'
import {
  change,
  follow,
  isVoter,
  type Member,
  type Message,
  type RaftFact,
  type RaftOrder,
  send,
  type Turn,
} from './member.ts'
import { handOver, onAnswer, onEntries, onSnapshot, propose, tellEveryone } from './replication.ts'

/** Pre-vote requests and grants carry a future term that must not be adopted. */
const isOnlyAsked = (message: Message): boolean =>
  (message.type === 'vote/asked' && message.isPre) ||
  (message.type === 'vote/answered' && message.isPre && message.granted)

/** Replies with the current term, so that a stale sender steps down. */
function onOldMessage(turn: Turn, from: string, message: Message): void {
  const { term } = turn.member
  if (message.type === 'entries/sent' || message.type === 'snapshot/sent')
    send(turn, from, { type: 'entries/answered', term, accepted: false, index: 0 })
  if (message.type === 'vote/asked' && message.isPre)
    send(turn, from, { type: 'vote/answered', isPre: true, term, granted: false })
}

function onMessage(turn: Turn, from: string, message: Message): void {
  if (message.term < turn.member.term) return onOldMessage(turn, from, message)
  if (message.type === 'vote/asked' && !message.isTransfer && message.term > turn.member.term && isContent(turn)) return
  if (message.term > turn.member.term && !isOnlyAsked(message)) follow(turn, message.term, null)
  switch (message.type) {
    case 'vote/asked':
      return onVoteAsked(turn, from, message)
    case 'vote/answered':
      return onVote(turn, from, message)
    case 'entries/sent':
      return onEntries(turn, from, message)
    case 'snapshot/sent':
      return onSnapshot(turn, from, message)
    case 'entries/answered':
      return onAnswer(turn, from, message)
    case 'campaign/asked':
      return isVoter(turn.member) ? campaign(turn, false, true) : undefined
  }
}

/** Only one membership change may be pending, so that the old and new quorums overlap. */
export const isChanging = ({ log, committed }: Member): boolean =>
  sortedValues(log.entries, committed + 1).some(({ membership }) => membership !== undefined)

function happen(turn: Turn, fact: RaftFact): void {
  const leads = turn.member.role === 'leader'
  switch (fact.type) {
    case 'message/arrived':
      return onMessage(turn, fact.from, fact.message)
    case 'silence/began':
      return onSilence(turn)
    case 'silence/ended':
      return change(turn, { silentSince: null })
    case 'patience/ended':
      return onPatienceEnded(turn, fact.since)
    case 'heartbeat/due':
      change(turn, { isBeating: false })
      return leads ? tellEveryone(turn) : undefined
    case 'entry/proposed':
      return leads && !(fact.content.membership && isChanging(turn.member)) ? propose(turn, fact.content) : undefined
    case 'transfer/asked':
      if (!leads || !hasSorted(turn.member.progress, fact.to)) return
      change(turn, { successor: fact.to })
      return handOver(turn)
  }
}

export function raft(member: Member, fact: RaftFact, at: At): readonly [Member, readonly RaftOrder[]] {
  const turn: Turn = { member, at, orders: [] }
  happen(turn, fact)
  return [turn.member, turn.orders]
}
