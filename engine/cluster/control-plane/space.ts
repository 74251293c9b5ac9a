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
import { emptySorted, getSorted, setSorted, sortedEntries, sortedKeys } from '../../std/sorted.ts'
import { storeOf, type World } from '../world.ts'
import { keysOf } from './own-keys.ts'
import { planeOf } from './reach.ts'
import type { Space } from './slice.ts'

const PAGE = 4096

/** Objects are immutable, so their size is cached. */
const weights = new WeakMap<object, number>()

/** Estimates the stored size, because encoding the object would be slow. */
function weightOf(object: KubeObject): number {
  const known = weights.get(object)
  if (known !== undefined) return known
  const weight = Math.ceil(JSON.stringify(object).length * 0.7) + 100
  weights.set(object, weight)
  return weight
}

const NOTHING: Space = { compacted: 0, garbage: 0, files: emptySorted() }

const spaceOf = (world: World): Space => planeOf(world).space ?? NOTHING

const withSpace = (world: World, change: Partial<Space>): World => ({
  ...world,
  controlPlane: { ...planeOf(world), space: { ...spaceOf(world), ...change } },
})

/** Live data plus uncompacted user values, rounded up to whole pages. */
export function bytesInUse(world: World, member: string): number {
  const store = storeOf(world)
  let bytes = 20 * PAGE + spaceOf(world).garbage
  for (const resource of sortedKeys(store.collections))
    for (const object of listObjects(store, resource)) bytes += weightOf(object)
  for (const [key, { value }] of sortedEntries(keysOf(world, member))) bytes += key.length + value.length
  return PAGE * Math.ceil(bytes / PAGE)
}

/** The file size is the high-water mark of the bytes in use. */
export const bytesOfFile = (world: World, member: string): number =>
  Math.max(getSorted(spaceOf(world).files, member) ?? 0, bytesInUse(world, member))

export const compactedAt = (world: World): number => spaceOf(world).compacted

/** Drops superseded revisions before this one. The files keep their size. */
export function compacted(world: World, revision: number): World {
  const files = sortedKeys(planeOf(world).etcd).reduce(
    (all, member) => setSorted(all, member, bytesOfFile(world, member)),
    spaceOf(world).files,
  )
  return withSpace(world, { compacted: revision, garbage: 0, files })
}

export const defragmented = (world: World, member: string): World =>
  withSpace(world, { files: setSorted(spaceOf(world).files, member, 0) })

/** Accounts for an overwritten or deleted user value, which uses space until compaction. */
export const withGarbage = (world: World, bytes: number): World =>
  withSpace(world, { garbage: spaceOf(world).garbage + bytes })

export const NO_SPACE = 'etcdserver: mvcc: database space exceeded'

const USUAL_QUOTA = 2_147_483_648

const FLAG = '--quota-backend-bytes='

export function quotaOf({ machines }: World, member: string): number {
  const pod = getSorted(machines, member)?.manifests?.find(({ metadata }) => metadata.labels?.component === 'etcd')
  const flag = pod?.spec.containers[0]?.command?.find((word) => word.startsWith(FLAG))
  return Number(flag?.slice(FLAG.length) ?? 0) || USUAL_QUOTA
}

/** The member that raised the NOSPACE alarm, if any. */
export const alarmIn = (world: World): string | undefined => planeOf(world).space?.alarm

export const hasRoom = (world: World, member: string, bytes: number): boolean =>
  bytesOfFile(world, member) + bytes < quotaOf(world, member)

export const alarmed = (world: World, alarm: string): World => withSpace(world, { alarm })

/** Disarms the alarm if space was freed. Otherwise the cluster's constant writes would raise it again at once. */
export function disarmed(world: World): World {
  const { alarm, ...space } = spaceOf(world)
  if (alarm === undefined || !hasRoom(world, alarm, 2 * PAGE)) return world
  return { ...world, controlPlane: { ...planeOf(world), space } }
}

/**
 * Measuring the store is slow, so the quota is checked only every so many revisions, and never with the default quota.
 */
const OFTEN = 16

export function watchingQuota(world: World, member: string): World {
  const { logged } = planeOf(world)
  if (quotaOf(world, member) === USUAL_QUOTA || logged % OFTEN > 0 || alarmIn(world) !== undefined) return world
  return hasRoom(world, member, 0) ? world : alarmed(world, member)
}
