/**
 * A Raft group and its transport. Routine heartbeats are not simulated: a member is notified when it loses or regains
 * contact with its leader. Heartbeats are sent only while they carry new information.
 *
 * Upstream: go.etcd.io/etcd, server/etcdserver/api/rafthttp
 */
import type { At } from '../../std/at.ts'
import { getSorted, type Sorted, setSorted, sortedKeys, visitSorted } from '../../std/sorted.ts'
import type { Millis } from '../../std/time.ts'
import { type Entry, lastIndex, lastPosition, termAt } from './log.ts'
import { everyoneIn, isVoter, type Member, quorumOf, type RaftFact, type RaftOrder } from './member.ts'
import { raft } from './raft.ts'

export type Members = Sorted<Member>

export interface Wires extends At {
  /** Whether both members are running and not partitioned. */
  readonly hears: (one: string, other: string) => boolean
}

/** A transition that etcd logs: a vote, a leadership change or a log truncation. */
export interface Told {
  readonly do: 'tell'
  readonly fact: RaftFact
  readonly before: Member
  readonly after: Member
  readonly orders: readonly RaftOrder[]
}

/** An effect and the member that produced it. */
export type Ordered = (RaftOrder | Told) & { readonly by: string }

export type Happened = readonly [Members, readonly Ordered[]]

const HEARTBEAT: Millis = 100

const isVote = (fact: RaftFact): boolean => fact.type === 'message/arrived' && fact.message.type.startsWith('vote/')

const isElsewhere = (before: Member, after: Member): boolean =>
  before.role !== after.role || before.leader !== after.leader || before.term !== after.term

/** Whether the last entry was truncated or overwritten. */
function hasGivenWay({ log: before }: Member, { log: after }: Member): boolean {
  if (before === after) return false
  const { index, term } = lastPosition(before)
  return index > after.snapshot.index && termAt(after, index) !== term
}

function takeTurn(members: Members, name: string, fact: RaftFact, wires: Wires, orders: Ordered[]): Members {
  const before = getSorted(members, name)!
  const [after, wanted] = raft(before, fact, wires)
  if (isVote(fact) || isElsewhere(before, after) || hasGivenWay(before, after))
    orders.push({ do: 'tell', by: name, fact, before, after, orders: wanted })
  for (const order of wanted) orders.push({ ...order, by: name })
  return setSorted(members, name, after)
}

const reachesQuorum = ({ name, membership }: Member, { hears }: Wires): boolean =>
  membership.voters.filter((voter) => hears(name, voter)).length >= quorumOf(membership)

/** Whether a follower receives heartbeats, or a leader receives responses from a quorum. */
function isHeard(members: Members, member: Member, wires: Wires): boolean {
  if (member.role === 'leader') return reachesQuorum(member, wires)
  const leader = member.leader === null ? undefined : getSorted(members, member.leader)
  const isLed = leader?.role === 'leader' && leader.term === member.term && wires.hears(leader.name, member.name)
  return isLed && everyoneIn(leader.membership).includes(member.name)
}

/** A removed member learns of its removal from the leader and stops. */
const isRemoved = (members: Members, { name }: Member, { hears }: Wires): boolean =>
  !visitSorted(
    members,
    (other) => other.role !== 'leader' || !hears(name, other.name) || everyoneIn(other.membership).includes(name),
  )

/** Whether an election timeout would change anything. */
const isWaiting = (members: Members, member: Member, wires: Wires): boolean =>
  member.leader !== null || (isVoter(member) && reachesQuorum(member, wires) && !isRemoved(members, member, wires))

function silenceOf(members: Members, member: Member, wires: Wires): RaftFact | undefined {
  const heard = isHeard(members, member, wires)
  if (member.silentSince !== null) return heard ? { type: 'silence/ended' } : undefined
  return !heard && isWaiting(members, member, wires) ? { type: 'silence/began' } : undefined
}

/** Whether a reachable follower lags in log, commit index or leader. */
function isNews(members: Members, { name, role, term, log, committed, progress }: Member, { hears }: Wires): boolean {
  if (role !== 'leader') return false
  const last = lastIndex(log)
  return !visitSorted(progress, ({ match }, to) => {
    const other = getSorted(members, to)
    const knows = match === last && other?.committed === committed && other.leader === name && other.term === term
    return knows || !hears(name, to)
  })
}

/** Detects lost and restored contact. Call it after any change other than a new entry. */
export function listen(members: Members, wires: Wires): Happened {
  const orders: Ordered[] = []
  let next = members
  for (const name of sortedKeys(members)) {
    const silence = wires.hears(name, name) && silenceOf(next, getSorted(next, name)!, wires)
    if (silence) next = takeTurn(next, name, silence, wires, orders)
    const member = getSorted(next, name)!
    if (member.isBeating || !isNews(next, member, wires)) continue
    next = setSorted(next, name, { ...member, isBeating: true })
    orders.push({ by: name, do: 'after', delay: HEARTBEAT, fact: { type: 'heartbeat/due' } })
  }
  return [next, orders]
}

export function happenTo(members: Members, name: string, fact: RaftFact, wires: Wires): Happened {
  if (!wires.hears(name, name)) return [members, []]
  const orders: Ordered[] = []
  const [next, noticed] = listen(takeTurn(members, name, fact, wires, orders), wires)
  return [next, [...orders, ...noticed]]
}

/** Handles a fact and delivers all resulting messages synchronously. */
export function talkOver(members: Members, name: string, fact: RaftFact, wires: Wires): Happened {
  const said: Ordered[] = []
  let next = takeTurn(members, name, fact, wires, said)
  const rest: Ordered[] = []
  for (const order of said)
    if (order.do !== 'send') rest.push(order)
    else if (wires.hears(order.by, order.to))
      next = takeTurn(next, order.to, { type: 'message/arrived', from: order.by, message: order.message }, wires, said)
  return [next, rest]
}

/** The member's leader, if it is reachable and still leads. */
export function leaderFor(members: Members, name: string, wires: Wires): Member | undefined {
  const { leader } = getSorted(members, name)!
  const found = leader === null ? undefined : getSorted(members, leader)
  return found?.role === 'leader' && wires.hears(name, found.name) ? found : undefined
}

/** Whether a member can serve requests: its leader has a quorum and has committed an entry in its term. */
export function isAnswering(members: Members, name: string, wires: Wires): boolean {
  const leader = leaderFor(members, name, wires)
  return leader !== undefined && reachesQuorum(leader, wires) && termAt(leader.log, leader.committed) === leader.term
}

/** Proposes an entry. If it does not reach a quorum now, it may be committed later or never. */
export function propose(
  members: Members,
  leader: Member,
  content: Omit<Entry, 'term'>,
  wires: Wires,
): readonly [...Happened, isCommitted: boolean] {
  const [next, orders] = talkOver(members, leader.name, { type: 'entry/proposed', content }, wires)
  return [next, orders, getSorted(next, leader.name)!.committed > lastIndex(leader.log)]
}
