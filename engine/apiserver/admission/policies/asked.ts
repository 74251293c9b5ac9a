/**
 * The lazily computed CEL variables (object, request, authorizer and others) for admission policies and match
 * conditions.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/admission/plugin/{cel,webhook/matchconditions}
 */
import { type Asked, authorizerOf, type Decision, resourceCheckOf } from '../../../api/expressions/authorizer.ts'
import type { Expression, NamedExpression } from '../../../api/expressions/policy.ts'
import type { ServedKind } from '../../../api/schema.ts'
import { getObject, type Store } from '../../../etcd/store.ts'
import { valueFrom } from '../../../lang/cel/standard.ts'
import { failed, isFailed, isMap, type Lazy, type Special, type Value, valueOfJson } from '../../../lang/cel/values.ts'
import { groupsOf } from '../../groups-of-name.ts'
import { objectionTo } from '../../permission.ts'
import type { User } from '../../request.ts'
import { nameIn, requestFor, type Told } from './told.ts'

export type Names = Readonly<Record<string, Value>>

function accountUser({ namespace, name: account }: NonNullable<Asked['account']>): User {
  const name = `system:serviceaccount:${namespace}:${account}`
  return { name, groups: groupsOf({ name, groups: [] }) }
}

const deciderFor =
  (store: Store, asking: User) =>
  ({ account, path, ...asked }: Asked): Decision => {
    const { verb = '', group = '', resource = '', subresource = '', namespace = '', name = '' } = asked
    const user = account ? accountUser(account) : asking
    const about = { user, verb, group, resource, subresource, namespace, name, ...(path !== undefined && { path }) }
    const objection = objectionTo(store, about)
    return { allowed: objection === undefined, reason: objection ?? '' }
  }

function authorizerFor(told: Told): Special & Lazy {
  const { request, resource, store } = told.exchange
  const decide = deciderFor(store, request.user)
  const asked = {
    group: resource.group,
    resource: resource.plural,
    subresource: told.subresource,
    namespace: request.namespace ?? '',
    name: nameIn(told),
  }
  return {
    ...authorizerOf(decide),
    lazily: (name) => (name === 'requestResource' ? resourceCheckOf(decide, asked) : undefined),
  }
}

const TIMES = ['creationTimestamp', 'deletionTimestamp']

/** namespaceObject is typed, so its timestamps become CEL timestamps. */
function namespaceValue({ exchange }: Told): Value {
  const { namespace } = exchange.request
  const value = valueOfJson((namespace && getObject(exchange.store, 'namespaces', namespace)) || null)
  const metadata = isMap(value) ? value.get('metadata') : undefined
  if (!isMap(value) || !isMap(metadata ?? null)) return value
  const fields = [...(metadata as ReadonlyMap<Value, Value>)].map(([name, inner]) => [
    name,
    TIMES.includes(name as string) ? valueFrom('timestamp', inner as string) : inner,
  ])
  return new Map([...value, ['metadata', new Map(fields as [Value, Value][])]])
}

/** Each variable is computed at most once, on first use. */
function lazyNames(made: Readonly<Record<string, () => Value>>): Names {
  const names: Record<string, Value> = {}
  for (const [name, make] of Object.entries(made)) {
    let value: Value | undefined
    Object.defineProperty(names, name, { enumerable: true, get: () => (value ??= make()) })
  }
  return names
}

const isRequestField = (name: string): boolean => name !== 'object' && name !== 'oldObject'

export function namesFor(told: Told, matched: ServedKind): Names {
  const request = requestFor(told, matched) as Readonly<Record<string, unknown>>
  const fields = Object.entries(request).filter(([name]) => isRequestField(name))
  return lazyNames({
    object: () => valueOfJson(request.object),
    oldObject: () => valueOfJson(request.oldObject),
    request: () =>
      valueOfJson({ name: '', namespace: '', subResource: '', requestSubResource: '', ...Object.fromEntries(fields) }),
    namespaceObject: () => namespaceValue(told),
    authorizer: () => authorizerFor(told),
  })
}

/** Evaluates a composited variable. An error surfaces in the expression that uses it. */
function composed({ name, program }: NamedExpression, names: Names): Value {
  const value = program?.ask(names) ?? failed('compilation failed')
  return isFailed(value) ? failed(`composited variable "${name}" fails to evaluate: ${value.mistake}`) : value
}

/** Adds `params` and `variables`. Variables may refer to each other. */
export function withVariables(names: Names, variables: readonly NamedExpression[], params: Value | undefined): Names {
  const known = new Map<string, Value>()
  const inside: Record<string, Value> = {}
  Object.defineProperties(inside, Object.getOwnPropertyDescriptors(names))
  if (params !== undefined) inside.params = params
  const lazily = (name: string): Value | undefined => {
    const variable = variables.find((one) => one.name === name)
    if (variable && !known.has(name)) known.set(name, composed(variable, inside))
    return known.get(name)
  }
  inside.variables = { lazily }
  return inside
}

/** Evaluates an expression and formats any error as upstream does. */
export function answerOf({ text, program }: Expression, names: Names): Value {
  const answer = program?.ask(names) ?? failed('compilation failed')
  return isFailed(answer) ? failed(`expression '${text.trim()}' resulted in error: ${answer.mistake}`) : answer
}

/** Evaluates match conditions. A false condition takes precedence over errors. */
export function conditionsHold(conditions: readonly Expression[], names: Names): boolean | string {
  const answers = conditions.map((condition) => answerOf(condition, names))
  if (answers.includes(false)) return false
  const mistakes = answers.filter(isFailed).map(({ mistake }) => mistake)
  if (mistakes.length === 0) return true
  return mistakes.length === 1 ? mistakes[0]! : `[${mistakes.join(', ')}]`
}
