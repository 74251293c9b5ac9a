/**
 * RBAC privilege escalation prevention. To write a role or binding, a user must hold every permission it grants, or
 * have the `escalate` or `bind` verb.
 *
 * Upstream: pkg/registry/rbac/{escalation_check.go,validation/rule.go},
 * component-helpers/auth/rbac/validation/policy_comparator.go
 */
import { equalJson } from '../api/equal.ts'
import type { KubeObject } from '../api/object.ts'
import { isStatus, type Status } from '../api/status.ts'
import { getObject, type Store } from '../etcd/store.ts'
import { goQuote } from '../std/go-text.ts'
import { type Exchange, objectOf, type Stage } from './exchange.ts'
import { isAllowed } from './permission.ts'
import {
  type BindingObject,
  CLUSTER_ROLE_BINDINGS,
  CLUSTER_ROLES,
  covers,
  grantsFor,
  MASTERS,
  type PolicyRule,
  ROLE_BINDINGS,
  ROLES,
  type RoleObject,
} from './rbac.ts'
import { forbidden, notFound } from './refusals.ts'

/** One verb on one resource or path. */
interface Atom {
  readonly verb: string
  readonly group: string
  /** With its subresource. */
  readonly resource: string
  readonly name?: string
  readonly path?: string
}

const NAMELESS: readonly (string | undefined)[] = [undefined]

const onResources = ({ apiGroups = [], resources = [], verbs, resourceNames = [] }: PolicyRule): readonly Atom[] =>
  apiGroups.flatMap((group) =>
    resources.flatMap((resource) =>
      verbs.flatMap((verb) =>
        (resourceNames.length > 0 ? resourceNames : NAMELESS).map((name) => ({
          verb,
          group,
          resource,
          ...(name !== undefined && { name }),
        })),
      ),
    ),
  )

const onPaths = ({ nonResourceURLs = [], verbs }: PolicyRule): readonly Atom[] =>
  nonResourceURLs.flatMap((path) => verbs.map((verb) => ({ verb, group: '', resource: '', path })))

const isHeld = (held: readonly PolicyRule[], user: Exchange['request']['user'], atom: Atom): boolean => {
  const [resource = '', ...below] = atom.resource.split('/')
  const asked = { namespace: '', ...atom, user, resource, subresource: below.join('/'), name: atom.name ?? '' }
  return held.some((rule) => covers(rule, asked))
}

const quoted = (values: readonly string[]): string => `[${values.map(goQuote).join(' ')}]`

function described({ group, resource, name, path }: Atom, verbs: readonly string[]): string {
  const what =
    path === undefined
      ? `APIGroups:${quoted([group])}, Resources:${quoted([resource])}`
      : `NonResourceURLs:${quoted([path])}`
  return `{${what}${name === undefined ? '' : `, ResourceNames:${quoted([name])}`}, Verbs:${quoted(verbs)}}`
}

/** Groups verbs by resource. */
const thingOf = ({ verb, group, resource, name, path }: Atom): string =>
  JSON.stringify(path === undefined ? [group, resource, name] : [path, verb])

/** One line per resource, with its missing verbs. */
function summary(missing: readonly Atom[]): string {
  const lines = [...new Set(missing.map(thingOf))].map((thing) => {
    const atoms = missing.filter((atom) => thingOf(atom) === thing)
    return described(
      atoms[0]!,
      atoms.map(({ verb }) => verb),
    )
  })
  return lines.sort().join('\n')
}

/** The error message for permissions that the user would grant but does not hold. */
function excess({ request, store }: Exchange, rules: readonly PolicyRule[]): string | undefined {
  const { user, namespace = '' } = request
  const held = grantsFor(store, user, namespace).flatMap((grant) => grant.rules)
  const missing = rules
    .flatMap((rule) => [...onResources(rule), ...onPaths(rule)])
    .filter((atom) => !isHeld(held, user, atom))
  if (missing.length === 0) return undefined
  const who = `user ${goQuote(user.name)} (groups=${quoted(user.groups)})`
  return `${who} is attempting to grant RBAC permissions not currently held:\n${summary(missing)}`
}

const ANYTHING: readonly PolicyRule[] = [
  { verbs: ['*'], apiGroups: ['*'], resources: ['*'] },
  { verbs: ['*'], nonResourceURLs: ['*'] },
]

const may = ({ request, resource, store }: Exchange, verb: string, plural: string, name: string): boolean => {
  const { user, namespace = '' } = request
  return isAllowed(store, { user, verb, group: resource.group, resource: plural, subresource: '', namespace, name })
}

type Role = RoleObject & { readonly aggregationRule?: unknown }

function excessOfRole(exchange: Exchange): string | undefined {
  const { rules, aggregationRule } = objectOf(exchange) as Role
  if (may(exchange, 'escalate', exchange.resource.plural, exchange.request.name ?? '')) return undefined
  const found = excess(exchange, rules ?? [])
  if (found || !aggregationRule || excess(exchange, ANYTHING) === undefined) return found
  return 'must have cluster-admin privileges to use the aggregationRule'
}

const roleOf = (store: Store, { roleRef: { kind, name } }: BindingObject, namespace: string | undefined) =>
  (kind === 'Role' ? getObject(store, ROLES, `${namespace}/${name}`) : getObject(store, CLUSTER_ROLES, name)) as
    | RoleObject
    | undefined

function excessOfBinding(exchange: Exchange): string | undefined | Status {
  const { request, resource, store } = exchange
  const binding = objectOf(exchange) as BindingObject
  const { kind, name } = binding.roleRef ?? {}
  if (may(exchange, 'bind', kind === 'Role' ? 'roles' : 'clusterroles', name)) return undefined
  const role = roleOf(store, binding, request.namespace)
  return role ? excess(exchange, role.rules ?? []) : notFound(resource, name)
}

const RULES: Readonly<Record<string, (exchange: Exchange) => string | undefined | Status>> = {
  [ROLES]: excessOfRole,
  [CLUSTER_ROLES]: excessOfRole,
  [ROLE_BINDINGS]: excessOfBinding,
  [CLUSTER_ROLE_BINDINGS]: excessOfBinding,
}

const content = ({ metadata, ...rest }: KubeObject): object => {
  const { ownerReferences, finalizers, managedFields, ...said } = metadata
  return { ...rest, metadata: said }
}

/** Changes to only ownerReferences and finalizers are allowed, for garbage collection. */
const isOnItsWayOut = ({ old, object }: Exchange): boolean =>
  old !== undefined && equalJson(content(old), content(object!))

export const refuseEscalation: Stage = (exchange) => {
  const rule = RULES[exchange.resource.name]
  if (!rule || exchange.request.user.groups.includes(MASTERS) || isOnItsWayOut(exchange)) return exchange
  const found = rule(exchange)
  if (found === undefined) return exchange
  return isStatus(found) ? found : forbidden(exchange.resource, objectOf(exchange).metadata.name, found)
}
