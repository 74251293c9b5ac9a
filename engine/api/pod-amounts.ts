/**
 * A Pod's effective requests and limits: the larger of the app containers' sum and the init containers' peak, both
 * including sidecars, plus overhead. Pod-level resources override the container values.
 *
 * Upstream: staging/src/k8s.io/component-helpers/resource/helpers.go
 */
import { type Amount, addAmounts, compareAmounts } from './amounts.ts'
import type { Container, Pod } from './types.generated.ts'

export type Amounts = Readonly<Record<string, Amount>>

type Which = 'requests' | 'limits'

const NOTHING: Amounts = {}

const amountsOf = ({ resources }: Pick<Container, 'resources'>, which: Which): Amounts =>
  (resources?.[which] as Amounts | undefined) ?? NOTHING

export const sumOfAmounts = (one: Amounts, other: Amounts): Amounts => {
  const sum: Record<string, Amount> = { ...one }
  for (const [name, amount] of Object.entries(other))
    sum[name] = sum[name] === undefined ? amount : addAmounts(sum[name], amount)
  return sum
}

const greatest = (one: Amounts, other: Amounts): Amounts => {
  const most: Record<string, Amount> = { ...one }
  for (const [name, amount] of Object.entries(other))
    if (most[name] === undefined || compareAmounts(most[name], amount) < 0) most[name] = amount
  return most
}

export function wholePodAmounts({ spec }: Pod, which: Which): Amounts {
  let [sidecars, peak] = [NOTHING, NOTHING]
  for (const container of spec?.initContainers ?? []) {
    const meanwhile = sumOfAmounts(sidecars, amountsOf(container, which))
    peak = greatest(peak, meanwhile)
    if (container.restartPolicy === 'Always') sidecars = meanwhile
  }
  const running = (spec?.containers ?? []).reduce((sum, one) => sumOfAmounts(sum, amountsOf(one, which)), sidecars)
  const whole = { ...greatest(running, peak), ...amountsOf(spec ?? {}, which) }
  return spec?.overhead ? sumOfAmounts(whole, spec.overhead as Amounts) : whole
}
