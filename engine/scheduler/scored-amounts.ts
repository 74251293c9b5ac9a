/**
 * The amounts that scoring by resources works with: what would be requested of a node with the Pod on it, and what the
 * node has.
 *
 * Upstream: pkg/scheduler/framework/plugins/noderesources/resource_allocation.go
 */
import { type Amounts, amountOf } from './amounts.ts'
import type { Place } from './cache/places.ts'

const isCountedApart = (resource: string): boolean => resource === 'cpu' || resource === 'memory'

const isOther = (resource: string): boolean => !isCountedApart(resource) && resource !== 'ephemeral-storage'

/** What the node has of a resource; 0 where the resource does not count for this Pod. */
export const capacityFor = (pod: Amounts, resource: string, { facts }: Place): number =>
  amountOf(pod, resource) === 0 && isOther(resource) ? 0 : amountOf(facts.allocatable, resource)

/** `counted` is what the Pods there count for cpu and memory; of everything else it is what they request. */
export const takenOf = (resource: string, { usage }: Place, counted: Amounts): number =>
  amountOf(isCountedApart(resource) ? counted : usage.requests, resource)

interface Ignored {
  readonly ignoredResources?: readonly string[]
  readonly ignoredResourceGroups?: readonly string[]
}

/** Extended resources that somebody else than the scheduler watches over. */
export function isLeftToOthers({ ignoredResources, ignoredResourceGroups }: Ignored, resource: string): boolean {
  if (!resource.includes('/')) return false
  const group = resource.slice(0, resource.indexOf('/'))
  return (ignoredResources?.includes(resource) || ignoredResourceGroups?.includes(group)) ?? false
}
