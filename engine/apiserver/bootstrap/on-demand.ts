/**
 * Bootstrap objects are those that a real control plane creates at startup, such as the default RBAC roles. kubefold creates them on first
 * access, and this file decides which of them a request needs. With optimisations off, the first request creates them all.
 * `tests/world/optimizations.long.test.ts` compares both modes.
 */

import type { ResourceName } from '../../api/object.ts'
import { getObject } from '../../etcd/store.ts'
import { optimizationsEnabled } from '../../std/cache.ts'
import { CLUSTER_ROLES, MASTERS } from '../rbac.ts'
import type { Request, User } from '../request.ts'
import { storedName } from '../resources.ts'
import type { ApiServer, ServerContext } from '../server.ts'
import { withBootstrapObjects } from './materialize.ts'

/** Resources that have bootstrap objects. */
export const BOOTSTRAP_RESOURCES: readonly ResourceName[] = [
  'apiservices.apiregistration.k8s.io',
  'clusterrolebindings.rbac.authorization.k8s.io',
  CLUSTER_ROLES,
  'configmaps',
  'events',
  'flowschemas.flowcontrol.apiserver.k8s.io',
  'leases.coordination.k8s.io',
  'prioritylevelconfigurations.flowcontrol.apiserver.k8s.io',
  'rolebindings.rbac.authorization.k8s.io',
  'roles.rbac.authorization.k8s.io',
  'serviceaccounts',
  'servicecidrs.networking.k8s.io',
]

/** Creates a resource's bootstrap objects if they do not exist yet. */
export const ensureBootstrapped = (server: ApiServer, resource: ResourceName, env: ServerContext): ApiServer =>
  !server.bootstrap || server.bootstrap.materialized.includes(resource) || !BOOTSTRAP_RESOURCES.includes(resource)
    ? server
    : withBootstrapObjects(server, resource, env)

/** Authorization needs the default RBAC policy, except for system:masters. */
export const ensureRbacBootstrapped = (server: ApiServer, user: User, env: ServerContext): ApiServer =>
  user.groups.includes(MASTERS) ? server : ensureBootstrapped(server, CLUSTER_ROLES, env)

const isAuthorizationResource = (resource: ResourceName): boolean => resource.endsWith('.authorization.k8s.io')

/** The namespaces that bootstrap objects are created in. */
const BOOTSTRAP_NAMESPACES = ['kube-system', 'kube-public']

/** False until the API server has created its namespaces, as on machines without a control plane. */
export const canBootstrap = ({ store }: ApiServer): boolean =>
  BOOTSTRAP_NAMESPACES.every((name) => getObject(store, 'namespaces', name))

/** With optimizations turned off, all bootstrap objects are created as soon as their namespaces exist. */
const ensureAllBootstrapped = (server: ApiServer, env: ServerContext): ApiServer =>
  canBootstrap(server)
    ? BOOTSTRAP_RESOURCES.reduce((current, resource) => ensureBootstrapped(current, resource, env), server)
    : server

/** Creates the bootstrap objects that a request may read. Built-in components do not depend on them. */
export function ensureBootstrappedFor(
  initial: ApiServer,
  { resource, user, trusted }: Request,
  env: ServerContext,
): ApiServer {
  const server = optimizationsEnabled() ? initial : ensureAllBootstrapped(initial, env)
  if (trusted) return server
  const bootstrapped = ensureBootstrapped(
    server,
    isAuthorizationResource(resource) ? CLUSTER_ROLES : storedName(resource),
    env,
  )
  return ensureRbacBootstrapped(bootstrapped, user, env)
}
