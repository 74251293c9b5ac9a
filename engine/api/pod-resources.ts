/**
 * A Pod's effective requests and limits: the larger of the app containers' sum and the init containers' peak, both
 * including sidecars, plus overhead. Pod-level resources override the container values.
 *
 * Upstream: staging/src/k8s.io/component-helpers/resource/helpers.go
 */
import { addAmounts, compareAmounts, type QuantityString } from './quantity-strings.ts'
import type { Container, Pod, PodSpec } from './types.generated.ts'

export type ResourceAmounts = Readonly<Record<string, QuantityString>>

export type RequirementKind = 'requests' | 'limits'

/** How a component represents quantities: as text for the API, or as numbers for speed. */
export interface Arithmetic<Amount> {
  readonly parse: (text: QuantityString, resource: string) => Amount
  readonly add: (a: Amount, b: Amount) => Amount
  readonly compare: (a: Amount, b: Amount) => number
}

/** What counts besides the containers' own values. Components differ in this, as they do upstream. */
export interface PodResourcesOptions {
  /** Stands in for the resources that a container does not name. */
  readonly containerDefaults?: ResourceAmounts | undefined
  /** Replaces the containers' total. */
  readonly podLevel?: ResourceAmounts | undefined
  readonly overhead?: ResourceAmounts | undefined
}

type Totals<Amount> = Map<string, Amount>

/** Adds each quantity of `amounts` to `totals`, in place. */
export function addToTotals<Amount>(
  totals: Totals<Amount>,
  amounts: ResourceAmounts,
  { parse, add }: Arithmetic<Amount>,
): void {
  for (const [resource, text] of Object.entries(amounts)) {
    const amount = parse(text, resource)
    const sum = totals.get(resource)
    totals.set(resource, sum === undefined ? amount : add(sum, amount))
  }
}

function raiseTotals<Amount>(totals: Totals<Amount>, other: Totals<Amount>, { compare }: Arithmetic<Amount>): void {
  for (const [resource, amount] of other) {
    const highest = totals.get(resource)
    if (highest === undefined || compare(amount, highest) > 0) totals.set(resource, amount)
  }
}

/** Computes a Pod's requests or limits, by resource name. The spec need not be valid yet. */
export function podResourceTotals<Amount>(
  spec: Partial<PodSpec>,
  kind: RequirementKind,
  arithmetic: Arithmetic<Amount>,
  { containerDefaults, podLevel, overhead }: PodResourcesOptions = {},
): Totals<Amount> {
  const amountsOf = ({ resources }: Container): ResourceAmounts => ({ ...containerDefaults, ...resources?.[kind] })
  const totals: Totals<Amount> = new Map()
  for (const container of spec.containers ?? []) addToTotals(totals, amountsOf(container), arithmetic)

  // An init container runs together with the sidecars that start before it.
  let sidecars: Totals<Amount> = new Map()
  const initPeak: Totals<Amount> = new Map()
  for (const container of spec.initContainers ?? []) {
    const amounts = amountsOf(container)
    const concurrent = new Map(sidecars)
    addToTotals(concurrent, amounts, arithmetic)
    raiseTotals(initPeak, concurrent, arithmetic)
    if (container.restartPolicy !== 'Always') continue
    sidecars = concurrent
    addToTotals(totals, amounts, arithmetic)
  }
  raiseTotals(totals, initPeak, arithmetic)

  for (const [resource, text] of Object.entries(podLevel ?? {})) totals.set(resource, arithmetic.parse(text, resource))
  if (overhead) addToTotals(totals, overhead, arithmetic)
  return totals
}

const QUANTITY_STRINGS: Arithmetic<QuantityString> = { parse: (text) => text, add: addAmounts, compare: compareAmounts }

/** What the containers need together, without Pod-level resources and overhead. */
export const aggregateContainerResources = (spec: PodSpec, kind: RequirementKind): ResourceAmounts =>
  Object.fromEntries(podResourceTotals(spec, kind, QUANTITY_STRINGS))

/** What the whole Pod needs, as quotas and LimitRanges count it. */
export function effectivePodResources({ spec }: Pod, kind: RequirementKind): ResourceAmounts {
  const options = { podLevel: spec?.resources?.[kind], overhead: spec?.overhead }
  return Object.fromEntries(podResourceTotals(spec ?? {}, kind, QUANTITY_STRINGS, options))
}
