/** What the predicate of a property reads in one state of the cluster, with a record of what it has read. */

import { keyFor, type ResourceName } from '../../api/object.ts'
import { CRD_RESOURCE } from '../../apiserver/resources.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { AUTHORIZATION_INPUTS } from '../../conditions/functions/access.ts'
import { createProbes, type EvaluationContext, type Probes, type Reading } from '../../conditions/questions.ts'
import { collectionOf, getObject, listObjects } from '../../etcd/store.ts'
import { cacheSlot } from '../../std/cache.ts'
import { contextOf, type Question, questionsAskedOf, runningPodsIn } from '../questions.ts'
import type { KubernetesObject } from '../resource-types.ts'
import { resolveTarget } from '../resources.ts'
import { selectFrom, servedCopy, sourceOf, sourceOfKind } from '../stored-objects.ts'
import { trafficReportOf } from '../traffic/report.ts'
import type { ListOptions } from '../types.ts'
import type { ClusterView } from './types.ts'
import { watchEvery } from './watched-list.ts'

/** These stand for the traffic, the nodes and the clock among the resources that are read. No resource has such a name. */
const TRAFFIC = '(traffic)'
const MACHINES = '(machines)'
const CLOCK = '(clock)'

/** A call that names or selects objects. */
export interface Lookup {
  readonly method: string
  readonly args: readonly unknown[]
  readonly isMatched: boolean
  /** It has no selector, so the predicate may only be asking whether there is such an object. */
  readonly mayTestAbsence?: boolean
}

export interface Reader {
  readonly world: World
  readonly view: ClusterView
  readonly resources: Set<ResourceName>
  readonly lookups: Lookup[]
  /** Why the results of the predicate may prove nothing. The value is true if this state has dispelled the doubt. */
  readonly doubts: Map<string, boolean>
  /** It is replaced for each reading. The `dependencies` stay the same list. */
  context: EvaluationContext
}

export function startReading(reader: Reader, reading: Reading): void {
  reader.context = { ...contextOf(reader.world, reading), dependencies: reader.context.dependencies }
}

/** Whether something was read that can change without a write to the API. */
export const readsNodes = ({ resources, context }: Reader): boolean =>
  resources.has(MACHINES) || context.dependencies.length > 0

function getIn(
  { world, resources, lookups }: Reader,
  resource: string,
  key: string,
  namespace?: string,
): KubernetesObject | undefined {
  const target = resolveTarget('get', world, resource, key, namespace)
  const source = sourceOfKind(world, target.kind)
  resources.add(source.stored)
  const object = getObject(storeOf(world), source.stored, keyFor(target.namespace, target.name))
  lookups.push({
    method: 'get',
    args: [resource, key, namespace],
    isMatched: object !== undefined,
    mayTestAbsence: true,
  })
  return object && servedCopy(source, object)
}

function listIn(
  { world, resources, lookups }: Reader,
  resource: string,
  scope?: string | ListOptions,
): KubernetesObject[] {
  const options = typeof scope === 'string' ? { namespace: scope } : (scope ?? {})
  const source = sourceOf('list', world, resource)
  resources.add(source.stored)
  const stored = listObjects(storeOf(world), source.stored)
  const objects = selectFrom('list', source, stored, options)
  // A field selector, such as `status.phase=Failed`, is what the predicate tests, and need not match.
  const isMatched =
    objects.length > 0 || selectFrom('list', source, stored, { ...options, fieldSelector: '' }).length > 0
  const hasNamespace = !options.namespace || getObject(storeOf(world), 'namespaces', options.namespace) !== undefined
  lookups.push({
    method: 'list',
    args: [resource, scope],
    isMatched,
    mayTestAbsence: hasNamespace && !options.labelSelector,
  })
  return objects
}

const READ_BY_CAN = [...AUTHORIZATION_INPUTS, 'serviceaccounts', 'namespaces', 'pods']

function answerIn({ resources, lookups, context }: Reader, question: Question): boolean {
  const { method, args } = question
  for (const resource of method === 'can'
    ? READ_BY_CAN
    : ['endpointslices.discovery.k8s.io', 'networkpolicies.networking.k8s.io'])
    resources.add(resource)
  const answer = question.answerIn(context)
  lookups.push({
    method,
    args,
    isMatched: answer || question.references().every(({ matches }) => matches(context.snapshot)),
  })
  return answer
}

export function readerOf(world: World, probes: Probes): Reader {
  const resources = new Set([CRD_RESOURCE])
  const onEvery = (test: unknown, hasItems: boolean): void => {
    const doubt = `the list before every(${String(test).replace(/\s+/g, ' ')}) was always empty`
    if (!reader.doubts.get(doubt)) reader.doubts.set(doubt, hasItems)
  }
  const view: ClusterView = {
    ...questionsAskedOf(probes, (question) => answerIn(reader, question)),
    get: (resource: string, key: string, namespace?: string) => getIn(reader, resource, key, namespace),
    list: (resource: string, scope?: string | ListOptions) => watchEvery(listIn(reader, resource, scope), onEvery),
    runningPods: (options) => {
      const pods = runningPodsIn(world, options)
      resources.add(MACHINES)
      reader.lookups.push({ method: 'runningPods', args: [options], isMatched: pods.length > 0 })
      return watchEvery(pods, onEvery)
    },
    traffic: (name, window) => {
      resources.add(CLOCK).add(TRAFFIC)
      return trafficReportOf(world, name, window)
    },
    now: () => {
      resources.add(CLOCK)
      return world.now
    },
  }
  const reader: Reader = { world, view, resources, lookups: [], doubts: new Map(), context: contextOf(world) }
  return reader
}

function differsIn(resource: ResourceName, one: World, other: World): boolean {
  if (resource === CLOCK) return one.now !== other.now
  if (resource === TRAFFIC) return one.traffic !== other.traffic
  if (resource === MACHINES) return one.machines !== other.machines || one.faults !== other.faults
  if (resource === 'events') return storeOf(one).events !== storeOf(other).events
  return collectionOf(storeOf(one), resource) !== collectionOf(storeOf(other), resource)
}

function isCurrent(reader: Reader, world: World): boolean {
  for (const resource of reader.resources) if (differsIn(resource, reader.world, world)) return false
  const { dependencies, snapshot } = reader.context
  return dependencies.every((isSame) => isSame({ ...snapshot, world }))
}

/** Calls `compute` again only if something that it read through the view, or a CRD, has changed. */
export function memoizeByReads<Result>(compute: (reader: Reader) => Result): (world: World) => Result {
  const probes = createProbes()
  const latest = cacheSlot<{ readonly reader: Reader; readonly result: Result }>()
  return (world) => {
    const cached = latest.get()
    if (cached && isCurrent(cached.reader, world)) return cached.result
    const reader = readerOf(world, probes)
    return latest.set({ reader, result: compute(reader) }).result
  }
}
