/**
 * An etcd that is started with a directory restored from a snapshot has what was stored then. Whatever came later has never been: controllers
 * and kubelets find it gone, and act on it.
 *
 * Upstream: go.etcd.io/etcd, etcdutl/snapshot
 * Left out: revisions go on instead of going back; one member with such a directory is enough; the way back to the old directory.
 */
import { EMPTY_LOG } from '../../etcd/change-log.ts'
import type { Machine } from '../../node/slice.ts'
import { getSorted } from '../../std/sorted.ts'
import { storeOf, type World } from '../world.ts'
import { planeOf } from './reach.ts'

/** The directory of the machine that the manifest gives to etcd. */
function dataDirectory({ manifests = [] }: Machine): string | undefined {
  const pod = manifests.find(({ spec }) => spec.containers.some(({ name }) => name === 'etcd'))
  return pod?.spec.volumes?.find(({ name }) => name === 'etcd-data')?.hostPath?.path
}

export function withRestored(world: World, machine: Machine): World {
  const directory = dataDirectory(machine)
  const text = getSorted(machine.files, `${directory}/member/snap/db`)?.text
  if (text === undefined) return world
  const { snapshots, restored } = planeOf(world)
  const { hash } = JSON.parse(text) as { readonly hash: number }
  const snapshot = snapshots && getSorted(snapshots, String(hash))
  const mark = `${directory} ${hash}`
  if (!snapshot || restored === mark) return world
  const store = { ...snapshot.store, revision: storeOf(world).revision + 1, history: EMPTY_LOG }
  const { keys: _, space: __, ...plane } = planeOf(world)
  const controlPlane = { ...plane, ...(snapshot.keys && { keys: snapshot.keys }), restored: mark }
  return { ...world, server: { ...world.server, store }, controlPlane }
}
