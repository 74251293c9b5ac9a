/** The type of etcd's request handlers, and how they propose a write through Raft. */
import { leaderFor, propose } from '../../etcd/raft/group.ts'
import type { Entry } from '../../etcd/raft/log.ts'
import type { Member } from '../../etcd/raft/member.ts'
import type { World } from '../world.ts'
import { obey, withPlane } from './control-plane.ts'
import { planeOf, wiresOf } from './reach.ts'

export interface Desk {
  world: World
}

export type Body = Readonly<Record<string, unknown>>
export type Answer = Body | { readonly error: string }
export type Question = (desk: Desk, member: Member, body: Body) => Answer

export const TIMED_OUT = { error: 'context deadline exceeded' }

/** Proposes an entry and returns whether a quorum committed it. */
export function write(desk: Desk, member: Member, content: Omit<Entry, 'term'>): boolean {
  const wires = wiresOf(desk.world)
  const { etcd } = planeOf(desk.world)
  const leader = leaderFor(etcd, member.name, wires)
  if (!leader) return false
  const [members, orders, isCommitted] = propose(etcd, leader, content, wires)
  desk.world = obey(withPlane(desk.world, { etcd: members }), orders)
  return isCommitted
}
