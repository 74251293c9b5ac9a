/** Determines which subjects may use which verbs on a resource, and the bindings and rules that grant it. */

import type { KubeObject } from '#engine/api/object.ts'
import { BOOTSTRAPPING_LABEL } from '#engine/api/well-known-names.ts'
import { groupsOf } from '#engine/apiserver/implicit-groups.ts'
import {
  type Attributes,
  type BindingObject,
  CLUSTER_ROLE_BINDINGS,
  grantsFor,
  MASTERS,
  type PolicyRule,
  ROLE_BINDINGS,
  ROLES,
  type RoleObject,
  roleOf,
  ruleAllows,
  type Subject,
} from '#engine/apiserver/rbac.ts'
import type { User } from '#engine/apiserver/request.ts'
import { kindsIn } from '#engine/apiserver/resources.ts'
import { listObjects, type Store } from '#engine/etcd/store.ts'
import { storeWithBuiltIns } from '../built-ins.ts'
import { itemsOf } from '../option-values.ts'
import type { PictureData, PictureInFigure } from '../picture.ts'
import { type Reach, reachOf } from './reach.ts'

export interface Grant {
  readonly bindingKind: string
  readonly binding: string
  /** Empty for a ClusterRoleBinding. */
  readonly namespace: string
  readonly roleKind: string
  readonly role: string
  readonly rule: PolicyRule
  /** The group through which the binding applies, if it does not name the subject itself. */
  readonly group: string | undefined
}

export interface Permissions {
  readonly kind: string
  /** `NAMESPACE/NAME` for a ServiceAccount. */
  readonly name: string
  /** The grants for each verb. Those without `resourceNames` come first. */
  readonly grants: readonly (readonly Grant[])[]
}

export interface WhoCan {
  readonly verb: string
  readonly verbs: readonly string[]
  readonly resource: string
  readonly resources: readonly string[]
  /** The resource as a rule names it, such as `deployments` for `deploy`. */
  readonly ruleResource: string
  /** Empty for a cluster-scoped resource. */
  readonly namespace: string
  readonly namespaces: readonly string[]
  readonly subjects: readonly Permissions[]
  /** The number of hidden system subjects that are allowed the verb. */
  readonly hidden: number
  /** Bindings that grant nothing, because their role does not exist. */
  readonly dangling: readonly { readonly binding: string; readonly role: string }[]
  /** With the option `role`, this is drawn instead of the grid. */
  readonly reach: Reach | undefined
}

const VERBS = ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete']
const RESOURCES = [
  'pods',
  'pods/log',
  'pods/exec',
  'deployments',
  'services',
  'configmaps',
  'secrets',
  'nodes',
  'namespaces',
  'roles',
  'rolebindings',
]

/** Accepts what kubectl accepts: `deploy`, `deployments.apps`, `pods/log`. */
function resolveResource(store: Store, text: string) {
  const [qualified = '', subresource = ''] = text.toLowerCase().split('/')
  const [name = '', ...groupParts] = qualified.split('.')
  const group = groupParts.join('.')
  const kind = kindsIn(store).find(
    (one) => [one.plural, one.singular, ...(one.shortNames ?? [])].includes(name) && (!group || one.group === group),
  )
  return {
    group: kind?.group ?? group,
    resource: kind?.plural ?? name,
    subresource,
    namespaced: kind?.namespaced ?? true,
  }
}

function userOf({ kind, name, namespace }: Subject): User {
  if (kind === 'Group')
    return { name: '', groups: name === 'system:unauthenticated' ? [name] : groupsOf({ name: '', groups: [name] }) }
  const userName = kind === 'ServiceAccount' ? `system:serviceaccount:${namespace}:${name}` : name
  return { name: userName, groups: groupsOf({ name: userName, groups: [] }) }
}

const nameOf = ({ kind, name, namespace }: Subject): string =>
  kind === 'ServiceAccount' ? `${namespace}/${name}` : name

const subjectsOf = ({ subjects = [], metadata }: BindingObject): readonly Subject[] =>
  subjects.map((subject) => ({ ...subject, namespace: subject.namespace || metadata.namespace || '' }))

const isSame = (a: Subject, b: Subject): boolean => a.kind === b.kind && nameOf(a) === nameOf(b)

const isBuiltIn = ({ metadata }: KubeObject): boolean =>
  /^(system|kubeadm):/.test(metadata.name) ||
  metadata.labels?.[BOOTSTRAPPING_LABEL] !== undefined ||
  (metadata.namespace?.startsWith('kube-') ?? false)

const isSystemAccount = ({ kind, namespace = '' }: Subject): boolean =>
  kind === 'ServiceAccount' && namespace.startsWith('kube-')

type Request = Omit<Attributes, 'user' | 'verb' | 'name'>

function permissionsOf(store: Store, subject: Subject, request: Request, verbs: readonly string[]): Permissions {
  const user = userOf(subject)
  const all = grantsFor(store, user, request.namespace).flatMap(({ binding, rules }) => {
    const named = subjectsOf(binding)
    const group = named.some((one) => isSame(one, subject))
      ? undefined
      : named.find(({ kind, name }) => kind === 'Group' && user.groups.includes(name))?.name
    const { metadata, roleRef } = binding
    const { name, namespace = '' } = metadata
    const bindingKind = namespace ? 'RoleBinding' : 'ClusterRoleBinding'
    return rules.map((rule) => ({
      bindingKind,
      binding: name,
      namespace,
      roleKind: roleRef.kind,
      role: roleRef.name,
      rule,
      group,
    }))
  })
  const limited = ({ rule }: Grant): number => Number(Boolean(rule.resourceNames?.length))
  const grants = verbs.map((verb) =>
    all
      .filter(({ rule }) => ruleAllows(rule, { ...request, user, verb, name: rule.resourceNames?.[0] ?? '' }))
      .sort((a, b) => limited(a) - limited(b)),
  )
  return { kind: subject.kind, name: nameOf(subject), grants }
}

const distinct = (subjects: readonly Subject[]): readonly Subject[] => [
  ...new Map(subjects.map((subject) => [`${subject.kind} ${nameOf(subject)}`, subject])).values(),
]

/** `subject` names the users who are listed even without a binding. */
export const pictureData: PictureData<WhoCan> = (world, _history, options) => {
  const store = storeWithBuiltIns(world, [ROLES, 'serviceaccounts'])
  const bindings = [ROLE_BINDINGS, CLUSTER_ROLE_BINDINGS].flatMap(
    (kind) => listObjects(store, kind) as readonly BindingObject[],
  )
  const userBindings = bindings.filter((binding) => !isBuiltIn(binding))
  const { verb = 'get', resource = 'pods' } = options
  const { namespaced, ...target } = resolveResource(store, resource)
  const chosen =
    options.namespace ?? userBindings.find(({ metadata }) => metadata.namespace)?.metadata.namespace ?? 'default'
  const request = { ...target, namespace: namespaced ? chosen : '' }
  const verbs = [...new Set([...VERBS, verb])]
  const accounts = listObjects(store, 'serviceaccounts', chosen).map(({ metadata }) => ({
    kind: 'ServiceAccount',
    name: metadata.name,
    namespace: chosen,
  }))
  const shown = distinct([
    ...itemsOf(options.subject).map((name) => ({ kind: 'User', name })),
    ...userBindings.flatMap(subjectsOf).filter((subject) => !isSystemAccount(subject)),
    ...accounts,
    { kind: 'Group', name: MASTERS },
  ])
  const others = distinct(bindings.flatMap(subjectsOf))
    .filter((subject) => !shown.some((one) => isSame(one, subject)))
    .map((subject) => permissionsOf(store, subject, request, verbs))
    .filter(({ grants }) => grants[verbs.indexOf(verb)]!.length > 0)
  const inRoles = (listObjects(store, ROLES) as readonly RoleObject[])
    .filter((role) => !isBuiltIn(role))
    .flatMap(({ rules }) => rules ?? [])
    .flatMap(({ resources = [] }) => resources.filter((name) => !name.includes('*')))
  return {
    data: {
      verb,
      verbs,
      resource,
      resources: [...new Set([...RESOURCES, ...inRoles, resource])],
      ruleResource: [target.resource, target.subresource].filter(Boolean).join('/'),
      namespace: request.namespace,
      namespaces: [...new Set([...listObjects(store, 'namespaces').map(({ metadata }) => metadata.name), chosen])],
      subjects: [
        ...shown.map((subject) => permissionsOf(store, subject, request, verbs)),
        ...(options.system ? others : []),
      ],
      hidden: options.system ? 0 : others.length,
      dangling: userBindings
        .filter((binding) => !roleOf(store, binding))
        .map(({ metadata, roleRef }) => ({ binding: metadata.name, role: `${roleRef.kind} ${roleRef.name}` })),
      reach: options.role ? reachOf(store, options) : undefined,
    },
  }
}

/** The measures are about the first subject, except `others`, which has the verbs of the further users of a role. */
export const inFigure: PictureInFigure<WhoCan> = {
  measures({ subjects, verbs, verb, reach }) {
    const allowed = verbs.filter((_verb, index) => subjects[0]!.grants[index]!.length > 0)
    const others = (reach?.users.slice(1) ?? []).flatMap((user) => user.verbs).filter(({ isAllowed }) => isAllowed)
    const areas = (reach?.areas ?? []).filter(({ isAllowed }) => isAllowed)
    return {
      verbs: allowed.join(' '),
      allowed: Number(allowed.includes(verb)),
      others: others.map((one) => one.verb).join(' '),
      areas: areas.map(({ namespace, kind }) => namespace || kind).join(' '),
    }
  },
}
