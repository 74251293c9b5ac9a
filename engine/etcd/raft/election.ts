/**
 * Raft leader election. After an election timeout, a member runs a pre-vote and then requests votes in a new term.
 * Members vote once per term, and only for a candidate whose log is up to date.
 *
 * Upstream: go.etcd.io/raft, raft.go (hup, campaign, Step), with PreVote and CheckQuorum as etcd sets them
 */
import { setSorted, sortedFrom, sortedValues } from '../../std/sorted.ts'
import type { Millis } from '../../std/time.ts'
import { lastPosition, type Position } from './log.ts'
import { change, follow, isVoter, type Message, quorumOf, send, type Turn } from './member.ts'
import { beginTerm } from './replication.ts'

type Sent<Type extends Message['type']> = Extract<Message, { readonly type: Type }>

export const ELECTION_TIMEOUT: Millis = 1000

/** Timeouts are randomised to avoid split votes. */
export function onSilence(turn: Turn): void {
  const { member, at } = turn
  const drawn = at.draw('election', member.name, member.term, at.now)
  const delay = ELECTION_TIMEOUT + Math.floor(drawn * ELECTION_TIMEOUT)
  change(turn, { silentSince: at.now })
  turn.orders.push({ do: 'after', delay, fact: { type: 'patience/ended', since: at.now } })
}

/** A leader that has lost its quorum steps down (CheckQuorum). */
export function onPatienceEnded(turn: Turn, since: Millis): void {
  if (turn.member.silentSince !== since) return
  const leads = turn.member.role === 'leader'
  follow(turn, turn.member.term, null)
  if (!leads && isVoter(turn.member)) campaign(turn, true)
}

export function campaign(turn: Turn, isPre: boolean, isTransfer = false): void {
  const { name, term, log, membership } = turn.member
  const next = term + 1
  const votes = sortedFrom([[name, true] as const])
  if (isPre) change(turn, { role: 'pre-candidate', votes })
  else change(turn, { role: 'candidate', term: next, votedFor: name, leader: null, votes })
  for (const voter of membership.voters)
    if (voter !== name)
      send(turn, voter, { type: 'vote/asked', isPre, term: next, last: lastPosition(log), isTransfer })
  count(turn)
}

function count(turn: Turn): void {
  const { votes, membership, role, term } = turn.member
  const granted = sortedValues(votes).filter((vote) => vote).length
  const refused = votes.size - granted
  if (granted >= quorumOf(membership)) {
    if (role === 'pre-candidate') campaign(turn, false)
    else beginTerm(turn)
  } else if (refused > membership.voters.length - quorumOf(membership)) follow(turn, term, null)
}

export function onVote(turn: Turn, from: string, { isPre, term, granted }: Sent<'vote/answered'>): void {
  const { member } = turn
  const isMine = isPre ? member.role === 'pre-candidate' : member.role === 'candidate' && term === member.term
  if (!isMine) return
  change(turn, { votes: setSorted(member.votes, from, granted) })
  count(turn)
}

/** A member in recent contact with a leader rejects other candidates. */
export const isContent = ({ member: { leader, silentSince }, at }: Turn): boolean =>
  leader !== null && (silentSince === null || at.now - silentSince < ELECTION_TIMEOUT)

const isBehind = (last: Position, mine: Position): boolean =>
  last.term < mine.term || (last.term === mine.term && last.index < mine.index)

export function onVoteAsked(turn: Turn, from: string, { isPre, term, last }: Sent<'vote/asked'>): void {
  const { member } = turn
  const isFree = member.votedFor === from || (member.votedFor === null && member.leader === null)
  const granted = (isFree || (isPre && term > member.term)) && !isBehind(last, lastPosition(member.log))
  if (granted && !isPre) change(turn, { votedFor: from, silentSince: null })
  send(turn, from, { type: 'vote/answered', isPre, term: granted ? term : member.term, granted })
}
