/**
 * Consumable capacity: each claim on a shared device consumes the capacity it requests, rounded up according to the
 * driver's request policy.
 *
 * Upstream: staging/src/k8s.io/dynamic-resource-allocation/structured/internal/incubating/consumable_capacity.go
 */
import type { CapacityRequestPolicy, CapacityRequestPolicyRange, Device } from '../../api/types.generated.ts'
import { addQuantities, compareQuantities, type Quantity, quantityOf, valueOfQuantity } from '../../std/quantity.ts'

/** Quantities by capacity name. */
export type Share = Readonly<Record<string, Quantity>>

function upToStep(asked: Quantity, { min, step }: CapacityRequestPolicyRange): Quantity {
  const least = quantityOf(min)
  if (compareQuantities(asked, least) <= 0) return least
  if (step === undefined) return asked
  const [from, width] = [valueOfQuantity(least), valueOfQuantity(quantityOf(step))]
  const steps = Math.ceil((valueOfQuantity(asked) - from) / width)
  return { amount: from + steps * width, exponent: 0, format: 'BinarySI' }
}

function roundedUp(asked: Quantity, { validRange, validValues = [] }: CapacityRequestPolicy): Quantity {
  if (validRange) return upToStep(asked, validRange)
  const enough = validValues.map(quantityOf).filter((value) => compareQuantities(value, asked) >= 0)
  return enough.sort(compareQuantities)[0] ?? asked
}

function isHandedOut(amount: Quantity, policy: CapacityRequestPolicy): boolean {
  const isSame = (text: string) => compareQuantities(quantityOf(text), amount) === 0
  const { default: usual, validRange, validValues } = policy
  if (usual !== undefined && isSame(usual)) return true
  if (validRange) return validRange.max === undefined || compareQuantities(amount, quantityOf(validRange.max)) <= 0
  return validValues === undefined || validValues.some(isSame)
}

/** Returns undefined if the device lacks a requested capacity or the request violates its policy. */
export function shareOf({ capacity = {} }: Device, asked: Readonly<Record<string, string>> = {}): Share | undefined {
  if (Object.keys(asked).some((name) => capacity[name] === undefined)) return undefined
  const share: Record<string, Quantity> = {}
  for (const [name, { value, requestPolicy = {} }] of Object.entries(capacity)) {
    const wanted = asked[name]
    const amount =
      wanted === undefined ? quantityOf(requestPolicy.default ?? value) : roundedUp(quantityOf(wanted), requestPolicy)
    if (!isHandedOut(amount, requestPolicy)) return undefined
    share[name] = amount
  }
  return share
}

const NOTHING = quantityOf('0')

export const hasEnough = ({ capacity = {} }: Device, shares: readonly Share[]): boolean =>
  Object.entries(capacity).every(([name, { value }]) => {
    const taken = shares.reduce((sum, share) => addQuantities(sum, share[name] ?? NOTHING), NOTHING)
    return compareQuantities(taken, quantityOf(value)) <= 0
  })
