/**
 * How many Pods a budget is about, and how many of them have to be well. A share, or a number that may be away, is one of what the Pods'
 * workloads want, and not of the Pods that happen to be there.
 *
 * Upstream: pkg/controller/disruption/disruption.go (getExpectedPodCount)
 * Left out: workloads of custom resources, which upstream asks by their scale subresource.
 */
import { controllerOf, type KubeObject, keyFor, type OwnerReference, type ResourceName } from '../../api/object.ts'
import type { Pod, PodDisruptionBudget } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { scaledIntOrString } from '../../std/int-or-string.ts'

export interface Expected {
  readonly pods: number
  readonly healthy: number
  /** Pods that no workload keeps. */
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

/** A ReplicaSet of a Deployment wants what the Deployment wants. */
function workloadOf(view: View, pod: Pod, owner: OwnerReference): Workload | undefined {
  const workload = found(view, pod.metadata.namespace ?? '', owner)
  const above = workload && controllerOf(workload)
  return above?.kind === 'Deployment' ? found(view, pod.metadata.namespace ?? '', above) : workload
}

interface Scale {
  readonly replicas: number
  readonly unmanaged: readonly string[]
}

/** What all workloads of the Pods want together, or a sentence that says why that is not known. */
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

/** A sentence when it cannot be worked out. */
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
