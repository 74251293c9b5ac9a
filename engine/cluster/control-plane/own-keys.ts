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
import { planeOf } from './reach.ts'
import type { OwnKey, OwnKeys } from './slice.ts'

/** The payload of a Raft entry. A null value deletes the key. */
export interface OwnWrite {
  readonly key: string
  readonly value: string | null
}

const isOwnWrite = (data: unknown): data is OwnWrite => typeof data === 'object' && data !== null && 'key' in data

export const keysOf = (world: World, member: string): OwnKeys => {
  const { keys } = planeOf(world)
  return (keys && getSorted(keys, member)) ?? emptySorted<OwnKey>()
}

const withKeys = (world: World, member: string, own: OwnKeys): World => {
  const { keys = emptySorted<OwnKeys>() } = planeOf(world)
  return { ...world, controlPlane: { ...planeOf(world), keys: setSorted(keys, member, own) } }
}

/** Applies a committed entry on one member. */
export function applyOwnWrite(world: World, member: string, { data }: Entry): World {
  if (!isOwnWrite(data)) return world
  const { key, value } = data
  const own = keysOf(world, member)
  if (value === null) return withKeys(world, member, deleteSorted(own, key))
  const before = getSorted(own, key)
  const modified = storeOf(world).revision
  const written = { value, created: before?.created ?? modified, modified, version: (before?.version ?? 0) + 1 }
  return withKeys(world, member, setSorted(own, key, written))
}

/** A member that lags too far behind receives a snapshot from its leader. */
export function copyOwnKeys(world: World, member: string): World {
  const { leader } = getSorted(planeOf(world).etcd, member)!
  return leader === null || !planeOf(world).keys ? world : withKeys(world, member, keysOf(world, leader))
}
