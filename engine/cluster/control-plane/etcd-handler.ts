/** The type of etcd's request handlers, and how they propose a write through Raft. */
import { leaderFor, propose, readIndex } from '../../etcd/raft/group.ts'
import type { Entry } from '../../etcd/raft/log.ts'
import type { Member } from '../../etcd/raft/member.ts'
import { getSorted } from '../../std/sorted.ts'
import type { World } from '../world.ts'
import { controlPlaneOf, raftNetworkOf, withControlPlane } from './connectivity.ts'
import { applyRaftEffects } from './raft-effects.ts'

export interface EtcdContext {
  world: World
}

export type Body = Readonly<Record<string, unknown>>
export type EtcdResponse = Body | { readonly error: string }
export type EtcdHandler = (ctx: EtcdContext, member: Member, body: Body) => EtcdResponse

export const TIMED_OUT = { error: 'context deadline exceeded' }

/** Lets the member apply what its leader has committed, and returns its new state. */
export function catchUp(ctx: EtcdContext, member: Member): Member {
  const { etcd } = controlPlaneOf(ctx.world)
  const [members, effects] = readIndex(etcd, member.name, raftNetworkOf(ctx.world))
  if (members !== etcd) ctx.world = applyRaftEffects(withControlPlane(ctx.world, { etcd: members }), effects)
  return getSorted(members, member.name)!
}

/** Proposes an entry and returns whether a quorum committed it. */
export function proposeWrite(ctx: EtcdContext, member: Member, content: Omit<Entry, 'term'>): boolean {
  const network = raftNetworkOf(ctx.world)
  const { etcd } = controlPlaneOf(ctx.world)
  const leader = leaderFor(etcd, member.name, network)
  if (!leader) return false
  const [members, effects, isCommitted] = propose(etcd, leader, content, network)
  ctx.world = applyRaftEffects(withControlPlane(ctx.world, { etcd: members }), effects)
  return isCommitted
}
