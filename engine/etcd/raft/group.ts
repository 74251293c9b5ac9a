/**
 * Runs the Raft members of an etcd cluster and carries messages between them. Heartbeats are simulated only while they carry new
 * information; instead, a member is told when it loses or regains contact with its leader.
 *
 * Upstream: go.etcd.io/etcd, server/etcdserver/api/rafthttp
 */
import type { SimulationContext } from '../../std/at.ts'
import { getSorted, hasSorted, type Sorted, setSorted, sortedKeys, visitSorted } from '../../std/sorted.ts'
import type { Millis } from '../../std/time.ts'
import { type Entry, lastIndex, lastPosition, termAt } from './log.ts'
import { allMembersOf, isVoter, type Member, quorumOf, type RaftEffect, type RaftFact } from './member.ts'
import { raft } from './raft.ts'

export type Members = Sorted<Member>

export interface RaftNetwork extends SimulationContext {
  /** Whether both members are running and not partitioned. */
  readonly canReach: (one: string, other: string) => boolean
}

/** A transition that etcd logs: a vote, a leadership change or a log truncation. */
export interface LoggedTransition {
  readonly kind: 'transition'
  readonly fact: RaftFact
  readonly before: Member
  readonly after: Member
  readonly effects: readonly RaftEffect[]
}

/** An effect and the member that produced it. */
export type MemberEffect = (RaftEffect | LoggedTransition) & { readonly by: string }

export type GroupResult = readonly [Members, readonly MemberEffect[]]

const HEARTBEAT: Millis = 100

const isVote = (fact: RaftFact): boolean => fact.type === 'message/arrived' && fact.message.type.startsWith('MsgVote')

const hasLeadershipChanged = (before: Member, after: Member): boolean =>
  before.role !== after.role || before.leader !== after.leader || before.term !== after.term

/** Whether the last entry was truncated or overwritten. */
function wasTruncated({ log: before }: Member, { log: after }: Member): boolean {
  if (before === after) return false
  const { index, term } = lastPosition(before)
  return index > after.snapshot.index && termAt(after, index) !== term
}

function stepMember(
  members: Members,
  name: string,
  fact: RaftFact,
  network: RaftNetwork,
  effects: MemberEffect[],
): Members {
  const before = getSorted(members, name)!
  const [after, produced] = raft(before, fact, network)
  if (isVote(fact) || hasLeadershipChanged(before, after) || wasTruncated(before, after))
    effects.push({ kind: 'transition', by: name, fact, before, after, effects: produced })
  for (const effect of produced) effects.push({ ...effect, by: name })
  return setSorted(members, name, after)
}

const reachesQuorum = ({ name, membership }: Member, { canReach }: RaftNetwork): boolean =>
  membership.voters.filter((voter) => canReach(name, voter)).length >= quorumOf(membership)

/** Whether a follower receives heartbeats, or a leader receives responses from a quorum. */
function isInContact(members: Members, member: Member, network: RaftNetwork): boolean {
  if (member.role === 'leader') return reachesQuorum(member, network)
  const leader = member.leader === null ? undefined : getSorted(members, member.leader)
  const hasLeader =
    leader?.role === 'leader' && leader.term === member.term && network.canReach(leader.name, member.name)
  return hasLeader && allMembersOf(leader.membership).includes(member.name)
}

/** A removed member learns of its removal from the leader and stops. */
const isRemoved = (members: Members, { name }: Member, { canReach }: RaftNetwork): boolean =>
  !visitSorted(
    members,
    (other) => other.role !== 'leader' || !canReach(name, other.name) || allMembersOf(other.membership).includes(name),
  )

/** Whether an election timeout would change anything. */
const needsElectionTimer = (members: Members, member: Member, network: RaftNetwork): boolean =>
  member.leader !== null || (isVoter(member) && reachesQuorum(member, network) && !isRemoved(members, member, network))

function contactChangeOf(members: Members, member: Member, network: RaftNetwork): RaftFact | undefined {
  const inContact = isInContact(members, member, network)
  if (member.contactLostAt !== null) return inContact ? { type: 'contact/restored' } : undefined
  return !inContact && needsElectionTimer(members, member, network) ? { type: 'contact/lost' } : undefined
}

/** Whether a reachable follower lags in log, commit index or leader. */
function needsHeartbeat(
  members: Members,
  { name, role, term, log, committed, progress }: Member,
  { canReach }: RaftNetwork,
): boolean {
  if (role !== 'leader') return false
  const last = lastIndex(log)
  return !visitSorted(progress, ({ match }, to) => {
    const other = getSorted(members, to)
    const isUpToDate = match === last && other?.committed === committed && other.leader === name && other.term === term
    return isUpToDate || !canReach(name, to)
  })
}

/** Detects lost and restored contact. Call it after any change other than a new entry. */
export function checkConnectivity(members: Members, network: RaftNetwork): GroupResult {
  const effects: MemberEffect[] = []
  let next = members
  for (const name of sortedKeys(members)) {
    const contactChange = network.canReach(name, name) && contactChangeOf(next, getSorted(next, name)!, network)
    if (contactChange) next = stepMember(next, name, contactChange, network, effects)
    const member = getSorted(next, name)!
    if (member.isHeartbeatScheduled || !needsHeartbeat(next, member, network)) continue
    next = setSorted(next, name, { ...member, isHeartbeatScheduled: true })
    effects.push({ by: name, kind: 'after', delay: HEARTBEAT, fact: { type: 'heartbeat/due' } })
  }
  return [next, effects]
}

export function dispatchToMember(members: Members, name: string, fact: RaftFact, network: RaftNetwork): GroupResult {
  if (!network.canReach(name, name)) return [members, []]
  const effects: MemberEffect[] = []
  const [next, connectivityEffects] = checkConnectivity(stepMember(members, name, fact, network, effects), network)
  return [next, [...effects, ...connectivityEffects]]
}

/** Handles a fact and delivers all resulting messages synchronously. */
export function stepUntilIdle(members: Members, name: string, fact: RaftFact, network: RaftNetwork): GroupResult {
  const pending: MemberEffect[] = []
  let next = stepMember(members, name, fact, network, pending)
  const rest: MemberEffect[] = []
  for (const effect of pending)
    if (effect.kind !== 'send') rest.push(effect)
    else if (network.canReach(effect.by, effect.to))
      next = stepMember(
        next,
        effect.to,
        { type: 'message/arrived', from: effect.by, message: effect.message },
        network,
        pending,
      )
  return [next, rest]
}

/** The member's leader, if it is reachable and still leads. */
export function leaderFor(members: Members, name: string, network: RaftNetwork): Member | undefined {
  const { leader } = getSorted(members, name)!
  const found = leader === null ? undefined : getSorted(members, leader)
  return found?.role === 'leader' && network.canReach(name, found.name) ? found : undefined
}

/** After a partition, a leader may reach a member with a later term. Its next message makes it step down. */
function isDeposed(members: Members, { name, term, progress }: Member, { canReach }: RaftNetwork): boolean {
  return !visitSorted(
    members,
    (other) => other.term <= term || !hasSorted(progress, other.name) || !canReach(name, other.name),
  )
}

/** Whether a member can serve requests: its leader is current, has a quorum and has committed an entry in its term. */
export function canServe(members: Members, name: string, network: RaftNetwork): boolean {
  const leader = leaderFor(members, name, network)
  if (!leader || isDeposed(members, leader, network)) return false
  return reachesQuorum(leader, network) && termAt(leader.log, leader.committed) === leader.term
}

/**
 * ReadIndex: before a linearizable read, the leader exchanges heartbeats with its followers, and the member applies all
 * that the leader has committed. Only a member that lags needs to simulate that.
 */
export function readIndex(members: Members, name: string, network: RaftNetwork): GroupResult {
  const leader = leaderFor(members, name, network)
  const lags = leader !== undefined && getSorted(members, name)!.committed < leader.committed
  return lags ? stepUntilIdle(members, leader.name, { type: 'heartbeat/due' }, network) : [members, []]
}

/** Proposes an entry. If it does not reach a quorum now, it may be committed later or never. */
export function propose(
  members: Members,
  leader: Member,
  content: Omit<Entry, 'term'>,
  network: RaftNetwork,
): readonly [...GroupResult, isCommitted: boolean] {
  const [next, effects] = stepUntilIdle(members, leader.name, { type: 'entry/proposed', content }, network)
  return [next, effects, getSorted(next, leader.name)!.committed > lastIndex(leader.log)]
}
