/**
 * Builds the view model of the etcd members: their Raft roles and votes, their connectivity, and the tail of each log.
 */

import { linkName, type World } from '#engine/cluster/world.ts'
import { lastIndex } from '#engine/etcd/raft/log.ts'
import { type Member, quorumOf } from '#engine/etcd/raft/member.ts'
import { getSorted, hasSorted, sortedValues } from '#engine/std/sorted.ts'

export interface EntryView {
  readonly index: number
  /** The entry's Raft term. Undefined if the entry is missing or compacted. */
  readonly term: number | undefined
  readonly committed: boolean
}

export type MemberRole = 'leads' | 'follows' | 'asks' | 'learns' | 'off'

export interface MemberView {
  readonly name: string
  readonly role: MemberRole
  readonly term: number
  /** The member that has its vote in `term`. */
  readonly votedFor: string | undefined
  /** The votes that it needs to win an election. */
  readonly quorum: number
  readonly reachable: readonly string[]
  readonly entries: readonly EntryView[]
}

/** The number of log entries shown per member. */
const ENTRIES_SHOWN = 10

const isRunning = ({ controlPlane, faults }: World, name: string): boolean =>
  !hasSorted(faults.down, name) && getSorted(controlPlane!.running, name)?.etcd !== undefined

function roleOf(world: World, { name, role, membership }: Member): MemberRole {
  if (!isRunning(world, name)) return 'off'
  if (role === 'leader') return 'leads'
  if (membership.learners.includes(name)) return 'learns'
  return role === 'follower' ? 'follows' : 'asks'
}

/** Undefined unless the control plane runs on simulated machines. */
export function membersOf(world: World): readonly MemberView[] | undefined {
  if (!world.controlPlane) return undefined
  const members = sortedValues(world.controlPlane.etcd)
  const last = Math.max(...members.map(({ log }) => lastIndex(log)))
  const indexes = Array.from({ length: ENTRIES_SHOWN }, (_none, at) => last - ENTRIES_SHOWN + 1 + at)
  const canReach = (from: string, to: string) =>
    from !== to &&
    isRunning(world, from) &&
    isRunning(world, to) &&
    !hasSorted(world.faults.cutLinks, linkName([from, to]))
  return members.map((member) => ({
    name: member.name,
    role: roleOf(world, member),
    term: member.term,
    votedFor: member.votedFor ?? undefined,
    quorum: quorumOf(member.membership),
    reachable: members.map(({ name }) => name).filter((name) => canReach(member.name, name)),
    entries: indexes.map((index) => ({
      index,
      term: getSorted(member.log.entries, index)?.term,
      committed: index <= member.committed,
    })),
  }))
}
