/**
 * Some reads, such as an autoscaler's request for metrics, discard the server that answered them. Each would create the default RBAC
 * policy again, so it is kept here.
 */

import { collectionOf } from '../../etcd/store.ts'
import { boundedWeakCache, getOrCompute, optimizationsEnabled } from '../../std/cache.ts'
import { setSorted } from '../../std/sorted.ts'
import { MASTERS } from '../rbac.ts'
import type { User } from '../request.ts'
import type { ApiServer, Bootstrap, ServerContext } from '../server.ts'
import { RBAC_RESOURCES } from './materialize.ts'
import { ensureRbacBootstrapped } from './on-demand.ts'

const serversWithPolicy = boundedWeakCache<Bootstrap, ApiServer>(4)

/** A server that authorizes the reads of `user` as `server` does. It must not be stored. */
export function serverForReading(server: ApiServer, user: User, env: ServerContext): ApiServer {
  const { bootstrap, store } = server
  if (!bootstrap || !optimizationsEnabled() || user.groups.includes(MASTERS)) return server
  if (RBAC_RESOURCES.some((resource) => collectionOf(store, resource).objects.size > 0)) return server
  const withPolicy = getOrCompute(serversWithPolicy, bootstrap, () => ensureRbacBootstrapped(server, user, env))
  const collections = RBAC_RESOURCES.reduce(
    (all, resource) => setSorted(all, resource, collectionOf(withPolicy.store, resource)),
    store.collections,
  )
  return { ...server, bootstrap: withPolicy.bootstrap, store: { ...store, collections } }
}
