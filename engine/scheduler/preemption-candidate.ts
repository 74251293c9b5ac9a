/** A node on which preemption would make room for a Pod, and the Pods that it would evict. */

import type { Key } from '../api/object.ts'
import type { Pod } from '../api/types.generated.ts'
import type { Millis } from '../std/time.ts'
import type { CachedPod } from './cache/cached-pod.ts'

export interface Victim {
  readonly key: Key
  readonly pod: Pod
  readonly cachedPod: CachedPod
  readonly priority: number
  /** Undefined if the Pod has not started. */
  readonly started: Millis | undefined
}

export interface Candidate {
  readonly slot: number
  readonly node: string
  /** Highest priority first. */
  readonly victims: readonly Victim[]
  /** The number of victims whose eviction would violate a PodDisruptionBudget. */
  readonly violations: number
}
