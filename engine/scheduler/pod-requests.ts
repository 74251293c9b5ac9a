/**
 * Computes a Pod's effective requests from its containers, init containers, sidecars and overhead. Pod-level requests
 * replace the container sum.
 *
 * Upstream: staging/src/k8s.io/component-helpers/resource/helpers.go
 * Left out: in-place resize status. The scheduler counts the requests in the spec, not the resources that the kubelet
 * has allocated.
 */

import type { Container, Pod, PodSpec } from '../api/types.generated.ts'
import { hasOwn, own } from '../std/own.ts'
import type { Quantities } from './resources.ts'
import { parseResourceList, type ResourceValues, unitsOf } from './resources.ts'

type Sum = Record<string, number>

const NONE: readonly Container[] = []

function addTo(sum: Sum, numbers: ResourceValues): void {
  for (const resource in numbers) sum[resource] = (own(sum, resource) ?? 0) + numbers[resource]!
}

function raiseTo(sum: Sum, numbers: ResourceValues): void {
  for (const resource in numbers) sum[resource] = Math.max(own(sum, resource) ?? 0, numbers[resource]!)
}

/** `defaults` applies to resources that the container does not request. */
const requestsOf = (container: Container, defaults: ResourceValues): ResourceValues => ({
  ...defaults,
  ...parseResourceList(container.resources?.requests),
})

/** The peak requests while the init containers run. */
function initRequests(spec: PodSpec, defaults: ResourceValues, sidecars: Sum): Sum {
  const peak: Sum = {}
  for (const container of spec.initContainers ?? NONE) {
    const requests = requestsOf(container, defaults)
    const concurrent: Sum = { ...sidecars }
    addTo(concurrent, requests)
    raiseTo(peak, concurrent)
    if (container.restartPolicy === 'Always') addTo(sidecars, requests)
  }
  return peak
}

function containerRequests(spec: PodSpec, defaults: ResourceValues): Sum {
  const sidecars: Sum = {}
  const peak = initRequests(spec, defaults, sidecars)
  const sum: Sum = sidecars
  for (const container of spec.containers) addTo(sum, requestsOf(container, defaults))
  raiseTo(sum, peak)
  return sum
}

const isPodLevelResource = (resource: string): boolean =>
  resource === 'cpu' || resource === 'memory' || resource.startsWith('hugepages-')

function podLevelRequests(requests: Quantities | undefined): ResourceValues | undefined {
  let numbers: Record<string, number> | undefined
  for (const resource in requests)
    if (isPodLevelResource(resource)) (numbers ??= {})[resource] = unitsOf(resource, requests[resource]!)
  return numbers
}

function totalRequests(spec: PodSpec, defaults: ResourceValues, podLevel: ResourceValues | undefined): Sum {
  const sum = { ...containerRequests(spec, defaults), ...podLevel }
  if (spec.overhead) addTo(sum, parseResourceList(spec.overhead))
  return sum
}

const NO_DEFAULTS: ResourceValues = {}

/** The scoring defaults for a container without requests: 100m and 200 MiB. */
const SCORING_DEFAULTS: ResourceValues = { cpu: 100, memory: 200 * 1024 * 1024 }

function missingDefaults(requests: ResourceValues, podLevel: ResourceValues | undefined): ResourceValues {
  if (!podLevel) return SCORING_DEFAULTS
  return Object.fromEntries(Object.entries(SCORING_DEFAULTS).filter(([resource]) => !hasOwn(requests, resource)))
}

export interface PodRequests {
  readonly requests: ResourceValues
  /** Includes the scoring defaults. */
  readonly nonZeroRequests: ResourceValues
  /** Like `counted`, but ignoring Pod-level requests, as upstream does for the Pod being scheduled. */
  readonly scoringRequests: ResourceValues
}

export function podRequests({ spec }: Pod): PodRequests {
  const podLevel = podLevelRequests(spec.resources?.requests)
  const requests = totalRequests(spec, NO_DEFAULTS, podLevel)
  const scoringRequests = totalRequests(spec, SCORING_DEFAULTS, undefined)
  const nonZeroRequests = podLevel
    ? totalRequests(spec, missingDefaults(requests, podLevel), podLevel)
    : scoringRequests
  return { requests, nonZeroRequests, scoringRequests }
}
