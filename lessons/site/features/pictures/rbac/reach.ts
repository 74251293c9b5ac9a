/** Determines how far one role reaches: the users that are bound to it, their verbs, and where these apply. */

import { groupsOf } from '#engine/apiserver/implicit-groups.ts'
import {
  type BindingObject,
  bindsUser,
  CLUSTER_ROLE_BINDINGS,
  CLUSTER_ROLES,
  isGranted,
  ROLE_BINDINGS,
  ROLES,
  type RoleObject,
} from '#engine/apiserver/rbac.ts'
import type { User } from '#engine/apiserver/request.ts'
import { listObjects, type Store } from '#engine/etcd/store.ts'
import { itemsOf } from '../option-values.ts'
import type { PictureOptions } from '../picture.ts'

export interface BoundUser {
  readonly name: string
  readonly binding: { readonly kind: string; readonly name: string; readonly namespace: string } | undefined
  /** What the user may do with Pods in the role's namespace. Empty if there are areas. */
  readonly verbs: readonly { readonly verb: string; readonly isAllowed: boolean }[]
}

/** The Pods of a namespace, or the Nodes, which are in none. */
export interface Area {
  readonly namespace: string
  readonly kind: 'Pod' | 'Node'
  /** The first few, as examples. */
  readonly objects: readonly string[]
  /** Whether the first user may list them. */
  readonly isAllowed: boolean
}

export interface Reach {
  readonly kind: string
  readonly name: string
  readonly rules: readonly { readonly resources: readonly string[]; readonly verbs: readonly string[] }[]
  readonly users: readonly BoundUser[]
  readonly areas: readonly Area[]
}

const VERBS = ['get', 'list', 'watch', 'delete', 'create']
const MAX_OBJECTS = 4

const userNamed = (name: string): User => ({ name, groups: groupsOf({ name, groups: [] }) })

const may = (store: Store, user: string, verb: string, resource: string, namespace: string): boolean =>
  isGranted(store, { user: userNamed(user), verb, group: '', resource, subresource: '', namespace, name: '' })

function areaOf(store: Store, user: string, namespace: string): Area {
  const resource = namespace ? 'pods' : 'nodes'
  return {
    namespace,
    kind: namespace ? 'Pod' : 'Node',
    objects: listObjects(store, resource, namespace || undefined)
      .slice(0, MAX_OBJECTS)
      .map(({ metadata }) => metadata.name),
    isAllowed: may(store, user, 'list', resource, namespace),
  }
}

function bindingOf(store: Store, role: RoleObject, user: string): BoundUser['binding'] {
  const found = [CLUSTER_ROLE_BINDINGS, ROLE_BINDINGS]
    .flatMap((resource) => listObjects(store, resource) as readonly BindingObject[])
    .filter(({ roleRef }) => roleRef.kind === role.kind && roleRef.name === role.metadata.name)
    .filter(({ metadata }) => !role.metadata.namespace || metadata.namespace === role.metadata.namespace)
    .find((binding) => bindsUser(binding, userNamed(user)))
  return found && { kind: found.kind, name: found.metadata.name, namespace: found.metadata.namespace ?? '' }
}

/** `subject` lists users, and `namespace` lists the namespaces to draw as areas. Undefined without such a role. */
export function reachOf(store: Store, options: PictureOptions): Reach | undefined {
  const role = [ROLES, CLUSTER_ROLES]
    .flatMap((resource) => listObjects(store, resource) as readonly RoleObject[])
    .find(({ metadata }) => metadata.name === options.role)
  const users = itemsOf(options.subject)
  if (!role || users.length === 0) return undefined
  const areas = options.namespace ? [...itemsOf(options.namespace), ''] : []
  return {
    kind: role.kind,
    name: role.metadata.name,
    rules: (role.rules ?? []).map(({ resources = [], verbs = [] }) => ({ resources, verbs })),
    users: users.map((name) => ({
      name,
      binding: bindingOf(store, role, name),
      verbs: (areas.length > 0 ? [] : VERBS).map((verb) => ({
        verb,
        isAllowed: may(store, name, verb, 'pods', role.metadata.namespace ?? 'default'),
      })),
    })),
    areas: areas.map((namespace) => areaOf(store, users[0]!, namespace)),
  }
}
