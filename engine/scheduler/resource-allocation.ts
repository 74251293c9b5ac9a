/**
 * The allocatable and requested amounts that resource-based Score plugins use.
 *
 * Upstream: pkg/scheduler/framework/plugins/noderesources/resource_allocation.go
 */

import type { NodeState } from './cache/node-list.ts'
import { type Resources, resourceValue } from './resources.ts'

const isCpuOrMemory = (resource: string): boolean => resource === 'cpu' || resource === 'memory'

const isScalar = (resource: string): boolean => !isCpuOrMemory(resource) && resource !== 'ephemeral-storage'

/**
 * The node's allocatable amount. It is 0 for a scalar resource that the Pod does not request, which excludes it from
 * scoring.
 */
export const capacityFor = (pod: Resources, resource: string, { nodeInfo }: NodeState): number =>
  resourceValue(pod, resource) === 0 && isScalar(resource) ? 0 : resourceValue(nodeInfo.allocatable, resource)

/** CPU and memory come from `nodeRequests`; other resources from the actual requests. */
export const requestedOnNode = (resource: string, { usage }: NodeState, nodeRequests: Resources): number =>
  resourceValue(isCpuOrMemory(resource) ? nodeRequests : usage.requests, resource)

interface Ignored {
  readonly ignoredResources?: readonly string[]
  readonly ignoredResourceGroups?: readonly string[]
}

/** Whether the configuration tells the scheduler to ignore this extended resource. */
export function isIgnoredResource({ ignoredResources, ignoredResourceGroups }: Ignored, resource: string): boolean {
  if (!resource.includes('/')) return false
  const group = resource.slice(0, resource.indexOf('/'))
  return (ignoredResources?.includes(resource) || ignoredResourceGroups?.includes(group)) ?? false
}
