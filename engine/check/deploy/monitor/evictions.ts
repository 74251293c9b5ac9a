/**
 * Evicts Pods as `kubectl drain` does, while their workloads are monitored.
 *
 * Upstream: k8s.io/kubectl/pkg/drain (evictPods)
 */
import type { Pod } from '../../../api/types.generated.ts'
import { evictPods } from '../../../cluster/evict-pods.ts'
import { allPods } from '../../../cluster/world.ts'
import { type Millis, seconds } from '../../../std/time.ts'
import { evict } from './requests.ts'
import { intervene, runMonitored, type WorkloadMonitor } from './tracks.ts'

/** How long kubectl waits before it repeats a refused eviction. */
export const EVICTION_RETRY: Millis = seconds(5)

interface RetryOptions {
  readonly timeout: Millis
  /** Asked before each round of evictions. */
  readonly keepsTrying: () => boolean
  /** Ends the wait after a round early. */
  readonly isDone?: () => boolean
}

/** Repeats the evictions of these Pods, and of none that arrives later. Returns the last refusal for each Pod, by uid. */
export function evictWithRetries(
  monitor: WorkloadMonitor,
  pods: readonly Pod[],
  { timeout, keepsTrying, isDone }: RetryOptions,
): ReadonlyMap<string, string> {
  const targets = new Set(pods.map(({ metadata }) => metadata.uid))
  const refusals = new Map<string, string>()
  const deadline = monitor.world.now + timeout
  while (keepsTrying() && monitor.world.now < deadline) {
    const remaining = allPods(monitor.world).filter(({ metadata }) => targets.has(metadata.uid))
    const { world, refused } = evictPods(monitor.world, remaining, evict)
    for (const [pod, reason] of refused) refusals.set(pod.metadata.uid, reason)
    intervene(monitor, world)
    runMonitored(monitor, world.now + EVICTION_RETRY, isDone)
  }
  return refusals
}
