/**
 * A write that timed out for the client but remains in the log of an isolated etcd leader. If that log is committed
 * later, the write takes effect then.
 *
 * Upstream: go.etcd.io/etcd, where an entry is independent of the client waiting for it
 * Left out: writes by built-in components, which retry anyway. The object's timestamps are those of the commit, not of
 * the request.
 */
import type { HttpRequest } from '../../apiserver/http/message.ts'
import type { User } from '../../apiserver/request.ts'
import type { Entry } from '../../etcd/raft/log.ts'
import { getSorted } from '../../std/sorted.ts'
import type { World } from '../world.ts'
import { scheduleFact } from '../world.ts'
import { controlPlaneOf, withControlPlane } from './connectivity.ts'

export interface TimedOutWrite {
  readonly request: HttpRequest
  readonly user: User
}

const isTimedOutWrite = (data: unknown): data is TimedOutWrite =>
  typeof data === 'object' && data !== null && 'request' in data

/** Every member applies the entry, but the write runs only once, on the first leader that commits it. */
export function applyTimedOutWrite(world: World, member: string, index: number, { data }: Entry): World {
  if (!isTimedOutWrite(data) || getSorted(controlPlaneOf(world).etcd, member)!.role !== 'leader') return world
  if (index <= (controlPlaneOf(world).lastTimedOutWrite ?? 0)) return world
  return scheduleFact(withControlPlane(world, { lastTimedOutWrite: index }), 0, { type: 'http/arrived', ...data })
}
