/** Finds the reason for a write, in the objects that its writer has read or written. */
import { controllerOf, type KubeObject, keyFor } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import { type Deployment, maxReplicas, minAvailable } from '../../controllers/deployment/deployment.ts'
import type { ReplicaSet } from '../../controllers/replicaset/replicaset.ts'
import { getObject, listObjects, type Store } from '../../etcd/store.ts'
import { conditionOf } from '../../kinds/core/pod/pod-state.ts'
import { sum } from '../../std/lists.ts'
import { getOwn } from '../../std/own.ts'
import type { EvictionCause, Obstacle, ScaleCause } from './act.ts'

/** A taint comes last, because most clusters have a tainted node that the Pod was never meant for. */
const OBSTACLES: readonly (readonly [RegExp, Obstacle])[] = [
  [/Insufficient cpu/, 'cpu'],
  [/Insufficient memory/, 'memory'],
  [/PersistentVolume's node affinity|volume zone/, 'volume'],
  [/unbound immediate|persistent volumes to bind/, 'claim'],
  [/anti-affinity|topology spread/, 'spread'],
  [/node affinity\/selector/, 'selector'],
  [/were unschedulable/, 'cordon'],
  [/untolerated taint/, 'taint'],
]

export const isUnschedulable = (pod: Pod): boolean => conditionOf(pod, 'PodScheduled')?.reason === 'Unschedulable'

/** Reads the message that the scheduler has left on the Pod. */
export function obstacleOf(pod: Pod): Obstacle | undefined {
  const message = conditionOf(pod, 'PodScheduled')?.message ?? ''
  return OBSTACLES.find(([pattern]) => pattern.test(message))?.[1]
}

/** By the reason of the Pod's condition `DisruptionTarget`. */
const EVICTION_CAUSES: Readonly<Record<string, EvictionCause>> = {
  DeletionByTaintManager: 'taint',
  PreemptionByScheduler: 'preemption',
  DeletionByPodGC: 'node-gone',
}

export const evictionCauseOf = (pod: Pod): EvictionCause | undefined =>
  getOwn(EVICTION_CAUSES, conditionOf(pod, 'DisruptionTarget')?.reason ?? '')

/** Why the Deployment controller scales a ReplicaSet. `store` is the store before that write. */
export function scaleCauseOf(store: Store, replicaSet: KubeObject, isGrowing: boolean): ScaleCause | undefined {
  const { namespace, uid } = replicaSet.metadata
  const owner = controllerOf(replicaSet)
  const deployment = getObject(store, 'deployments.apps', keyFor(namespace, owner?.name ?? '')) as
    | Deployment
    | undefined
  if (!deployment) return undefined
  const all = (listObjects(store, 'replicasets.apps', namespace) as readonly ReplicaSet[]).filter(
    (one) => controllerOf(one)?.uid === deployment.metadata.uid,
  )
  const { replicas, strategy } = deployment.spec
  if (strategy.type === 'Recreate' && (replicaSet as ReplicaSet).spec.replicas === 0 && replicas > 0)
    return { type: 'recreate' }
  if (!all.some(({ metadata, spec }) => metadata.uid !== uid && spec.replicas > 0))
    return { type: 'replicas', replicas }
  if (isGrowing)
    return { type: 'room', found: sum(all.map(({ spec }) => spec.replicas)), most: maxReplicas(deployment) }
  const ready = sum(all.map(({ status }) => status.availableReplicas ?? 0))
  return { type: 'spare', ready, least: minAvailable(deployment) }
}
