/**
 * A Pod's effective requests and limits: the larger of the app containers' sum and the init containers' peak, both
 * including sidecars, plus overhead. Pod-level resources override the container values.
 *
 * Upstream: staging/src/k8s.io/component-helpers/resource/helpers.go
 */
import { own } from '../std/own.ts'
import { addAmounts, compareAmounts, type QuantityString } from './quantity-strings.ts'
import type { Container, Pod } from './types.generated.ts'

export type ResourceAmounts = Readonly<Record<string, QuantityString>>

type RequirementKind = 'requests' | 'limits'

const NOTHING: ResourceAmounts = {}

const amountsOf = ({ resources }: Pick<Container, 'resources'>, kind: RequirementKind): ResourceAmounts =>
  (resources?.[kind] as ResourceAmounts | undefined) ?? NOTHING

export const addResourceLists = (one: ResourceAmounts, other: ResourceAmounts): ResourceAmounts => {
  const sum: Record<string, QuantityString> = { ...one }
  for (const [name, amount] of Object.entries(other))
    sum[name] = own(sum, name) === undefined ? amount : addAmounts(sum[name]!, amount)
  return sum
}

const maxResourceList = (one: ResourceAmounts, other: ResourceAmounts): ResourceAmounts => {
  const max: Record<string, QuantityString> = { ...one }
  for (const [name, amount] of Object.entries(other))
    if (own(max, name) === undefined || compareAmounts(max[name]!, amount) < 0) max[name] = amount
  return max
}

export function effectivePodResources({ spec }: Pod, kind: RequirementKind): ResourceAmounts {
  let [sidecars, peak] = [NOTHING, NOTHING]
  for (const container of spec?.initContainers ?? []) {
    const concurrent = addResourceLists(sidecars, amountsOf(container, kind))
    peak = maxResourceList(peak, concurrent)
    if (container.restartPolicy === 'Always') sidecars = concurrent
  }
  const running = (spec?.containers ?? []).reduce((sum, one) => addResourceLists(sum, amountsOf(one, kind)), sidecars)
  const total = { ...maxResourceList(running, peak), ...amountsOf(spec ?? {}, kind) }
  return spec?.overhead ? addResourceLists(total, spec.overhead as ResourceAmounts) : total
}
