/**
 * LeastAllocated, the default scoring strategy: emptier nodes score higher. The others are in
 * configured/scoring-strategies.ts.
 *
 * Upstream: pkg/scheduler/framework/plugins/noderesources/least_allocated.go
 */

import type { NodeState } from './cache/node-list.ts'
import { capacityFor, requestedOnNode } from './resource-allocation.ts'
import { type Resources, resourceValue } from './resources.ts'

export interface WeightedResource {
  readonly name: string
  readonly weight?: number
}

/** Scores one resource. */
export type ResourceScoreFunction = (requested: number, capacity: number) => number

export const leastAllocated: ResourceScoreFunction = (requested, capacity) =>
  requested > capacity ? 0 : Math.trunc(((capacity - requested) * 100) / capacity)

/** The weighted mean of the per-resource scores, with the Pod added to the node. */
export type ResourceScorer = (pod: Resources, nodeState: NodeState) => number

export const CPU_AND_MEMORY: readonly WeightedResource[] = [{ name: 'cpu' }, { name: 'memory' }]

export function weightedMean(
  resources = CPU_AND_MEMORY,
  scoreResource = leastAllocated,
  isCounted = (_points: number): boolean => true,
  round = Math.trunc,
): ResourceScorer {
  return (pod, nodeState) => {
    let sum = 0
    let weights = 0
    for (const { name, weight = 1 } of resources) {
      const capacity = capacityFor(pod, name, nodeState)
      if (capacity === 0) continue
      const points = scoreResource(
        requestedOnNode(name, nodeState, nodeState.usage.nonZeroRequests) + resourceValue(pod, name),
        capacity,
      )
      if (!isCounted(points)) continue
      sum += points * weight
      weights += weight
    }
    return weights === 0 ? 0 : round(sum / weights)
  }
}
