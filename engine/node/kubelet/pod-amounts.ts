/**
 * Computes a Pod's total requests and limits: the sum over its containers and sidecars or the peak during
 * initialization, whichever is higher. Pod-level resources override it.
 *
 * Upstream: staging/src/k8s.io/component-helpers/resource/helpers.go
 */

import { amountOf, quantityOf } from '../../api/quantity-units.ts'
import type { Container, Pod, PodStatus } from '../../api/types.generated.ts'
import { forgetful } from '../../std/remembered.ts'
import { containersOf, initContainersOf, isSidecar } from './container-kind.ts'

export type Amounts = Readonly<Record<string, string>>

type Which = 'requests' | 'limits'

const claim = (container: Container, which: Which): Amounts => (container.resources?.[which] as Amounts) ?? NOTHING

const NOTHING: Amounts = {}

function add(into: Map<string, number>, amounts: Amounts): void {
  for (const [resource, amount] of Object.entries(amounts))
    into.set(resource, (into.get(resource) ?? 0) + amountOf(amount))
}

function raise(into: Map<string, number>, other: ReadonlyMap<string, number>): void {
  for (const [resource, amount] of other) into.set(resource, Math.max(into.get(resource) ?? 0, amount))
}

function total(pod: Pod, which: Which): Map<string, number> {
  const sum = new Map<string, number>()
  for (const container of containersOf(pod)) add(sum, claim(container, which))
  const sidecars = new Map<string, number>()
  const most = new Map<string, number>()
  for (const container of initContainersOf(pod)) {
    if (isSidecar(container)) {
      add(sum, claim(container, which))
      add(sidecars, claim(container, which))
      raise(most, sidecars)
    } else {
      const needed = new Map(sidecars)
      add(needed, claim(container, which))
      raise(most, needed)
    }
  }
  raise(sum, most)
  const whole = pod.spec.resources?.[which] as Amounts | undefined
  for (const [resource, amount] of Object.entries(whole ?? NOTHING)) sum.set(resource, amountOf(amount))
  return sum
}

/** Formats the totals. A single container's quantities keep their original spelling. */
function written(pod: Pod, which: Which): Amounts {
  const only = containersOf(pod).length === 1 && initContainersOf(pod).length === 0 && !pod.spec.resources
  if (only) return claim(containersOf(pod)[0]!, which)
  const amounts: Record<string, string> = {}
  for (const [resource, amount] of total(pod, which)) amounts[resource] = quantityOf(resource, amount)
  return amounts
}

export interface Claim {
  readonly milliCpu: number
  readonly memoryBytes: number
  readonly ephemeralBytes: number
}

/** The resources object of a single-container Pod. Pods of one template share it, so it is a good cache key. */
const onlyResources = ({ spec }: Pod): Container['resources'] =>
  spec.containers.length === 1 && !spec.initContainers && !spec.resources ? spec.containers[0]!.resources : undefined

/** Memoizes by the shared resources object if there is one, and otherwise by the Pod spec. */
function rememberedOf<Answer>(compute: (pod: Pod) => Answer): (pod: Pod) => Answer {
  const answers = forgetful<object, { readonly answer: Answer }>()
  return (pod) => {
    const source = onlyResources(pod) ?? pod.spec
    const known = answers.get(source)
    if (known) return known.answer
    const answer = compute(pod)
    answers.set(source, { answer })
    return answer
  }
}

/** The Pod's effective requests. */
export const claimOf = rememberedOf((pod): Claim => {
  const requests = total(pod, 'requests')
  return {
    milliCpu: Math.round((requests.get('cpu') ?? 0) * 1000),
    memoryBytes: Math.round(requests.get('memory') ?? 0),
    ephemeralBytes: Math.round(requests.get('ephemeral-storage') ?? 0),
  }
})

type Share = Pick<PodStatus, 'resources' | 'allocatedResources'>

const NO_AMOUNTS: Share = { resources: {} }

const isEmpty = (amounts: Amounts): boolean => Object.keys(amounts).length === 0

const asksNothing = (pod: Pod): boolean =>
  !pod.spec.resources &&
  containersOf(pod).every(({ resources }) => !resources?.requests && !resources?.limits) &&
  initContainersOf(pod).every(({ resources }) => !resources?.requests && !resources?.limits)

/** The pod-level `resources` and `allocatedResources` of the status. */
export const podAmounts = rememberedOf((pod): Share => {
  if (asksNothing(pod)) return NO_AMOUNTS
  const requests = written(pod, 'requests')
  const limits = written(pod, 'limits')
  return {
    ...(!isEmpty(requests) && { allocatedResources: requests }),
    resources: { ...(!isEmpty(limits) && { limits }), ...(!isEmpty(requests) && { requests }) },
  }
})
