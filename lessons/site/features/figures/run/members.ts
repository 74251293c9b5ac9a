/** What a figure shows and measures of etcd's members: their election timers, their votes and their logs. */
import type { World } from '#engine/cluster/world.ts'
import { lastIndex } from '#engine/etcd/raft/log.ts'
import type { Member } from '#engine/etcd/raft/member.ts'
import { upcoming } from '#engine/std/agenda.ts'
import { getSorted } from '#engine/std/sorted.ts'
import type { Millis } from '#engine/std/time.ts'
import { type MemberView, membersOf } from '../../../ui/cluster/etcd-members.ts'
import type { FrameMember } from '../protocol.ts'

const raftStateOf = ({ controlPlane }: World, { name }: MemberView): Member => getSorted(controlPlane!.etcd, name)!

/** Undefined while the member receives heartbeats. */
function electionTimeLeft({ agenda, now }: World, { name, contactLostAt }: Member): Millis | undefined {
  if (contactLostAt === null) return undefined
  const timer = upcoming(agenda).find(([, due]) => {
    if (due.type !== 'control-plane/event' || due.event.type !== 'etcd/raftEvent') return false
    const { member, fact } = due.event
    return member === name && fact.type === 'election/timedOut' && fact.since === contactLostAt
  })
  return timer && timer[0] - now
}

export const frameMembers = (world: World): readonly FrameMember[] =>
  (membersOf(world) ?? []).map((member) => ({
    ...member,
    timeLeft: member.role === 'follows' ? electionTimeLeft(world, raftStateOf(world, member)) : undefined,
  }))

/** Infinity if no follower's timer is running. */
export const untilElection = (world: World): Millis =>
  Math.min(...frameMembers(world).flatMap(({ timeLeft }) => timeLeft ?? []))

type MemberMeasure = 'members' | 'leaders' | 'candidates' | 'term' | 'uncommitted' | 'lag'

export function memberMeasures(world: World): Readonly<Record<MemberMeasure, number>> {
  const members = membersOf(world) ?? []
  const states = members.map((member) => raftStateOf(world, member))
  const highest = (measure: (state: Member) => number): number => Math.max(0, ...states.map(measure))
  const commitIndex = highest(({ committed }) => committed)
  return {
    members: members.filter(({ role }) => role !== 'off').length,
    leaders: members.filter(({ role }) => role === 'leads').length,
    candidates: members.filter(({ role }) => role === 'asks').length,
    term: highest(({ term }) => term),
    uncommitted: highest(({ log, committed }) => lastIndex(log) - committed),
    lag: highest(({ committed }) => commitIndex - committed),
  }
}
