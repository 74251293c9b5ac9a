/** Decides which bootstrap objects a request needs, so that they are created on first access. */

import type { ResourceName } from '../../api/object.ts'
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
export const ensureBootstrapped = (server: ApiServer, resource: ResourceName, at: ServerContext): ApiServer =>
  !server.bootstrap || server.bootstrap.written.includes(resource) || !BOOTSTRAP_RESOURCES.includes(resource)
    ? server
    : withBootstrapObjects(server, resource, at)

/** Authorization needs the default RBAC policy, except for system:masters. */
export const ensureRbacBootstrapped = (server: ApiServer, user: User, at: ServerContext): ApiServer =>
  user.groups.includes(MASTERS) ? server : ensureBootstrapped(server, CLUSTER_ROLES, at)

const isAuthorizationResource = (resource: ResourceName): boolean => resource.endsWith('.authorization.k8s.io')

export function ensureBootstrappedFor(server: ApiServer, { resource, user }: Request, at: ServerContext): ApiServer {
  const bootstrapped = ensureBootstrapped(
    server,
    isAuthorizationResource(resource) ? CLUSTER_ROLES : storedName(resource),
    at,
  )
  return ensureRbacBootstrapped(bootstrapped, user, at)
}
