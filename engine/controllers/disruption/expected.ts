/**
 * Computes a PodDisruptionBudget's expected and desired healthy Pod counts. Percentages and `maxUnavailable` refer to
 * the desired replicas of the Pods' controllers, not to the existing Pods.
 *
 * Upstream: pkg/controller/disruption/disruption.go (getExpectedPodCount)
 * Left out: custom resource controllers, whose scale subresource upstream queries.
 */
import { controllerOf, type KubeObject, keyFor, type OwnerReference, type ResourceName } from '../../api/object.ts'
import type { Pod, PodDisruptionBudget } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { scaledIntOrString } from '../../std/int-or-string.ts'

export interface Expected {
  readonly pods: number
  readonly healthy: number
  /** Pods without a controller. */
  readonly unmanaged: readonly string[]
}

interface Workload extends KubeObject {
  readonly spec?: { readonly replicas?: number }
}

const SCALED: Readonly<Record<string, ResourceName>> = {
  Deployment: 'deployments.apps',
  ReplicaSet: 'replicasets.apps',
  StatefulSet: 'statefulsets.apps',
  ReplicationController: 'replicationcontrollers',
}

function found(view: View, namespace: string, owner: OwnerReference): Workload | undefined {
  const resource = SCALED[owner.kind]
  if (!resource) return undefined
  const workload = view.get<Workload>(resource, keyFor(namespace, owner.name))
  return workload?.metadata.uid === owner.uid ? workload : undefined
}

/** A ReplicaSet owned by a Deployment resolves to the Deployment. */
function workloadOf(view: View, pod: Pod, owner: OwnerReference): Workload | undefined {
  const workload = found(view, pod.metadata.namespace ?? '', owner)
  const above = workload && controllerOf(workload)
  return above?.kind === 'Deployment' ? found(view, pod.metadata.namespace ?? '', above) : workload
}

interface Scale {
  readonly replicas: number
  readonly unmanaged: readonly string[]
}

/** The total desired replicas of the Pods' controllers, or an error message. */
function scaleOf(view: View, pods: readonly Pod[]): Scale | string {
  const wanted = new Map<string, number>()
  const unmanaged: string[] = []
  for (const pod of pods) {
    const owner = controllerOf(pod)
    if (!owner) {
      unmanaged.push(pod.metadata.name)
      continue
    }
    const workload = workloadOf(view, pod, owner)
    if (!workload) return unscalable(pod, owner)
    wanted.set(workload.metadata.uid, workload.spec?.replicas ?? 1)
  }
  return { replicas: [...wanted.values()].reduce((sum, replicas) => sum + replicas, 0), unmanaged }
}

const PLURALS: Readonly<Record<string, string>> = { DaemonSet: 'daemonsets.apps', Job: 'jobs.batch' }

const unscalable = ({ metadata }: Pod, { kind }: OwnerReference): string =>
  PLURALS[kind]
    ? `${PLURALS[kind]} does not implement the scale subresource`
    : `found no controllers for pod ${JSON.stringify(metadata.name)}`

/** Returns an error message if the count cannot be determined. */
export function expectedOf(view: View, { spec }: PodDisruptionBudget, pods: readonly Pod[]): Expected | string {
  const { maxUnavailable, minAvailable } = spec
  if (maxUnavailable === undefined && typeof minAvailable !== 'string')
    return { pods: pods.length, healthy: minAvailable ?? 0, unmanaged: [] }
  const scale = scaleOf(view, pods)
  if (typeof scale === 'string') return scale
  const { replicas, unmanaged } = scale
  const share = scaledIntOrString(maxUnavailable ?? minAvailable ?? 0, replicas, true) ?? 0
  return { pods: replicas, healthy: maxUnavailable === undefined ? share : Math.max(0, replicas - share), unmanaged }
}
