/**
 * A Pod's total requests and limits, as the kubelet counts and reports them: without overhead.
 */

import { type Arithmetic, podResourceTotals } from '../../../api/pod-resources.ts'
import { amountOf, quantityOf } from '../../../api/quantity-units.ts'
import type { Container, Pod, PodStatus } from '../../../api/types.generated.ts'
import { boundedWeakCache } from '../../../std/cache.ts'
import { containersOf, initContainersOf } from '../kuberuntime/container-kind.ts'

export type ResourceList = Readonly<Record<string, string>>

type ResourceField = 'requests' | 'limits'

const resourceListOf = (container: Container, field: ResourceField): ResourceList =>
  (container.resources?.[field] as ResourceList) ?? EMPTY_LIST

const EMPTY_LIST: ResourceList = {}

const NUMBERS: Arithmetic<number> = { parse: amountOf, add: (a, b) => a + b, compare: (a, b) => a - b }

const total = ({ spec }: Pod, field: ResourceField): ReadonlyMap<string, number> =>
  podResourceTotals(spec, field, NUMBERS, { podLevel: spec.resources?.[field] })

/** Formats the totals. A single container's quantities keep their original spelling. */
function formatTotals(pod: Pod, field: ResourceField): ResourceList {
  const only = containersOf(pod).length === 1 && initContainersOf(pod).length === 0 && !pod.spec.resources
  if (only) return resourceListOf(containersOf(pod)[0]!, field)
  const amounts: Record<string, string> = {}
  for (const [resource, amount] of total(pod, field)) amounts[resource] = quantityOf(resource, amount)
  return amounts
}

export interface PodRequests {
  readonly milliCpu: number
  readonly memoryBytes: number
  readonly ephemeralBytes: number
}

/** The resources object of a single-container Pod. Pods of one template share it, so it is a good cache key. */
const onlyResources = ({ spec }: Pod): Container['resources'] =>
  spec.containers.length === 1 && !spec.initContainers && !spec.resources ? spec.containers[0]!.resources : undefined

/** Memoizes by the shared resources object if there is one, and otherwise by the Pod spec. */
function memoizeByResources<Answer>(compute: (pod: Pod) => Answer): (pod: Pod) => Answer {
  const cache = boundedWeakCache<object, { readonly answer: Answer }>()
  return (pod) => {
    const source = onlyResources(pod) ?? pod.spec
    const cached = cache.get(source)
    if (cached) return cached.answer
    const answer = compute(pod)
    cache.set(source, { answer })
    return answer
  }
}

/** The Pod's effective requests. */
export const podRequests = memoizeByResources((pod): PodRequests => {
  const requests = total(pod, 'requests')
  return {
    milliCpu: Math.round((requests.get('cpu') ?? 0) * 1000),
    memoryBytes: Math.round(requests.get('memory') ?? 0),
    ephemeralBytes: Math.round(requests.get('ephemeral-storage') ?? 0),
  }
})

type ResourceStatus = Pick<PodStatus, 'resources' | 'allocatedResources'>

const NO_RESOURCE_STATUS: ResourceStatus = { resources: {} }

const isEmpty = (amounts: ResourceList): boolean => Object.keys(amounts).length === 0

const hasNoResources = (pod: Pod): boolean =>
  !pod.spec.resources &&
  containersOf(pod).every(({ resources }) => !resources?.requests && !resources?.limits) &&
  initContainersOf(pod).every(({ resources }) => !resources?.requests && !resources?.limits)

/** The pod-level `resources` and `allocatedResources` of the status. */
export const podResourceStatus = memoizeByResources((pod): ResourceStatus => {
  if (hasNoResources(pod)) return NO_RESOURCE_STATUS
  const requests = formatTotals(pod, 'requests')
  const limits = formatTotals(pod, 'limits')
  return {
    ...(!isEmpty(requests) && { allocatedResources: requests }),
    resources: { ...(!isEmpty(limits) && { limits }), ...(!isEmpty(requests) && { requests }) },
  }
})
