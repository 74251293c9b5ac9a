/** Says which workload a Pod belongs to, and whether the other Pods of that workload can stand for it. */

import { controllerOf, type KubeObject, keyFor, keyOf } from '../../../api/object.ts'
import type { Pod } from '../../../api/types.generated.ts'
import { JOB_COMPLETION_INDEX } from '../../../api/well-known-names.ts'
import { ownerTitle } from '../../../cluster/pod-workloads.ts'
import type { World } from '../../../cluster/world.ts'
import { getObject } from '../../../etcd/store.ts'

/**
 * The title of the Pod's top-level controller, such as `Deployment default/web`. A Pod without one is a workload of its
 * own, together with those that have the same `generateName`.
 */
export function workloadOfPod(world: World, pod: Pod): string {
  const { namespace, generateName } = pod.metadata
  const owner = controllerOf(pod)
  if (!owner) return generateName ? `Pod ${keyFor(namespace, generateName)}*` : `Pod ${keyOf(pod)}`
  const job = owner.kind === 'Job' && getObject(world.server.store, 'jobs.batch', keyFor(namespace, owner.name))
  const cronJob = job && controllerOf(job)
  return cronJob ? `${cronJob.kind} ${keyFor(namespace, cronJob.name)}` : ownerTitle(world, pod)
}

/** Equal for interchangeable Pods. Each Pod of a StatefulSet, and each index of an Indexed Job, has its own identity. */
export function identityOfPod(world: World, pod: Pod): string {
  if (controllerOf(pod)?.kind === 'StatefulSet') return `Pod ${keyOf(pod)}`
  const workload = workloadOfPod(world, pod)
  const index = pod.metadata.annotations?.[JOB_COMPLETION_INDEX]
  return index === undefined ? workload : `index ${index} of ${workload}`
}

/** The title of the workload that a Pod, a ReplicaSet or a Job belongs to. Any other object has its own title. */
export function workloadOfObject(world: World, object: KubeObject): string {
  if (object.kind === 'Pod') return workloadOfPod(world, object as Pod)
  const owner = ['ReplicaSet', 'Job'].includes(object.kind) && controllerOf(object)
  return owner ? `${owner.kind} ${keyFor(object.metadata.namespace, owner.name)}` : `${object.kind} ${keyOf(object)}`
}
