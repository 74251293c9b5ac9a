/**
 * The three variants of a Pod's effective requests that the scheduler uses, in millicores, bytes and counts.
 *
 * Upstream: staging/src/k8s.io/component-helpers/resource/helpers.go
 * Left out: in-place resize status. The scheduler counts the requests in the spec, not the resources that the kubelet
 * has allocated.
 */

import { type Arithmetic, podResourceTotals, type ResourceAmounts } from '../api/pod-resources.ts'
import type { Pod, PodSpec } from '../api/types.generated.ts'
import { hasOwn } from '../std/own.ts'
import { type ResourceValues, unitsOf } from './resources.ts'

const UNITS: Arithmetic<number> = {
  parse: (text, resource) => unitsOf(resource, text),
  add: (a, b) => a + b,
  compare: (a, b) => a - b,
}

const isPodLevelResource = (resource: string): boolean =>
  resource === 'cpu' || resource === 'memory' || resource.startsWith('hugepages-')

function podLevelRequests({ resources }: PodSpec): ResourceAmounts | undefined {
  const supported = Object.entries(resources?.requests ?? {}).filter(([resource]) => isPodLevelResource(resource))
  return supported.length > 0 ? Object.fromEntries(supported) : undefined
}

function totalRequests(spec: PodSpec, containerDefaults: ResourceAmounts, podLevel?: ResourceAmounts): ResourceValues {
  const options = { containerDefaults, podLevel, overhead: spec.overhead }
  return Object.fromEntries(podResourceTotals(spec, 'requests', UNITS, options))
}

const NO_DEFAULTS: ResourceAmounts = {}

/** What a container without requests counts as when nodes are scored. */
const SCORING_DEFAULTS: ResourceAmounts = { cpu: '100m', memory: '200Mi' }

const missingDefaults = (requests: ResourceValues): ResourceAmounts =>
  Object.fromEntries(Object.entries(SCORING_DEFAULTS).filter(([resource]) => !hasOwn(requests, resource)))

export interface PodRequests {
  readonly requests: ResourceValues
  /** Includes the scoring defaults. */
  readonly nonZeroRequests: ResourceValues
  /** Like `nonZeroRequests`, but ignoring Pod-level requests, as upstream does for the Pod being scheduled. */
  readonly scoringRequests: ResourceValues
}

export function podRequests({ spec }: Pod): PodRequests {
  const podLevel = podLevelRequests(spec)
  const requests = totalRequests(spec, NO_DEFAULTS, podLevel)
  const scoringRequests = totalRequests(spec, SCORING_DEFAULTS)
  const nonZeroRequests = podLevel ? totalRequests(spec, missingDefaults(requests), podLevel) : scoringRequests
  return { requests, nonZeroRequests, scoringRequests }
}
