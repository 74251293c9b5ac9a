/** Samples a workload's desired and observed number of Pods over time, and the decisions of its autoscaler. */

import { isDeleting, type KubeObject, keyFor, keyOf, type ResourceName } from '#engine/api/object.ts'
import { AUTOSCALERS } from '#engine/api/scale-target.ts'
import type { HorizontalPodAutoscaler } from '#engine/api/types.generated.ts'
import { startTimeOf } from '#engine/cluster/history.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { getObject, type Store } from '#engine/etcd/store.ts'
import { type Millis, minutes } from '#engine/std/time.ts'
import type { PictureData } from '../picture.ts'
import { type Sample, seriesOf } from '../series.ts'
import { candidatesIn, chooseCandidate, hasReadyCondition, podsOf, subjectsOf } from '../workloads.ts'
import { type Decision, decisionOf } from './autoscaler.ts'

export interface ReconcileState {
  readonly desired: number
  /** The Pods that exist and are not terminating, which are the ones that the controller counts. */
  readonly observed: number
  readonly ready: number
  readonly decision?: Decision
}

export interface ReconcileData {
  /** Times are relative to the start of the session. */
  readonly samples: readonly Sample<ReconcileState>[]
  readonly end: Millis
  /** The state before the first sample, if that is not the first of all. */
  readonly earlier: ReconcileState | undefined
}

const WORKLOADS: Readonly<Record<string, ResourceName>> = {
  Deployment: 'deployments.apps',
  StatefulSet: 'statefulsets.apps',
  DaemonSet: 'daemonsets.apps',
  ReplicaSet: 'replicasets.apps',
  ReplicationController: 'replicationcontrollers',
}

const MAX_STEPS = 24
const AUTOSCALER_WINDOW: Millis = minutes(15)

interface Scalable {
  readonly spec?: { readonly replicas?: number }
  readonly status?: { readonly desiredNumberScheduled?: number }
}

function countsOf(store: Store, workload: KubeObject | undefined): ReconcileState {
  if (!workload) return { desired: 0, observed: 0, ready: 0 }
  const { spec, status } = workload as Scalable
  const pods = podsOf(store, workload).filter((pod) => !isDeleting(pod))
  const desired = spec?.replicas ?? status?.desiredNumberScheduled ?? 0
  return { desired, observed: pods.length, ready: pods.filter(hasReadyCondition).length }
}

function stateOf(world: World, resource: ResourceName, key: string): ReconcileState | undefined {
  const store = storeOf(world)
  const object = getObject(store, resource, key) as KubeObject | undefined
  if (!object || resource !== AUTOSCALERS) return object && countsOf(store, object)
  const hpa = object as HorizontalPodAutoscaler
  const { kind, name } = hpa.spec.scaleTargetRef
  const target = WORKLOADS[kind] && getObject(store, WORKLOADS[kind], keyFor(hpa.metadata.namespace, name))
  return { ...countsOf(store, target as KubeObject | undefined), decision: decisionOf(world, hpa) }
}

/** Of consecutive samples with the same time and controller, keeps only the last. */
const withoutTransientSamples = (series: readonly Sample<ReconcileState>[]) =>
  series.filter(
    ({ at, controller }, index) => at !== series[index + 1]?.at || controller !== series[index + 1]?.controller,
  )

export const pictureData: PictureData<ReconcileData> = (world, history, options) => {
  const candidates = candidatesIn(storeOf(world), [AUTOSCALERS, ...Object.values(WORKLOADS)], options)
  const chosen = chooseCandidate(candidates, options)
  if (!chosen) return { data: undefined }
  const { resource, object, value: subject } = chosen
  const measure = (at: World) => stateOf(at, resource, keyOf(object))
  const series = withoutTransientSamples(
    seriesOf(world, history, { name: `reconcile ${subject}`, measure, resources: ['pods', resource] }),
  )
  const windowStart = (series.at(-1)?.at ?? 0) - AUTOSCALER_WINDOW
  const first =
    resource === AUTOSCALERS ? series.findIndex(({ at }) => at >= windowStart) : Math.max(0, series.length - MAX_STEPS)
  const origin = startTimeOf(history)
  const samples = series.slice(first).map((sample) => ({ ...sample, at: sample.at - origin }))
  const data = { samples, end: world.now - origin, earlier: series[first - 1]?.value }
  return { data, subjects: subjectsOf(candidates), subject }
}
