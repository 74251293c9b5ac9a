/**
 * Computes a Pod's effective requests from its containers, init containers, sidecars and overhead. Pod-level requests
 * replace the container sum.
 *
 * Upstream: staging/src/k8s.io/component-helpers/resource/helpers.go
 * Left out: in-place resize status. The scheduler counts the requests in the spec, not the resources that the kubelet
 * has allocated.
 */
import { type Numbers, numbersOf, unitsOf } from './amounts.ts'
import type { Container, Pod, PodSpec, Quantities } from './objects.ts'

type Sum = Record<string, number>

const NONE: readonly Container[] = []

function addTo(sum: Sum, numbers: Numbers): void {
  for (const resource in numbers) sum[resource] = (sum[resource] ?? 0) + numbers[resource]!
}

function raiseTo(sum: Sum, numbers: Numbers): void {
  for (const resource in numbers) sum[resource] = Math.max(sum[resource] ?? 0, numbers[resource]!)
}

/** `defaults` applies to resources that the container does not request. */
const requestsOf = (container: Container, missing: Numbers): Numbers => ({
  ...missing,
  ...numbersOf(container.resources?.requests),
})

/** The peak requests while the init containers run. */
function initRequests(spec: PodSpec, missing: Numbers, sidecars: Sum): Sum {
  const peak: Sum = {}
  for (const container of spec.initContainers ?? NONE) {
    const requests = requestsOf(container, missing)
    const meanwhile: Sum = { ...sidecars }
    addTo(meanwhile, requests)
    raiseTo(peak, meanwhile)
    if (container.restartPolicy === 'Always') addTo(sidecars, requests)
  }
  return peak
}

function containerRequests(spec: PodSpec, missing: Numbers): Sum {
  const sidecars: Sum = {}
  const peak = initRequests(spec, missing, sidecars)
  const sum: Sum = sidecars
  for (const container of spec.containers) addTo(sum, requestsOf(container, missing))
  raiseTo(sum, peak)
  return sum
}

const forWholePod = (resource: string): boolean =>
  resource === 'cpu' || resource === 'memory' || resource.startsWith('hugepages-')

function podLevelRequests(requests: Quantities | undefined): Numbers | undefined {
  let numbers: Record<string, number> | undefined
  for (const resource in requests)
    if (forWholePod(resource)) (numbers ??= {})[resource] = unitsOf(resource, requests[resource]!)
  return numbers
}

function totalRequests(spec: PodSpec, missing: Numbers, podLevel: Numbers | undefined): Sum {
  const sum = { ...containerRequests(spec, missing), ...podLevel }
  if (spec.overhead) addTo(sum, numbersOf(spec.overhead))
  return sum
}

const NO_DEFAULTS: Numbers = {}

/** The scoring defaults for a container without requests: 100m and 200 MiB. */
const SCORING_DEFAULTS: Numbers = { cpu: 100, memory: 200 * 1024 * 1024 }

function missingDefaults(requests: Numbers, podLevel: Numbers | undefined): Numbers {
  if (!podLevel) return SCORING_DEFAULTS
  return Object.fromEntries(Object.entries(SCORING_DEFAULTS).filter(([resource]) => !(resource in requests)))
}

export interface PodRequests {
  readonly requests: Numbers
  /** Includes the scoring defaults. */
  readonly counted: Numbers
  /** Like `counted`, but ignoring Pod-level requests, as upstream does for the Pod being scheduled. */
  readonly scored: Numbers
}

export function podRequests({ spec }: Pod): PodRequests {
  const podLevel = podLevelRequests(spec.resources?.requests)
  const requests = totalRequests(spec, NO_DEFAULTS, podLevel)
  const scored = totalRequests(spec, SCORING_DEFAULTS, undefined)
  const counted = podLevel ? totalRequests(spec, missingDefaults(requests, podLevel), podLevel) : scored
  return { requests, counted, scored }
}
