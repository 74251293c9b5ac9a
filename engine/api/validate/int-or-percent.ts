/**
 * Validation of values that are an integer or a percentage, such as maxSurge.
 *
 * Upstream: pkg/apis/apps/validation/validation.go (ValidatePositiveIntOrPercent, IsNotMoreThan100Percent)
 */
import { type Check, matchesFormat, must, NO_ERRORS, notNegative } from './check.ts'
import { percent } from './formats.ts'

export type IntOrPercent = number | string

const percentString = matchesFormat(percent)

export const nonNegativeIntOrPercent: Check<IntOrPercent> = (value, path) =>
  typeof value === 'number' ? notNegative(value, path) : percentString(value, path)

const percentOf = (value: IntOrPercent): number | undefined =>
  typeof value === 'string' && /^[0-9]+%$/.test(value) ? Number(value.slice(0, -1)) : undefined

const AT_MOST_100_PERCENT = must<IntOrPercent>(
  (value) => (percentOf(value) ?? 0) <= 100,
  'must not be greater than 100%',
)

export const upToHundredPercent: Check<IntOrPercent> = (value, path) =>
  percentOf(value) === undefined ? NO_ERRORS : AT_MOST_100_PERCENT(value, path)

/** An unparsable string counts as zero. */
export const isZeroIntOrPercent = (value: IntOrPercent): boolean => (percentOf(value) ?? (Number(value) || 0)) === 0
