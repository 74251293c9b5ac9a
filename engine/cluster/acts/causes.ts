/** Finds the reason for a write, in the objects that its writer has read or written. */
import { controllerOf, isDeleting, type KubeObject, keyFor } from '../../api/object.ts'
import { matchesSelector } from '../../api/selector.ts'
import type { Pod, Service } from '../../api/types.generated.ts'
import { DESIRED_REPLICAS_ANNOTATION, SERVICE_NAME_LABEL } from '../../api/well-known-names.ts'
import {
  annotatedNumber,
  availableReplicasOf,
  DEPLOYMENTS,
  type Deployment,
  isActive,
  maxReplicas,
  minAvailable,
  REPLICA_SETS,
  specReplicas,
  sumOf,
  usesRecreate,
} from '../../controllers/deployment/deployment.ts'
import type { ReplicaSet } from '../../controllers/replicaset/replicaset.ts'
import { minTolerationTime, noExecuteTaints } from '../../controllers/tainteviction/evict.ts'
import { getObject, listObjects, type Store } from '../../etcd/store.ts'
import type { Node } from '../../kinds/core/node/node.ts'
import { conditionOf, isPodReady } from '../../kinds/core/pod/pod-state.ts'
import { getOwn } from '../../std/own.ts'
import type { Actor, Duty, EndpointCause, EvictionCause, Obstacle, ScaleCause } from './act.ts'
import { hasEndpointFor } from './endpoints.ts'

/** The words of the scheduler's filters. The first that occurs is the obstacle. */
const OBSTACLES: readonly (readonly [RegExp, Obstacle])[] = [
  [/Insufficient cpu/, 'cpu'],
  [/Insufficient memory/, 'memory'],
  [/PersistentVolume's node affinity|volume zone/, 'volume'],
  [/unbound immediate|persistent volumes to bind/, 'claim'],
  [/anti-affinity|topology spread constraints$/, 'spread'],
  [/node affinity\/selector/, 'selector'],
  [/were unschedulable/, 'cordon'],
  [/untolerated taint/, 'taint'],
]

/** These also rule out nodes that a Pod was never meant for, such as those of the control plane. So any other reason matters more. */
const PRESELECTIONS: readonly Obstacle[] = ['selector', 'cordon', 'taint']

export const isUnschedulable = (pod: Pod): boolean => conditionOf(pod, 'PodScheduled')?.reason === 'Unschedulable'

/** Reads the message that the scheduler has left on the Pod, such as `0/3 nodes are available: REASON, REASON. preemption: …`. */
export function obstacleOf(pod: Pod): Obstacle | undefined {
  const message = conditionOf(pod, 'PodScheduled')?.message ?? ''
  const reasons = message.split(/\.(?: |$)/)[0]!.split(', ')
  const obstacle = OBSTACLES.find(([pattern]) => reasons.some((reason) => pattern.test(reason)))?.[1]
  const hasOtherReason = reasons.some((reason) => !OBSTACLES.some(([pattern]) => pattern.test(reason)))
  return obstacle && PRESELECTIONS.includes(obstacle) && hasOtherReason ? undefined : obstacle
}

/** By the reason of the Pod's condition `DisruptionTarget`. */
const EVICTION_CAUSES: Readonly<Record<string, EvictionCause>> = {
  DeletionByTaintManager: 'taint',
  PreemptionByScheduler: 'preemption',
  DeletionByPodGC: 'node-gone',
}

export function evictionCauseOf(store: Store, pod: Pod): EvictionCause | undefined {
  const cause = getOwn(EVICTION_CAUSES, conditionOf(pod, 'DisruptionTarget')?.reason ?? '')
  if (cause !== 'taint') return cause
  const node = getObject(store, 'nodes', pod.spec.nodeName ?? '') as Node | undefined
  return minTolerationTime(pod, noExecuteTaints(node)) === 0 ? 'untolerated' : cause
}

/** `pod` is the Pod as the API server has it. No cause is known if, for example, it has finished or the Service is gone. */
export function unlistingCauseOf(store: Store, slice: KubeObject, pod: Pod | undefined): EndpointCause | undefined {
  if (!pod || isDeleting(pod)) return 'deletion'
  const { namespace, labels } = slice.metadata
  const service = getObject(store, 'services', keyFor(namespace, labels?.[SERVICE_NAME_LABEL] ?? '')) as
    | Service
    | undefined
  if (!service) return undefined
  if (!matchesSelector({ matchLabels: service.spec?.selector ?? {} }, pod.metadata.labels)) return 'selector'
  return hasEndpointFor(slice, pod) && !isPodReady(pod) ? 'readiness' : undefined
}

/** Each of these controllers has only one reason for such a write. `*` stands for any kind. */
const DUTIES: Readonly<Record<string, Duty>> = {
  'job-controller create Pod': 'completions',
  'cronjob-controller create Job': 'schedule',
  'statefulset-controller create Pod': 'ordinal',
  'statefulset-controller create PersistentVolumeClaim': 'claim-template',
  'daemon-set-controller create Pod': 'bare-node',
  'namespace-controller delete *': 'namespace',
  'generic-garbage-collector delete *': 'owner',
}

export const dutyOf = ({ name }: Actor, verb: 'create' | 'delete', { kind }: KubeObject): Duty | undefined =>
  getOwn(DUTIES, `${name} ${verb} ${kind}`) ?? getOwn(DUTIES, `${name} ${verb} *`)

/** Why the Deployment controller scales a ReplicaSet to the size `to`. The ReplicaSet and the store are those before that write. */
export function scaleCauseOf(store: Store, replicaSet: ReplicaSet, to: number): ScaleCause | undefined {
  const { namespace, uid } = replicaSet.metadata
  const owner = controllerOf(replicaSet)
  const deployment = getObject(store, DEPLOYMENTS, keyFor(namespace, owner?.name ?? '')) as Deployment | undefined
  if (!deployment) return undefined
  const all = (listObjects(store, REPLICA_SETS, namespace) as readonly ReplicaSet[]).filter(
    (one) => controllerOf(one)?.uid === deployment.metadata.uid,
  )
  const { replicas } = deployment.spec
  const from = specReplicas(replicaSet)
  const isAlone = !all.some((one) => one.metadata.uid !== uid && isActive(one))
  const isRescaled = from > 0 && (annotatedNumber(replicaSet, DESIRED_REPLICAS_ANNOTATION) ?? replicas) !== replicas
  if (usesRecreate(deployment) && to === 0 && replicas > 0) return { type: 'recreate' }
  if ((isAlone && to === replicas) || isRescaled) return { type: 'replicas', replicas }
  if (to > from) return { type: 'room', found: sumOf(all, specReplicas), most: maxReplicas(deployment) }
  if (to >= availableReplicasOf(replicaSet)) return { type: 'unready' }
  return { type: 'spare', ready: sumOf(all, availableReplicasOf), least: minAvailable(deployment) }
}
