/**
 * Conditions that came and went while the process could not see the cluster. No operator can react to those.
 *
 * These are the `status.conditions` of objects. They must not count as differences from the fault-free run.
 */
import { type KubeObject, keyOf } from '../../../engine/api/object.ts'
import { getObject, type Store } from '../../../engine/etcd/store.ts'
import type { KubernetesObject } from '../../../engine/library/resource-types.ts'
import { isRecord, jsonAtPath } from '../../../engine/std/json-value.ts'
import type { ActiveRun, RaisedCondition, StepRecord } from './run-state.ts'

/** The types for which True is the normal state. For any other, such as `Degraded`, True is taken to be temporary. */
const HEALTH_TYPES: readonly string[] = ['Ready', 'Available', 'Healthy', 'Synced']

/** The process is down or starting, a fault keeps events from it, or it has yet to list again. */
export const missesEvents = ({ session, process, endFault }: ActiveRun): boolean =>
  !session.isRunning() ||
  !process.isReady ||
  endFault !== undefined ||
  Boolean(process.expiredWatches?.resources.length)

function conditionsOf(object: unknown): readonly Readonly<Record<string, unknown>>[] {
  const conditions: unknown = jsonAtPath(object, 'status', 'conditions')
  return Array.isArray(conditions) ? conditions.filter(isRecord) : []
}

/** Records the temporary conditions that are True in an object that the process has written. */
export function noteConditions(step: StepRecord, resource: string, object: KubeObject): void {
  const key = keyOf(object)
  step.raisedConditions ??= new Map()
  for (const { type, status } of conditionsOf(object))
    if (status === 'True' && typeof type === 'string' && !HEALTH_TYPES.includes(type))
      step.raisedConditions.set(`${resource} ${key} ${type}`, { resource, key, type })
}

/** What the fault-free run set to True in a step in which this run missed events, and this run did not. */
export const missedConditions = (
  actual: readonly StepRecord[],
  expected: readonly StepRecord[],
): readonly RaisedCondition[] =>
  actual.flatMap((step, index) => {
    const usual = step.hasMissedEvents ? [...(expected[index]?.raisedConditions ?? [])] : []
    return usual.filter(([id]) => !step.raisedConditions?.has(id)).map(([, condition]) => condition)
  })

/** Copies into `object` each missed condition that is False again in `expected`, unless its own has another status. */
export function fillInConditions(object: KubernetesObject, missed: readonly RaisedCondition[], expected: Store): void {
  for (const { resource, key, type } of missed) {
    const counterpart = getObject(expected, resource, key)
    if (counterpart?.kind !== object.kind || key !== keyOf(object as KubeObject)) continue
    const usual = conditionsOf(counterpart).find((condition) => condition.type === type)
    const own = conditionsOf(object).find((condition) => condition.type === type)
    if (usual?.status !== 'False' || (own && own.status !== 'False')) continue
    const conditions = [...conditionsOf(object).filter((condition) => condition !== own), usual]
    Object.assign(object, { status: { ...object.status, conditions } })
  }
}
