/** Arithmetic and checks on resource quantities in their canonical string form. */
import {
  addQuantities,
  compareQuantities,
  isZeroQuantity,
  milliValueOfQuantity,
  quantityOf,
  quantityText,
  roundedQuantity,
  subtractQuantities,
  valueOfQuantity,
} from '../std/quantity.ts'

export type QuantityString = string

export const compareAmounts = (a: QuantityString, b: QuantityString): number =>
  a === b ? 0 : compareQuantities(quantityOf(a), quantityOf(b))

export const addAmounts = (a: QuantityString, b: QuantityString): QuantityString =>
  quantityText(addQuantities(quantityOf(a), quantityOf(b)))

export const subtractAmounts = (a: QuantityString, b: QuantityString): QuantityString =>
  quantityText(subtractQuantities(quantityOf(a), quantityOf(b)))

export const isZeroAmount = (amount: QuantityString): boolean => isZeroQuantity(quantityOf(amount))

export const isNegativeAmount = (amount: QuantityString): boolean => quantityOf(amount).amount < 0

export const isPositiveAmount = (amount: QuantityString): boolean => quantityOf(amount).amount > 0

const MILLI_OVERFLOW = 2 ** 63

/** Upstream compares milli-values, so a quantity that overflows them is not an integer. */
export function isWholeAmount(amount: QuantityString): boolean {
  const milliValue = milliValueOfQuantity(quantityOf(amount))
  return milliValue < MILLI_OVERFLOW && milliValue % 1000 === 0
}

/**
 * Whether the quantity has a fractional byte. On milli-value overflow, decimal quantities pass, and binary ones depend
 * on the wrapped int64, as upstream.
 */
export function isFractionalAmount(amount: QuantityString): boolean {
  const quantity = quantityOf(amount)
  const milliValue = milliValueOfQuantity(quantity)
  if (milliValue < MILLI_OVERFLOW) return milliValue % 1000 !== 0
  return quantity.format === 'BinarySI' && BigInt.asIntN(64, BigInt(valueOfQuantity(quantity)) * 1000n) % 1000n !== 0n
}

/** Used to check hugepage sizes. */
export function isMultipleOfAmount(amount: QuantityString, unit: QuantityString): boolean {
  const size = valueOfQuantity(quantityOf(unit))
  return size > 0 && valueOfQuantity(quantityOf(amount)) % size === 0
}

/** Rounds quantities up to milli precision. */
export function roundedAmounts(
  amounts: Readonly<Record<string, QuantityString>>,
): Readonly<Record<string, QuantityString>> {
  let rounded: Record<string, QuantityString> | undefined
  for (const [name, amount] of Object.entries(amounts)) {
    const text = roundedAmount(amount)
    if (text !== amount) (rounded ??= { ...amounts })[name] = text
  }
  return rounded ?? amounts
}

function roundedAmount(amount: QuantityString): QuantityString {
  const from = quantityOf(amount)
  const rounded = roundedQuantity(from, -3)
  return rounded === from ? amount : quantityText(rounded)
}
