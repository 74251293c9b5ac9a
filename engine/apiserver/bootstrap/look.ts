/** Who looks at what the control plane made at its start, and so makes it be there. See written.ts. */

import type { ResourceName } from '../../api/object.ts'
import { CLUSTER_ROLES, MASTERS } from '../rbac.ts'
import type { Request, User } from '../request.ts'
import { storedName } from '../resources.ts'
import type { ApiServer, AtServer } from '../server.ts'
import { withFirstObjects } from './written.ts'

/** Of these some are there from the start. */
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

/** The server as somebody finds it who asks for a kind. */
export const looking = (server: ApiServer, resource: ResourceName, at: AtServer): ApiServer =>
  !server.bootstrap || server.bootstrap.written.includes(resource) || !KINDS.includes(resource)
    ? server
    : withFirstObjects(server, resource, at)

/** What this user may do follows from roles, unless everything is allowed. */
export const lookingAtPolicy = (server: ApiServer, user: User, at: AtServer): ApiServer =>
  user.groups.includes(MASTERS) ? server : looking(server, CLUSTER_ROLES, at)

const isAboutPolicy = (resource: ResourceName): boolean => resource.endsWith('.authorization.k8s.io')

/** The server as the request finds it. */
export function lookedAt(server: ApiServer, { resource, user }: Request, at: AtServer): ApiServer {
  const known = looking(server, isAboutPolicy(resource) ? CLUSTER_ROLES : storedName(resource), at)
  return lookingAtPolicy(known, user, at)
}
