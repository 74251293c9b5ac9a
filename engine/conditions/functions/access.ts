/**
 * Implements `can(subject, verb, resource, options)`, the CEL function with which a test asks about RBAC. It parses the
 * arguments into an `AccessQuery`, and asks the authorizer of the simulated API server.
 *
 * A user or a group must occur in a binding. `group:system:authenticated` stands for any other user. In a claim that
 * something is allowed, the namespace `*` means all namespaces at once, and rules with `resourceNames` apply only with
 * the option `name`.
 */
import { allServed, resourceNameOf } from '../../api/schema-table.ts'
import { isAllowed } from '../../apiserver/authorizer.ts'
import { groupsOf, SERVICE_ACCOUNT } from '../../apiserver/implicit-groups.ts'
import {
  type Attributes,
  type BindingObject,
  CLUSTER_ROLE_BINDINGS,
  CLUSTER_ROLES,
  grantsFor,
  ROLE_BINDINGS,
  ROLES,
  type Subject,
} from '../../apiserver/rbac.ts'
import type { User } from '../../apiserver/request.ts'
import { CRD_RESOURCE, resourceIn } from '../../apiserver/resources.ts'
import { policyOf } from '../../cluster/rbac-policy.ts'
import type { World } from '../../cluster/world.ts'
import { listObjects, type Store } from '../../etcd/store.ts'
import { isMap, type Value } from '../../lang/cel/values.ts'
import { closestName } from '../../std/did-you-mean.ts'
import type { AccessMistake } from '../problems/invalid-call.ts'

export type AccessTarget = Pick<Attributes, 'group' | 'resource' | 'subresource' | 'path'>

export interface AccessQuery extends AccessTarget {
  readonly subject: Subject
  readonly verb: string
  /** By default that of the subject, or else `default`. `*` means all namespaces. For a ban, see `grantedVariantsOf`. */
  readonly namespace?: string
  readonly name?: string
}

export const isAccessMistake = (value: object): value is AccessMistake => 'type' in value

/** `serviceaccount:shop/web`, `user:alice`, `group:admins`, or the user name of a ServiceAccount. */
export function parseAccessSubject(text: string): Subject | AccessMistake {
  const [, namespace, account] =
    SERVICE_ACCOUNT.exec(text.replace(/^user:/, '')) ?? /^serviceaccount:([^:/]+)\/([^:/]+)$/i.exec(text) ?? []
  if (namespace && account) return { kind: 'ServiceAccount', namespace, name: account }
  const [, kind, name] = /^(user|group):(.+)$/.exec(text) ?? []
  if (name) return { kind: kind === 'user' ? 'User' : 'Group', name }
  return { type: 'invalid-subject', subject: text }
}

const REQUEST_VERBS = ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection']
const RESOURCE_VERBS = [
  ...REQUEST_VERBS,
  ...['bind', 'escalate', 'impersonate', 'use', 'approve', 'sign', 'attest', 'proxy', '*'],
]
/**
 * Verbs that only one feature asks about: constrained impersonation, the claim status of DRA drivers, the audiences of tokens that a
 * kubelet requests, and deleting an object that cannot be read. A mistake does not list them among the choices.
 */
const SPECIAL_VERBS = [
  ...['user-info', 'serviceaccount', 'associated-node', 'arbitrary-node'].flatMap((mode) => [
    `impersonate:${mode}`,
    ...REQUEST_VERBS.map((verb) => `impersonate-on:${mode}:${verb}`),
  ]),
  ...['associated-node:update', 'associated-node:patch', 'arbitrary-node:update', 'arbitrary-node:patch'],
  ...['request-serviceaccounts-token-audience', 'unsafe-delete-ignore-read-errors'],
]
const PATH_VERBS = ['get', 'post', 'put', 'patch', 'delete', 'head', 'options', '*']

/** Authorization asks about these, although discovery does not list them. */
const AUTHORIZATION_ONLY_RESOURCES = [
  '*',
  'users',
  'groups',
  'users.authentication.k8s.io',
  'groups.authentication.k8s.io',
  'nodes.authentication.k8s.io',
  'serviceaccounts.authentication.k8s.io',
  'uids.authentication.k8s.io',
  'userextras.authentication.k8s.io',
  'signers.certificates.k8s.io',
]
/** The same for subresources. By those of `nodes`, the kubelet authorizes requests to its own API. */
const AUTHORIZATION_ONLY_SUBRESOURCES: ReadonlyMap<string, readonly string[]> = new Map([
  ['nodes', ['metrics', 'stats', 'log', 'checkpoint', 'configz', 'healthz', 'pods']],
  ['resourceclaims', ['binding', 'driver']],
])

export const isBuiltInGroup = (name: string): boolean => name === '*' || allServed().some(({ group }) => group === name)

/** `deploy` and `Deployment` are names that kubectl accepts and RBAC does not. */
function unknownResource(name: string, plural: string): AccessMistake {
  const intendedKind = allServed().find((kind) =>
    [kind.plural, kind.singular, ...(kind.shortNames ?? [])].includes(plural.toLowerCase()),
  )
  const plurals = allServed().map((kind) => kind.plural)
  const suggestion = intendedKind ? resourceNameOf(intendedKind) : closestName(plural, plurals)
  return { type: 'unknown-resource', resource: name, suggestion }
}

/** `secrets`, `deployments`, `deployments.apps/scale` or `/healthz`. */
export function parseAccessTarget(text: string): AccessTarget | AccessMistake {
  if (text.startsWith('/')) return { group: '', resource: '', subresource: '', path: text }
  // In `deployments.apps/scale`, the groups are `deployments.apps`, `deployments`, `apps` and `scale`.
  const [, name = '', resource = '', group, subresource = ''] = /^(([^./]*)(?:\.([^/]*))?)(?:\/(.*))?$/s.exec(text)!
  const isCustomOrWildcard = group !== undefined && (resource === '*' || !isBuiltInGroup(group))
  if (AUTHORIZATION_ONLY_RESOURCES.includes(name) || isCustomOrWildcard)
    return { group: group ?? (name === '*' ? '*' : ''), resource, subresource }
  const served = allServed().find((kind) => kind.plural === resource && kind.group === (group ?? kind.group))
  if (!served) return unknownResource(name, resource)
  const known = [
    ...(served.subresources ?? []).map((known) => known.name),
    ...(AUTHORIZATION_ONLY_SUBRESOURCES.get(resource) ?? []),
  ]
  // Discovery does not list `finalizers`, but a role can grant it on any resource.
  if (['', 'finalizers', ...known].includes(subresource)) return { group: served.group, resource, subresource }
  return { type: 'unknown-subresource', resource, subresource, suggestion: closestName(subresource, known) }
}

const ACCESS_OPTIONS = ['namespace', 'name']

function parseAccessOptions(value: Value | undefined): Pick<AccessQuery, 'namespace' | 'name'> | AccessMistake {
  const entries = value !== undefined && isMap(value) ? [...value.entries()] : []
  const wrong = entries.find(([key, text]) => !ACCESS_OPTIONS.includes(String(key)) || typeof text !== 'string')
  if (!wrong) return Object.fromEntries(entries)
  return { type: 'invalid-option', option: String(wrong[0]) }
}

/** Reads the arguments of `can`. It finds every mistake that does not depend on the cluster. */
export function accessOf([subjectText, verb, targetText, optionsMap]: readonly (Value | undefined)[]):
  | AccessQuery
  | AccessMistake {
  const subject = parseAccessSubject(String(subjectText))
  if (isAccessMistake(subject)) return subject
  const target = parseAccessTarget(String(targetText))
  if (isAccessMistake(target)) return target
  const options = parseAccessOptions(optionsMap)
  if (isAccessMistake(options)) return options
  return verbMistake(String(verb), target) ?? { subject, verb: String(verb), ...target, ...options }
}

export function verbMistake(verb: string, { path }: AccessTarget): AccessMistake | undefined {
  const validVerbs = path === undefined ? RESOURCE_VERBS : PATH_VERBS
  if (validVerbs.includes(verb) || (path === undefined && SPECIAL_VERBS.includes(verb))) return undefined
  return { type: 'unknown-verb', verb, validVerbs, suggestion: closestName(verb, validVerbs) }
}

export function userOf({ kind, namespace, name }: Subject): User {
  if (kind === 'Group')
    return {
      name: '',
      groups: name === 'system:unauthenticated' ? [name] : groupsOf({ name: '', groups: impliedGroups(name) }),
    }
  const user = kind === 'User' ? name : `system:serviceaccount:${namespace}:${name}`
  return { name: user, groups: groupsOf({ name: user, groups: [] }) }
}

const impliedGroups = (group: string): readonly string[] =>
  group.startsWith('system:serviceaccounts:') ? ['system:serviceaccounts', group] : [group]

export const qualifiedResource = ({ group, resource }: AccessTarget): string =>
  group && group !== '*' ? `${resource}.${group}` : resource

export function isClusterScoped(store: Store, target: AccessTarget): boolean {
  const resource = qualifiedResource(target)
  const isAuthorizationOnly =
    !['*', 'serviceaccounts'].includes(target.resource) && AUTHORIZATION_ONLY_RESOURCES.includes(resource)
  return target.path !== undefined || isAuthorizationOnly || resourceIn(store, resource)?.namespaced === false
}

/** A request about one Namespace counts as a request in it. A ClusterRole can be bound in a single namespace. */
export function attributesOf(store: Store, access: AccessQuery): Attributes {
  const { subject, name = '', namespace = subject.namespace ?? 'default', ...request } = access
  const bindsInNamespace = request.verb === 'bind' && access.namespace !== undefined
  const scope = (isClusterScoped(store, request) && !bindsInNamespace) || namespace === '*' ? '' : namespace
  return {
    ...request,
    user: userOf(subject),
    name,
    namespace: qualifiedResource(request) === 'namespaces' ? name : scope,
  }
}

export const AUTHORIZATION_INPUTS: readonly string[] = [
  ROLES,
  ROLE_BINDINGS,
  CLUSTER_ROLES,
  CLUSTER_ROLE_BINDINGS,
  CRD_RESOURCE,
]

export const bindingsIn = (store: Store): readonly BindingObject[] =>
  [ROLE_BINDINGS, CLUSTER_ROLE_BINDINGS].flatMap((resource) => listObjects(store, resource) as readonly BindingObject[])

export function isAuthorized(world: World, access: AccessQuery): boolean {
  const store = policyOf(world)
  const attributes = attributesOf(store, access)
  // The authorizer may answer from its cache, and would then not notice a binding or a role that was not read.
  if (store.coverage) grantsFor(store, attributes.user, attributes.namespace)
  return isAllowed(store, attributes)
}
