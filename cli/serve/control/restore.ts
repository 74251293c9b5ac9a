/**
 * Replaces a served world with a snapshot, as `etcdutl snapshot restore --bump-revision --mark-compacted` does for
 * etcd.
 */
import { withHostKeys } from '../../../engine/cluster/host-keys.ts'
import { storeOf, type World } from '../../../engine/cluster/world.ts'
import { withoutChangeLog } from '../../../engine/etcd/store.ts'
import { firstSorted } from '../../../engine/std/sorted.ts'

/** The controllers and images that a user of the library has defined. A snapshot has their names, but not their code. */
function userCodeOf({ userControllers, machines }: World): readonly string[] {
  const rules = firstSorted(machines)?.[1].imageSettings?.rules ?? []
  return [
    ...(userControllers?.names ?? []).map((name) => `the controller "${name}"`),
    ...rules.filter(({ defined }) => defined).map(({ match }) => `the image "${match}"`),
  ]
}

/** Why the snapshot cannot replace the current world, if it cannot. */
export function restoreConflict(current: World, snapshot: World): string | undefined {
  const has = userCodeOf(current)
  const needs = userCodeOf(snapshot)
  const missing = needs.find((code) => !has.includes(code))
  if (missing) return `the snapshot runs ${missing}, whose code this server does not have`
  const extra = has.find((code) => !needs.includes(code))
  return extra && `this server runs ${extra}, which the snapshot does not have`
}

/**
 * The revision continues above every one that a client has seen, and the history is empty, so a watch from any earlier
 * revision expires and its client lists again. What belongs to the process is taken from the current world.
 */
export function restored(current: World, snapshot: World): World {
  const { isOnline: _isOnline, server, controlPlane, ...rest } = snapshot
  const { userControllers, definedImages, isOnline, hostKeys } = current
  const revision = Math.max(storeOf(current).revision, server.store.revision) + 1
  const skipped = revision - server.store.revision
  const world: World = {
    ...rest,
    server: { ...server, store: { ...withoutChangeLog(server.store), revision } },
    ...(controlPlane && { controlPlane: { ...controlPlane, loggedRevision: controlPlane.loggedRevision + skipped } }),
    ...(userControllers && { userControllers }),
    ...(definedImages && { definedImages }),
    ...(isOnline && { isOnline }),
  }
  return hostKeys ? withHostKeys(world, hostKeys()) : world
}
