/** Decides which bootstrap objects a request needs, so that they are created on first access. */

import type { ResourceName } from '../../api/object.ts'
import { CLUSTER_ROLES, MASTERS } from '../rbac.ts'
import type { Request, User } from '../request.ts'
import { storedName } from '../resources.ts'
import type { ApiServer, AtServer } from '../server.ts'
import { withFirstObjects } from './written.ts'

/** Resources that have bootstrap objects. */
export const KINDS: readonly ResourceName[] = [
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
export const looking = (server: ApiServer, resource: ResourceName, at: AtServer): ApiServer =>
  !server.bootstrap || server.bootstrap.written.includes(resource) || !KINDS.includes(resource)
    ? server
    : withFirstObjects(server, resource, at)

/** Authorization needs the default RBAC policy, except for system:masters. */
export const lookingAtPolicy = (server: ApiServer, user: User, at: AtServer): ApiServer =>
  user.groups.includes(MASTERS) ? server : looking(server, CLUSTER_ROLES, at)

const isAboutPolicy = (resource: ResourceName): boolean => resource.endsWith('.authorization.k8s.io')

export function lookedAt(server: ApiServer, { resource, user }: Request, at: AtServer): ApiServer {
  const known = looking(server, isAboutPolicy(resource) ? CLUSTER_ROLES : storedName(resource), at)
  return lookingAtPolicy(known, user, at)
}
