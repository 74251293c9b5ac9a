/**
 * etcd's database size and quota. Old revisions use space until compaction, and the file shrinks only on
 * defragmentation. At the quota, the NOSPACE alarm blocks writes until space is freed and the alarm is disarmed.
 *
 * Upstream: go.etcd.io/etcd, server/storage/quota.go, server/storage/mvcc/kvstore_compaction.go
 * Left out: old revisions of API objects use no space, as if the API server compacted continuously instead of every
 * five minutes.
 */

import type { KubeObject } from '../../api/object.ts'
import { listObjects } from '../../etcd/store.ts'
import { weakCache } from '../../std/cache.ts'
import { emptySorted, getSorted, setSorted, sortedEntries, sortedKeys } from '../../std/sorted.ts'
import { storeOf, type World } from '../world.ts'
import { controlPlaneOf } from './connectivity.ts'
import { keysOf } from './etcd-user-keys.ts'
import type { StorageUsage } from './state.ts'

const PAGE = 4096

/** Objects are immutable, so their size is cached. */
const sizes = weakCache<KubeObject, number>()

/** Estimates the stored size, because encoding the object would be slow. */
function estimateSize(object: KubeObject): number {
  const cached = sizes.get(object)
  if (cached !== undefined) return cached
  const size = Math.ceil(JSON.stringify(object).length * 0.7) + 100
  sizes.set(object, size)
  return size
}

const NO_USAGE: StorageUsage = { compacted: 0, garbage: 0, files: emptySorted() }

const spaceOf = (world: World): StorageUsage => controlPlaneOf(world).space ?? NO_USAGE

const withSpace = (world: World, change: Partial<StorageUsage>): World => ({
  ...world,
  controlPlane: { ...controlPlaneOf(world), space: { ...spaceOf(world), ...change } },
})

/** Live data plus uncompacted user values, rounded up to whole pages. */
export function bytesInUse(world: World, member: string): number {
  const store = storeOf(world)
  let bytes = 20 * PAGE + spaceOf(world).garbage
  for (const resource of sortedKeys(store.collections))
    for (const object of listObjects(store, resource)) bytes += estimateSize(object)
  for (const [key, { value }] of sortedEntries(keysOf(world, member))) bytes += key.length + value.length
  return PAGE * Math.ceil(bytes / PAGE)
}

/** The file size is the high-water mark of the bytes in use. */
export const bytesOfFile = (world: World, member: string): number =>
  Math.max(getSorted(spaceOf(world).files, member) ?? 0, bytesInUse(world, member))

export const compactedAt = (world: World): number => spaceOf(world).compacted

/** Drops superseded revisions before this one. The files keep their size. */
export function applyCompaction(world: World, revision: number): World {
  const files = sortedKeys(controlPlaneOf(world).etcd).reduce(
    (all, member) => setSorted(all, member, bytesOfFile(world, member)),
    spaceOf(world).files,
  )
  return withSpace(world, { compacted: revision, garbage: 0, files })
}

export const applyDefragmentation = (world: World, member: string): World =>
  withSpace(world, { files: setSorted(spaceOf(world).files, member, 0) })

/** Accounts for an overwritten or deleted user value, which uses space until compaction. */
export const withGarbage = (world: World, bytes: number): World =>
  withSpace(world, { garbage: spaceOf(world).garbage + bytes })

export const NO_SPACE = 'etcdserver: mvcc: database space exceeded'

const DEFAULT_QUOTA = 2_147_483_648

const FLAG = '--quota-backend-bytes='

export function quotaOf({ machines }: World, member: string): number {
  const pod = getSorted(machines, member)?.staticPods?.find(({ metadata }) => metadata.labels?.component === 'etcd')
  const flag = pod?.spec.containers[0]?.command?.find((arg) => arg.startsWith(FLAG))
  return Number(flag?.slice(FLAG.length) ?? 0) || DEFAULT_QUOTA
}

/** The member that raised the NOSPACE alarm, if any. */
export const alarmIn = (world: World): string | undefined => controlPlaneOf(world).space?.alarm

export const fitsQuota = (world: World, member: string, bytes: number): boolean =>
  bytesOfFile(world, member) + bytes < quotaOf(world, member)

export const raiseAlarm = (world: World, alarm: string): World => withSpace(world, { alarm })

/** Disarms the alarm if space was freed. Otherwise the cluster's constant writes would raise it again at once. */
export function disarmAlarm(world: World): World {
  const { alarm, ...space } = spaceOf(world)
  if (alarm === undefined || !fitsQuota(world, alarm, 2 * PAGE)) return world
  return { ...world, controlPlane: { ...controlPlaneOf(world), space } }
}

/**
 * Measuring the store is slow, so the quota is checked only every so many revisions, and never with the default quota.
 */
const CHECK_INTERVAL = 16

export function checkQuota(world: World, member: string): World {
  const { loggedRevision } = controlPlaneOf(world)
  if (quotaOf(world, member) === DEFAULT_QUOTA || loggedRevision % CHECK_INTERVAL > 0 || alarmIn(world) !== undefined)
    return world
  return fitsQuota(world, member, 0) ? world : raiseAlarm(world, member)
}
