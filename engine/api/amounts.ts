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

export type Amount = string

export const compareAmounts = (a: Amount, b: Amount): number =>
  a === b ? 0 : compareQuantities(quantityOf(a), quantityOf(b))

export const addAmounts = (a: Amount, b: Amount): Amount => quantityText(addQuantities(quantityOf(a), quantityOf(b)))

export const subtractAmounts = (a: Amount, b: Amount): Amount =>
  quantityText(subtractQuantities(quantityOf(a), quantityOf(b)))

export const isZeroAmount = (amount: Amount): boolean => isZeroQuantity(quantityOf(amount))

export const isNegativeAmount = (amount: Amount): boolean => quantityOf(amount).amount < 0

export const isPositiveAmount = (amount: Amount): boolean => quantityOf(amount).amount > 0

const MOST_THOUSANDTHS = 2 ** 63

/** Upstream compares milli-values, so a quantity that overflows them is not an integer. */
export function isWholeAmount(amount: Amount): boolean {
  const thousandths = milliValueOfQuantity(quantityOf(amount))
  return thousandths < MOST_THOUSANDTHS && thousandths % 1000 === 0
}

/**
 * Whether the quantity has a fractional byte. On milli-value overflow, decimal quantities pass, and binary ones depend
 * on the wrapped int64, as upstream.
 */
export function isFractionalAmount(amount: Amount): boolean {
  const quantity = quantityOf(amount)
  const thousandths = milliValueOfQuantity(quantity)
  if (thousandths < MOST_THOUSANDTHS) return thousandths % 1000 !== 0
  return quantity.format === 'BinarySI' && BigInt.asIntN(64, BigInt(valueOfQuantity(quantity)) * 1000n) % 1000n !== 0n
}

/** Used to check hugepage sizes. */
export function isMultipleOfAmount(amount: Amount, unit: Amount): boolean {
  const size = valueOfQuantity(quantityOf(unit))
  return size > 0 && valueOfQuantity(quantityOf(amount)) % size === 0
}

/** Rounds quantities up to milli precision. */
export function roundedAmounts(amounts: Readonly<Record<string, Amount>>): Readonly<Record<string, Amount>> {
  let rounded: Record<string, Amount> | undefined
  for (const [name, amount] of Object.entries(amounts)) {
    const text = roundedAmount(amount)
    if (text !== amount) (rounded ??= { ...amounts })[name] = text
  }
  return rounded ?? amounts
}

function roundedAmount(amount: Amount): Amount {
  const from = quantityOf(amount)
  const rounded = roundedQuantity(from, -3)
  return rounded === from ? amount : quantityText(rounded)
}
