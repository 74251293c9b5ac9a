/**
 * Keys that users write to etcd directly. Each member applies a write when it learns that the entry is committed, so a
 * partitioned member serves stale data.
 *
 * Upstream: go.etcd.io/etcd, server/etcdserver/apply
 * Left out: these writes do not increment the revision.
 */
import type { Entry } from '../../etcd/raft/log.ts'
import { deleteSorted, emptySorted, getSorted, setSorted } from '../../std/sorted.ts'
import { storeOf, type World } from '../world.ts'
import { controlPlaneOf } from './connectivity.ts'
import type { UserKey, UserKeys } from './state.ts'

/** The payload of a Raft entry. A null value deletes the key. */
export interface UserWrite {
  readonly key: string
  readonly value: string | null
}

const isUserWrite = (data: unknown): data is UserWrite => typeof data === 'object' && data !== null && 'key' in data

export const keysOf = (world: World, member: string): UserKeys => {
  const { keys } = controlPlaneOf(world)
  return (keys && getSorted(keys, member)) ?? emptySorted<UserKey>()
}

const withKeys = (world: World, member: string, userKeys: UserKeys): World => {
  const { keys = emptySorted<UserKeys>() } = controlPlaneOf(world)
  return { ...world, controlPlane: { ...controlPlaneOf(world), keys: setSorted(keys, member, userKeys) } }
}

/** Applies a committed entry on one member. */
export function applyUserWrite(world: World, member: string, { data }: Entry): World {
  if (!isUserWrite(data)) return world
  const { key, value } = data
  const userKeys = keysOf(world, member)
  if (value === null) return withKeys(world, member, deleteSorted(userKeys, key))
  const before = getSorted(userKeys, key)
  const modified = storeOf(world).revision
  const written = { value, created: before?.created ?? modified, modified, version: (before?.version ?? 0) + 1 }
  return withKeys(world, member, setSorted(userKeys, key, written))
}

/** A member that lags too far behind receives a snapshot from its leader. */
export function restoreUserKeys(world: World, member: string): World {
  const { leader } = getSorted(controlPlaneOf(world).etcd, member)!
  return leader === null || !controlPlaneOf(world).keys ? world : withKeys(world, member, keysOf(world, leader))
}
