/**
 * The NodeResourcesBalancedAllocation plugin scores a node by whether the Pod makes the utilization of its resources
 * more or less even.
 *
 * Upstream: pkg/scheduler/framework/plugins/noderesources/balanced_allocation.go
 */
import { amountOf } from '../amounts.ts'
import type { Plugin } from '../plugin.ts'
import { capacityFor, takenOf } from '../scored-amounts.ts'
import { CPU_AND_MEMORY, type WeightedResource } from '../scoring-strategy.ts'

export interface NodeResourcesBalancedAllocationArgs {
  readonly resources?: readonly WeightedResource[]
}

function deviation(shares: readonly number[]): number {
  if (shares.length < 2) return 0
  if (shares.length === 2) return Math.abs((shares[0]! - shares[1]!) / 2)
  const mean = shares.reduce((sum, share) => sum + share, 0) / shares.length
  const squares = shares.reduce((sum, share) => sum + (share - mean) * (share - mean), 0)
  return Math.sqrt(squares / shares.length)
}

/** 100 if all resources have the same utilization. */
const balance = (shares: readonly number[]): number => Math.trunc((1 - deviation(shares)) * 100)

/** An unchanged balance scores 75. */
const pointsFor = (withPod: number, without: number): number => Math.floor((withPod - without + 150) / 2)

export function nodeResourcesBalancedAllocation(args: NodeResourcesBalancedAllocationArgs): Plugin<unknown, true> {
  const resources = args.resources ?? CPU_AND_MEMORY
  return {
    name: 'NodeResourcesBalancedAllocation',
    looksAt: 'place',
    rate: ({ load }) => resources.some(({ name }) => amountOf(load.requests, name) > 0) || undefined,
    score({ load: { requests } }, place) {
      const withPod: number[] = []
      const without: number[] = []
      for (const { name } of resources) {
        const capacity = capacityFor(requests, name, place)
        if (capacity === 0) continue
        const taken = takenOf(name, place, place.usage.requests)
        withPod.push(Math.min((taken + amountOf(requests, name)) / capacity, 1))
        without.push(Math.min(taken / capacity, 1))
      }
      return pointsFor(balance(withPod), balance(without))
    },
  }
}
