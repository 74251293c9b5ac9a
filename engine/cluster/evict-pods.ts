/** One round of a drain. The caller decides who sends the requests, and when to repeat them. */
import { controllerOf, isDeleting } from '../api/object.ts'
import type { Pod } from '../api/types.generated.ts'
import { MIRROR_POD_ANNOTATION } from '../api/well-known-names.ts'
import type { World } from './world.ts'

export const isDaemonPod = (pod: Pod): boolean => controllerOf(pod)?.kind === 'DaemonSet'

/** Whether a drain has to move the Pod. The Pods of DaemonSets and mirror Pods belong to their node. */
export const needsEviction = (pod: Pod): boolean =>
  !isDaemonPod(pod) && !pod.metadata.annotations?.[MIRROR_POD_ANNOTATION]

/** Requests one eviction. Also returns the reason if it is refused. */
export type Evictor = (world: World, pod: Pod) => readonly [World, string | undefined]

interface EvictionRound {
  readonly world: World
  readonly evicted: readonly Pod[]
  readonly refused: ReadonlyMap<Pod, string>
}

/** Tries once to evict each Pod that is not terminating yet. */
export function evictPods(start: World, pods: readonly Pod[], evict: Evictor): EvictionRound {
  let world = start
  const evicted: Pod[] = []
  const refused = new Map<Pod, string>()
  for (const pod of pods.filter((one) => !isDeleting(one))) {
    const [next, refusal] = evict(world, pod)
    if (refusal === undefined) evicted.push(pod)
    else refused.set(pod, refusal)
    world = next
  }
  return { world, evicted, refused }
}
