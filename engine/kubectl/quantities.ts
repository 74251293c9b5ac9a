/** Formats a resource quantity in its canonical form. */
import { parseQuantity, quantityText } from '../std/quantity.ts'

export function canonicalQuantity(text: string): string {
  const quantity = parseQuantity(text)
  return quantity === undefined ? text : quantityText(quantity)
}
