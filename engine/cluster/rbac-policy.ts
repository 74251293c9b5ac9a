/** Reads the RBAC objects of a simulated cluster, for Checks and for the graders of exercises. */
import { ensureBootstrapped } from '../apiserver/bootstrap/on-demand.ts'
import { CLUSTER_ROLES } from '../apiserver/rbac.ts'
import type { Store } from '../etcd/store.ts'
import { memoize } from '../std/cache.ts'
import { simulationContextOf, type World } from './world.ts'

/** The built-in roles and bindings are created on first access, which may not have happened yet. */
export const policyOf = memoize(
  (world: World): Store => ensureBootstrapped(world.server, CLUSTER_ROLES, simulationContextOf(world)).store,
  1,
)
