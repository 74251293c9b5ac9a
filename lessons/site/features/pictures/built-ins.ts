/** Gives a picture the built-in objects, such as the default roles, which are otherwise created when a request first reads them. */
import type { ResourceName } from '#engine/api/object.ts'
import { BOOTSTRAP_RESOURCES, canBootstrap, ensureBootstrapped } from '#engine/apiserver/bootstrap/on-demand.ts'
import { simulationContextOf, type World } from '#engine/cluster/world.ts'
import type { Store } from '#engine/etcd/store.ts'

export function storeWithBuiltIns(world: World, resources: readonly ResourceName[] = BOOTSTRAP_RESOURCES): Store {
  if (!canBootstrap(world.server)) return world.server.store
  const context = simulationContextOf(world)
  return resources.reduce((server, resource) => ensureBootstrapped(server, resource, context), world.server).store
}
