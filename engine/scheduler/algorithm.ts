/**
 * Chooses between two implementations of node filtering and scoring that give the same results: a cached one, and the
 * uncached reference that it is tested against.
 * The cached one reuses plugin results for similar Pods. Its indexes are updated in place, so a result is valid only
 * until the next query for another snapshot. `fast-path.long.test.ts` compares the two.
 */

import { optimizationsEnabled } from '../std/cache.ts'
import { cachedNodeList, type NodeList, uncachedNodeList } from './cache/node-list.ts'
import { searchOrder } from './cache/node-tree.ts'
import { cachedPodCounter, type PodCounter, uncachedPodCounter } from './cache/pod-counts.ts'
import type { Snapshot } from './cache/snapshot.ts'
import { cachedEvaluator } from './cached-evaluator.ts'
import type { CycleState } from './cycle-state.ts'
import { type NodeEvaluator, type PluginStatus, uncachedEvaluator } from './framework.ts'
import { type Simulator, simulator } from './nominator.ts'
import type { Cluster } from './plugin.ts'
import type { PodInfo } from './pod-info.ts'
import type { Profile } from './profile.ts'
import { getCachedSelector } from './selector-cache.ts'

export interface Algorithm {
  /** Returns the cluster with a hypothetical snapshot, for preemption and nominated Pods. */
  readonly simulate: Simulator
  readonly cluster: (state: CycleState) => Cluster
  /** Returns a status if a PreFilter plugin rejects the Pod. */
  readonly evaluatorFor: (profile: Profile, podInfo: PodInfo, cluster: Cluster) => NodeEvaluator | PluginStatus
  /** The cached node selector of an equivalent Pod, if it is still valid. */
  readonly cachedSelector?: (state: CycleState, podInfo: PodInfo) => NodeEvaluator['pick']
}

const clusterOf =
  (nodeListOf: (snapshot: Snapshot) => NodeList, podCounterOf: (snapshot: Snapshot) => PodCounter) =>
  ({ snapshot, services, view }: CycleState): Cluster => {
    const { nodes, changes } = nodeListOf(snapshot)
    const order = searchOrder(snapshot.zones)
    return { snapshot, services, view, nodes, changes, order, podCounter: podCounterOf(snapshot) }
  }

const cachedAlgorithm: Algorithm = {
  simulate: simulator(cachedPodCounter),
  cluster: clusterOf(cachedNodeList, cachedPodCounter),
  evaluatorFor: cachedEvaluator,
  cachedSelector: getCachedSelector,
}

export const uncachedAlgorithm: Algorithm = {
  simulate: simulator(uncachedPodCounter),
  cluster: clusterOf(uncachedNodeList, uncachedPodCounter),
  evaluatorFor: uncachedEvaluator,
}

export const defaultAlgorithm = (): Algorithm => (optimizationsEnabled() ? cachedAlgorithm : uncachedAlgorithm)
