/** Python's `float`. A number with a fraction is a float already, so only a whole one needs a wrapper. */

export interface WholeFloat {
  readonly float: number
}

export const toFloat = (value: number): number | WholeFloat => (Number.isInteger(value) ? { float: value } : value)

export const isWholeFloat = (value: unknown): value is WholeFloat =>
  typeof value === 'object' && value !== null && 'float' in value

export const isFloat = (value: unknown): boolean =>
  isWholeFloat(value) || (typeof value === 'number' && !Number.isInteger(value))

export const unwrapFloat = <T>(value: T | WholeFloat): T | number => (isWholeFloat(value) ? value.float : value)

export function formatFloat(value: number): string {
  if (!Number.isFinite(value)) return String(value).toLowerCase().replace('infinity', 'inf')
  if (Object.is(value, -0)) return '-0.0'
  const size = Math.abs(value)
  if (size >= 1e16 || (size > 0 && size < 1e-4)) return value.toExponential().replace(/e([-+])(\d)$/, 'e$10$2')
  return Number.isInteger(value) ? value.toFixed(1) : String(value)
}
