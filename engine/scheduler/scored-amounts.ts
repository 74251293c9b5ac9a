/**
 * The allocatable and requested amounts that resource-based Score plugins use.
 *
 * Upstream: pkg/scheduler/framework/plugins/noderesources/resource_allocation.go
 */
import { type Amounts, amountOf } from './amounts.ts'
import type { Place } from './cache/places.ts'

const isCountedApart = (resource: string): boolean => resource === 'cpu' || resource === 'memory'

const isOther = (resource: string): boolean => !isCountedApart(resource) && resource !== 'ephemeral-storage'

/**
 * The node's allocatable amount. It is 0 for a scalar resource that the Pod does not request, which excludes it from
 * scoring.
 */
export const capacityFor = (pod: Amounts, resource: string, { facts }: Place): number =>
  amountOf(pod, resource) === 0 && isOther(resource) ? 0 : amountOf(facts.allocatable, resource)

/** CPU and memory come from `counted`; other resources from the actual requests. */
export const takenOf = (resource: string, { usage }: Place, counted: Amounts): number =>
  amountOf(isCountedApart(resource) ? counted : usage.requests, resource)

interface Ignored {
  readonly ignoredResources?: readonly string[]
  readonly ignoredResourceGroups?: readonly string[]
}

/** Whether the configuration tells the scheduler to ignore this extended resource. */
export function isLeftToOthers({ ignoredResources, ignoredResourceGroups }: Ignored, resource: string): boolean {
  if (!resource.includes('/')) return false
  const group = resource.slice(0, resource.indexOf('/'))
  return (ignoredResources?.includes(resource) || ignoredResourceGroups?.includes(group)) ?? false
}
