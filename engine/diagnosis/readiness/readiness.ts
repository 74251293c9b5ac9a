/** Whether an object of the cluster has reached the state that its manifest asks for, and if not, why. */

import type { KubeObject, ResourceName } from '../../api/object.ts'
import { matchesSelector } from '../../api/selector.ts'
import type {
  DaemonSet,
  Deployment,
  EndpointSlice,
  HorizontalPodAutoscaler,
  Ingress,
  Job,
  Node,
  Pod,
  ReplicaSet,
  Service,
} from '../../api/types.generated.ts'
import { viewOf } from '../../client/view.ts'
import { POLICY_AGENT } from '../../cluster/network-policies.ts'
import { simulationContextOf, type World } from '../../cluster/world.ts'
import { isErrorMessage } from '../../controllers/podautoscaler/metrics-client.ts'
import { requestsOf } from '../../controllers/podautoscaler/replica-calculator.ts'
import { listPodsBySelector, selectorIn, targetOf } from '../../controllers/podautoscaler/target.ts'
import { getObject, listObjects, objectsByIndex } from '../../etcd/store.ts'
import { conditionOf } from '../../kinds/core/pod/pod-state.ts'
import { firstSorted } from '../../std/sorted.ts'
import { type Explanation, explainPods, isPodReady } from './pod-problems.ts'
import { type UnreadyState, unreadyStateText } from './unready-state.ts'

export type Readiness =
  | { readonly status: 'ready' }
  /** Nothing in this cluster acts on the object. */
  | { readonly status: 'unjudged'; readonly message: string }
  /** The explanation is computed on demand, because most callers only need the verdict. */
  | {
      readonly status: 'not ready'
      readonly state: UnreadyState
      /** `state` as a sentence. */
      readonly message: string
      readonly explain: () => Explanation
    }

/** Where an object is in the store. */
export interface StoreAddress {
  readonly resource: ResourceName
  readonly key: string
}

const READY: Readiness = { status: 'ready' }

const unjudged = (message: string): Readiness => ({ status: 'unjudged', message })

/** For an object that has no Pods to explain its state. `isStuck` is false if it may only need more time. */
export const objectNotReady = (state: UnreadyState, isStuck = true): Readiness => ({
  status: 'not ready',
  state,
  message: unreadyStateText(state),
  explain: () => ({ because: [], symptoms: new Set(), isStuck, pods: [] }),
})

const ownedObjects = (world: World, resource: ResourceName, { metadata }: KubeObject): readonly KubeObject[] =>
  objectsByIndex(world.server.store, resource, 'owner', metadata.uid)

/** The object, and for a Deployment its ReplicaSets. */
const ownersOf = (world: World, object: KubeObject): readonly KubeObject[] =>
  object.kind === 'Deployment' ? [object, ...ownedObjects(world, 'replicasets.apps', object)] : [object]

/** The Pods of a workload; of a Pod, itself. */
export function podsOf(world: World, object: KubeObject): readonly Pod[] {
  const pods: readonly KubeObject[] =
    object.kind === 'Pod' ? [object] : ownersOf(world, object).flatMap((owner) => ownedObjects(world, 'pods', owner))
  return pods as readonly Pod[]
}

function podsNotReady(world: World, object: KubeObject, state: UnreadyState, conditionText?: string): Readiness {
  const unready = (): readonly Pod[] => podsOf(world, object).filter((pod) => !isPodReady(pod))
  const owners = (): readonly KubeObject[] => (object.kind === 'Pod' ? [] : ownersOf(world, object))
  return {
    status: 'not ready',
    state,
    message: unreadyStateText(state),
    explain: () => explainPods(world, unready(), owners(), conditionText ? [conditionText] : []),
  }
}

const podReadiness = (world: World, pod: Pod): Readiness =>
  isPodReady(pod) ? READY : podsNotReady(world, pod, { type: 'pod-not-ready', phase: pod.status?.phase ?? 'Pending' })

function replicaReadiness(world: World, object: ReplicaSet): Readiness {
  const actual = object.status?.readyReplicas ?? 0
  const desired = object.spec?.replicas ?? 1
  return actual >= desired ? READY : podsNotReady(world, object, { type: 'replicas-not-ready', actual, desired })
}

function daemonSetReadiness(world: World, object: DaemonSet): Readiness {
  const actual = object.status?.numberReady ?? 0
  const desired = object.status?.desiredNumberScheduled ?? 0
  return actual >= desired ? READY : podsNotReady(world, object, { type: 'daemon-pods-not-ready', actual, desired })
}

export function deploymentReadiness(world: World, deployment: Deployment): Readiness {
  const { spec, status = {} } = deployment
  if (spec?.paused) return unjudged('the Deployment is paused, so it creates no Pods')
  const desired = spec?.replicas ?? 1
  const available = Math.min(status.availableReplicas ?? 0, status.updatedReplicas ?? 0)
  if (available >= desired) return READY
  const state = { type: 'replicas-not-available', actual: available, desired } as const
  return podsNotReady(world, deployment, state, conditionOf(deployment, 'ReplicaFailure')?.message)
}

function jobReadiness(world: World, job: Job): Readiness {
  if (conditionOf(job, 'Complete')?.status === 'True') return READY
  if (job.spec?.suspend) return unjudged('the Job is suspended, so it creates no Pods')
  return podsNotReady(world, job, { type: 'job-incomplete' }, conditionOf(job, 'Failed')?.message)
}

function hasReadyEndpoint(world: World, service: Service): boolean {
  const slices = ownedObjects(world, 'endpointslices.discovery.k8s.io', service) as readonly EndpointSlice[]
  return slices.some(({ endpoints }) => endpoints?.some(({ conditions }) => conditions?.ready !== false))
}

function serviceReadiness(world: World, service: Service): Readiness {
  const { spec, metadata } = service
  if (!spec?.selector || spec.type === 'ExternalName' || hasReadyEndpoint(world, service)) return READY
  const selector = { matchLabels: spec.selector }
  const pods = listObjects(world.server.store, 'pods', metadata.namespace)
  const count = pods.filter((pod) => matchesSelector(selector, pod.metadata.labels)).length
  return objectNotReady(
    count > 0 ? { type: 'selected-pods-not-ready', count } : { type: 'no-pod-selected', selector: spec.selector },
  )
}

const ingressReadiness = (_world: World, { status }: Ingress): Readiness =>
  status?.loadBalancer?.ingress ? READY : unjudged('no Ingress controller serves it in the simulated cluster')

function networkPolicyReadiness({ server, machines }: World): Readiness {
  const agent = getObject(server.store, 'daemonsets.apps', `kube-system/${POLICY_AGENT}`)
  // Nodes that the checker builds from node pools enforce policies without an agent.
  const isEnforced = agent !== undefined || firstSorted(machines)?.[1].isStandIn
  return isEnforced ? READY : unjudged('the network plugin of this cluster does not enforce NetworkPolicies')
}

/** Utilization is a share of the requests. Without requests no metrics server can provide it. */
function utilizationProblem(world: World, autoscaler: HorizontalPodAutoscaler): UnreadyState | undefined {
  const view = viewOf(world.server.store, simulationContextOf(world))
  const target = targetOf(view, autoscaler)
  const selector = isErrorMessage(target) ? target : selectorIn(target.scale)
  if (isErrorMessage(selector)) return { type: 'no-utilization', error: selector }
  const pods = listPodsBySelector(view, autoscaler.metadata.namespace!, selector)
  for (const { resource, containerResource } of autoscaler.spec.metrics ?? []) {
    const metric = resource ?? containerResource
    if (metric?.target.averageUtilization === undefined) continue
    const container = containerResource?.container
    const error = requestsOf(pods, metric.name, container)
    if (isErrorMessage(error)) return { type: 'no-utilization', error }
  }
  return undefined
}

function autoscalerReadiness(world: World, autoscaler: HorizontalPodAutoscaler): Readiness {
  const able = conditionOf(autoscaler, 'AbleToScale')
  if (!able) return objectNotReady({ type: 'autoscaler-not-reconciled' }, false)
  if (able.status === 'False') return objectNotReady({ type: 'failing-condition', text: able.message ?? '' })
  const problem = utilizationProblem(world, autoscaler)
  if (problem) return objectNotReady(problem)
  // The condition is absent until the autoscaler has raised the replicas to its minimum.
  const needsAdapter = autoscaler.spec.metrics?.some(({ pods, object, external }) => pods ?? object ?? external)
  const { status = needsAdapter ? 'False' : 'True' } = conditionOf(autoscaler, 'ScalingActive') ?? {}
  // metrics-server has no sample of a new Pod yet, so the condition starts as False.
  const hasMetrics = getObject(world.server.store, 'apiservices.apiregistration.k8s.io', 'v1beta1.metrics.k8s.io')
  const isActive = status !== 'False' || (hasMetrics !== undefined && !needsAdapter)
  return isActive ? READY : unjudged('the simulated cluster does not provide the metrics that it needs')
}

function nodeReadiness(_world: World, node: Node): Readiness {
  const ready = conditionOf(node, 'Ready')
  if (ready?.status === 'True') return READY
  const text = ready?.message
  return objectNotReady(text === undefined ? { type: 'no-node-status' } : { type: 'failing-condition', text })
}

type ReadinessCheck = (world: World, object: KubeObject) => Readiness

const READINESS_CHECKS = new Map<ResourceName, (world: World, object: never) => Readiness>([
  ['daemonsets.apps', daemonSetReadiness],
  ['deployments.apps', deploymentReadiness],
  ['horizontalpodautoscalers.autoscaling', autoscalerReadiness],
  ['ingresses.networking.k8s.io', ingressReadiness],
  ['jobs.batch', jobReadiness],
  ['networkpolicies.networking.k8s.io', networkPolicyReadiness],
  ['nodes', nodeReadiness],
  ['pods', podReadiness],
  ['replicasets.apps', replicaReadiness],
  ['replicationcontrollers', replicaReadiness],
  ['services', serviceReadiness],
  ['statefulsets.apps', replicaReadiness],
])

/** An object of a kind without a notion of readiness is ready as long as it exists. */
export function readinessIn(world: World, resource: ResourceName, key: string): Readiness {
  const object = getObject(world.server.store, resource, key)
  if (!object) return objectNotReady({ type: 'deleted' })
  return (READINESS_CHECKS.get(resource) as ReadinessCheck | undefined)?.(world, object) ?? READY
}
