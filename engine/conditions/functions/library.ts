/**
 * Defines the CEL variables and functions, such as `ready`, `answers` and `can`, that the conditions of a Check have in
 * addition to those of Kubernetes. The status `unjudged`
 * means that an object's readiness is not simulated.
 */

import { FUNCTIONS } from '../../api/expressions/cel-environment.ts'
import type { KubeObject } from '../../api/object.ts'
import type { ServedKind } from '../../api/schema.ts'
import { allServed, resourceNameOf, servedKind } from '../../api/schema-table.ts'
import type { Pod } from '../../api/types.generated.ts'
import { isObserved } from '../../cluster/world.ts'
import { type Functions, type FunctionTable, functionsOf } from '../../lang/cel/functions.ts'
import {
  errorValue,
  isList,
  isMap,
  isTaggedValue,
  jsonOfValue,
  type Value,
  valueEquals,
  valueOfJson,
} from '../../lang/cel/values.ts'
import { cacheSlot, getOrCompute, memoize, weakCache } from '../../std/cache.ts'
import { isSameList } from '../../std/lists.ts'
import { type AllowList, allowListOf } from '../allowed/allow-list.ts'
import { createAllowListMatcher } from '../allowed/matches.ts'
import { futurePodsIn } from '../future-pods.ts'
import {
  type AccessMistake,
  type AllowListMistake,
  describeAccessMistake,
  describeCallMistake,
} from '../problems/invalid-call.ts'
import type { UnknownInput } from '../problems/unknown-input.ts'
import {
  clientsError,
  createProbes,
  type EvaluationContext,
  isAnswered,
  isPermitted,
  type Probes,
} from '../questions.ts'
import { matcherFor, podsSelectedBy, type Selection, subjectOfObject } from '../selection.ts'
import { type AccessQuery, accessOf, isAccessMistake } from './access.ts'
import { atStepFunction } from './at-step.ts'
import { dataLossIn } from './lost-data.ts'
import {
  allReady,
  allWorkloads,
  type ClusterView,
  objectReadiness,
  pendingRollout,
  runningPods,
  type Snapshot,
  shortTitle,
  visibleObjects,
  workloadsNamed,
} from './objects.ts'
import { trafficFunctions } from './traffic.ts'

/** The first kind with a name wins, so `events` are those of the core group. */
export const kindNamed = (name: string): ServedKind | undefined =>
  allServed().find(({ plural, verbs }) => plural === name && verbs.includes('list'))

const celValues = weakCache<KubeObject, Value>()
/** The object that each CEL value was made from, which saves converting the value back to JSON. */
const originals = weakCache<object, KubeObject>()

/** The versions of an object share most of their fields, such as `spec`. */
const celFieldOf = memoize<object, Value>(valueOfJson)

function celValueOf(object: KubeObject): Value {
  const cached = celValues.get(object)
  if (cached !== undefined) return cached
  const value = new Map<string, Value>()
  for (const [name, field] of Object.entries(object))
    if (field !== undefined)
      value.set(name, typeof field === 'object' && field !== null ? celFieldOf(field) : valueOfJson(field))
  celValues.set(object, value)
  originals.set(value, object)
  return value
}

const celListOf = (view: ClusterView, resource: string): readonly Value[] =>
  visibleObjects(view, resource).map(celValueOf)

/** The API object that a CEL value represents, if it is one. */
export function kubeObjectOf(value: Value): KubeObject | undefined {
  const object = originals.get(value as object) ?? (isMap(value) ? (jsonOfValue(value) as KubeObject) : undefined)
  return object?.kind && object.metadata ? object : undefined
}

export const kubeObjectsIn = (value: Value): readonly KubeObject[] =>
  (isList(value) ? value : [value]).flatMap((item) => kubeObjectOf(item) ?? [])

function isReadyValue(context: EvaluationContext, value: Value): boolean {
  const object = kubeObjectOf(value)
  if (!object) return false
  const verdict = objectReadiness(context.snapshot.world, object)
  if (verdict.status === 'unjudged')
    context.unmodelled ??= { type: 'readiness', object: shortTitle(object), readinessMessage: verdict.message }
  return verdict.status !== 'not ready'
}

const RUNS_PODS = /^(pods|(deployments|statefulsets|daemonsets|replicasets)\.apps|jobs\.batch)$/

/** Without a workload, `ready` would be true only because nothing can be judged. */
function isAllReady(context: EvaluationContext): boolean {
  const { snapshot } = context
  if (snapshot.objectWithUnknownReadiness && !snapshot.applied.some(({ resource }) => RUNS_PODS.test(resource)))
    context.unmodelled ??= { type: 'object-without-controller', object: snapshot.objectWithUnknownReadiness }
  return allReady(snapshot)
}

/** In the simulation, only add-ons and scripts that call kubectl write the status of a custom resource. */
export function unwrittenStatusOf(view: ClusterView, resource: string): UnknownInput | undefined {
  if (isObserved(view.world)) return undefined
  const withoutStatus = !servedKind(resource) && visibleObjects(view, resource).find((object) => !('status' in object))
  const mayRunKubectl = (pod: KubeObject): boolean => JSON.stringify((pod as Pod).spec).includes('kubectl')
  if (!withoutStatus || visibleObjects(view, 'pods').some(mayRunKubectl)) return undefined
  return { type: 'custom-status', object: shortTitle(withoutStatus) }
}

/** Lists the objects of a resource, and records a problem if the condition reads a status that nothing writes. */
function customObjects(context: EvaluationContext, resource: string, readsStatus: boolean): readonly Value[] {
  const unmodelled = readsStatus && unwrittenStatusOf(context.snapshot, resource)
  if (unmodelled) context.unmodelled ??= unmodelled
  return celListOf(context.snapshot, resource)
}

const areRolledOut = (workloads: readonly KubeObject[]): boolean =>
  workloads.length > 0 && workloads.every((workload) => pendingRollout(workload) === undefined)

/** The workloads that the argument of `rolledOut` means. */
export function workloadsFor(view: ClusterView, argument: Value | undefined): readonly KubeObject[] {
  if (argument === undefined) return allWorkloads(view)
  return typeof argument === 'string' ? workloadsNamed(view, argument) : kubeObjectsIn(argument)
}

/** The first argument of `labelled` or `reaches`. Undefined if it is neither a text nor an object. */
export function selectionIn(value: Value): Selection | undefined {
  if (typeof value === 'string') return { selector: value }
  const object = kubeObjectOf(value)
  return object && podsSelectedBy(object)
}

const NO_SELECTION = 'expected a label selector such as "app=web", or a whole object such as a Deployment'

/** A nested macro filters the same list with the same argument for each of its items. */
const labelledListsOf = memoize((_objects: readonly Value[]) => new Map<Value, Value>())

const labelled = (objects: readonly Value[], argument: Value): Value =>
  getOrCompute(labelledListsOf(objects), argument, () => {
    const selection = selectionIn(argument)
    const matches = selection ? matcherFor(selection) : NO_SELECTION
    return typeof matches === 'string'
      ? errorValue(matches)
      : objects.filter((value) => kubeObjectsIn(value).some(matches))
  })

function reaches(context: EvaluationContext, probes: Probes, argument: Value, destination: string): Value {
  const clients = selectionIn(argument)
  const error = clients ? clientsError(clients, destination) : NO_SELECTION
  return error ? errorValue(error) : isAnswered(context, probes(destination, clients))
}

/** Reads the arguments of `can`, whose subject may be an object. */
export function accessIn([subject = '', ...rest]: readonly Value[]): AccessQuery | AccessMistake {
  const object = kubeObjectOf(subject)
  return accessOf([object ? subjectOfObject(object) : subject, ...rest])
}

function can(context: EvaluationContext, values: readonly Value[]): Value {
  const access = accessIn(values)
  if (!isAccessMistake(access)) return isPermitted(context, access)
  const { message, fix } = describeAccessMistake(access)
  return errorValue(`${message}. ${fix}`)
}

/** The CEL type of what `permissions`, `clients` and `destinations` return. Its value is the name and the argument of the call. */
const ALLOWED = 'allowed'

/** Reads a call of `exactly` or `atMost`. Undefined if the receiver or the entries could not be evaluated. */
export function allowListIn(method: string, receiver: Value, entries: Value): AllowList | AllowListMistake | undefined {
  if (!isTaggedValue(receiver) || receiver.type !== ALLOWED || !isList(entries)) return undefined
  const [callee, argument] = receiver.value as readonly [string, Value]
  const owner = typeof argument === 'string' ? argument : kubeObjectOf(argument)
  return allowListOf(callee, owner, entries.map(jsonOfValue), method === 'exactly')
}

function allowListFunctions(context: () => EvaluationContext): FunctionTable {
  const matches = createAllowListMatcher()
  const allowed =
    (callee: string) =>
    (argument: Value): Value => ({ type: ALLOWED, value: [callee, argument] })
  const compare =
    (method: string) =>
    (receiver: Value, entries: Value): Value => {
      const list = allowListIn(method, receiver, entries)!
      if (!('mistake' in list)) return matches(context(), list)
      const { message, fix } = describeCallMistake(list)
      return errorValue(`${message}. ${fix}`)
    }
  return {
    'permissions(dyn): allowed': allowed('permissions'),
    'clients(dyn): allowed': allowed('clients'),
    'destinations(dyn): allowed': allowed('destinations'),
    'allowed.exactly(list(dyn)): bool': compare('exactly'),
    'allowed.atMost(list(dyn)): bool': compare('atMost'),
  }
}

/** The environment of one condition. It keeps the condition's connection testers, and with them their cached results. */
export interface CelEnvironment {
  readonly functions: Functions
  /** Makes the functions use this context, and returns the values of the variables. */
  readonly bindContext: (context: EvaluationContext) => Readonly<Record<string, Value>>
  readonly probes: Probes
}

const functionTable = (context: () => EvaluationContext, probes: Probes, readsStatus: boolean): FunctionTable => ({
  ...trafficFunctions(context),
  ...allowListFunctions(context),
  'ready(dyn): bool': (object: Value) => isReadyValue(context(), object),
  'list(A).ready(): list(A)': (objects: readonly Value[]) =>
    objects.filter((object) => isReadyValue(context(), object)),
  'list(A).labelled(dyn): list(A)': labelled,
  'objects(string): list(dyn)': (resource: string) => customObjects(context(), resource, readsStatus),
  'runningPods(): list(dyn)': () => {
    const pods = runningPods(context().snapshot)
    context().dependencies.push((snapshot) => isSameList(runningPods(snapshot), pods))
    return pods.map(celValueOf)
  },
  'rolledOut(): bool': () => areRolledOut(workloadsFor(context().snapshot, undefined)),
  'rolledOut(dyn): bool': (workload: Value) => areRolledOut(workloadsFor(context().snapshot, workload)),
  'lostData(string, string, string): bool': (workload: string, container: string, directory: string) =>
    dataLossIn(context().snapshot, workload, container, directory) !== undefined,
  'can(dyn, string, string): bool': (...values: readonly Value[]) => can(context(), values),
  'can(dyn, string, string, map(string, string)): bool': (...values: readonly Value[]) => can(context(), values),
  'answers(string): bool': (destination: string) => isAnswered(context(), probes(destination)),
  'reaches(dyn, string): bool': (clients: Value, destination: string) =>
    reaches(context(), probes, clients, destination),
})

/** CEL orders an int and a double, but its type checker refuses `errorRate(…) == 0`. */
const MIXED_EQUALITY: Functions = new Map(
  [
    ...functionsOf({
      '_==_(double, int): bool': valueEquals,
      '_==_(int, double): bool': valueEquals,
      '_!=_(double, int): bool': (left: Value, right: Value) => !valueEquals(left, right),
      '_!=_(int, double): bool': (left: Value, right: Value) => !valueEquals(left, right),
    }),
  ].map(([name, overloads]) => [name, [...FUNCTIONS.get(name)!, ...overloads]]),
)

/** What an expression reads. */
export interface ExpressionUsage {
  readonly kinds: readonly ServedKind[]
  /** It uses the variable `ready`. */
  readonly readsReady: boolean
  /** It selects a field named `status`. */
  readonly readsStatus: boolean
  /** It forbids something in the spec of any Pod. */
  readonly bansPodSpecs?: boolean
}

export function createCelEnvironment({
  kinds,
  readsReady,
  readsStatus,
  bansPodSpecs,
}: ExpressionUsage): CelEnvironment {
  let current: EvaluationContext
  const probes = createProbes()
  const listsIn = (snapshot: Snapshot) => ({
    snapshot,
    lists: Object.fromEntries(kinds.map((kind) => [kind.plural, celListOf(snapshot, resourceNameOf(kind))])),
    futurePods: bansPodSpecs ? futurePodsIn(snapshot).map(celValueOf) : [],
  })
  // A `forEach` binds one state again for each of its items.
  const latest = cacheSlot<ReturnType<typeof listsIn>>()
  const bindContext: CelEnvironment['bindContext'] = (context) => {
    current = context
    const last = latest.get()
    const { lists, futurePods } = last?.snapshot === context.snapshot ? last : latest.set(listsIn(context.snapshot))
    if (futurePods.length === 0) return readsReady ? { ready: isAllReady(context), ...lists } : lists
    context.ambiguousIn.add('any-way')
    return context.reading === 'any-way' ? { pods: [...lists.pods!, ...futurePods] } : lists
  }
  return {
    functions: new Map([
      ...FUNCTIONS,
      ...MIXED_EQUALITY,
      ...atStepFunction(() => current, bindContext),
      ...functionsOf(functionTable(() => current, probes, readsStatus)),
    ]),
    bindContext,
    probes,
  }
}
