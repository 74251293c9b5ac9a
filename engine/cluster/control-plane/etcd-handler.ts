/** The type of etcd's request handlers, and how they propose a write through Raft. */
import { leaderFor, propose } from '../../etcd/raft/group.ts'
import type { Entry } from '../../etcd/raft/log.ts'
import type { Member } from '../../etcd/raft/member.ts'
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
