/**
 * The NodeResourcesBalancedAllocation plugin scores a node by whether the Pod makes the utilization of its resources
 * more or less even.
 *
 * Upstream: pkg/scheduler/framework/plugins/noderesources/balanced_allocation.go
 */

import type { Plugin } from '../plugin.ts'
import { capacityFor, requestedOnNode } from '../resource-allocation.ts'
import { resourceValue } from '../resources.ts'
import { CPU_AND_MEMORY, type WeightedResource } from '../scoring-strategy.ts'

export interface NodeResourcesBalancedAllocationArgs {
  readonly resources?: readonly WeightedResource[]
}

function deviation(fractions: readonly number[]): number {
  if (fractions.length < 2) return 0
  if (fractions.length === 2) return Math.abs((fractions[0]! - fractions[1]!) / 2)
  const mean = fractions.reduce((sum, fraction) => sum + fraction, 0) / fractions.length
  const squares = fractions.reduce((sum, fraction) => sum + (fraction - mean) * (fraction - mean), 0)
  return Math.sqrt(squares / fractions.length)
}

/** 100 if all resources have the same utilization. */
const balance = (fractions: readonly number[]): number => Math.trunc((1 - deviation(fractions)) * 100)

/** An unchanged balance scores 75. */
const scoreChange = (withPod: number, without: number): number => Math.floor((withPod - without + 150) / 2)

export function nodeResourcesBalancedAllocation(args: NodeResourcesBalancedAllocationArgs): Plugin<unknown, true> {
  const resources = args.resources ?? CPU_AND_MEMORY
  return {
    name: 'NodeResourcesBalancedAllocation',
    dependsOn: 'nodeAndPods',
    preScore: ({ usage }) => resources.some(({ name }) => resourceValue(usage.requests, name) > 0) || undefined,
    score({ usage: { requests } }, nodeState) {
      const withPod: number[] = []
      const without: number[] = []
      for (const { name } of resources) {
        const capacity = capacityFor(requests, name, nodeState)
        if (capacity === 0) continue
        const requested = requestedOnNode(name, nodeState, nodeState.usage.requests)
        withPod.push(Math.min((requested + resourceValue(requests, name)) / capacity, 1))
        without.push(Math.min(requested / capacity, 1))
      }
      return scoreChange(balance(withPod), balance(without))
    },
  }
}
