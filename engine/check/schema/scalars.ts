/** zod schemas for scalars that have a Kubernetes syntax: durations, quantities and names. */
import * as z from 'zod'
import type { Format } from '../../api/validate/check.ts'
import { parseDuration } from '../../std/duration.ts'
import { milliValueOfQuantity, parseQuantity, type Quantity, valueOfQuantity } from '../../std/quantity.ts'
import { hours, type Millis } from '../../std/time.ts'
import { reject } from './problems.ts'

type ParseContext = z.core.ParsePayload

const stringOrNumber = (title: string) => z.union([z.string(), z.number()]).meta({ title })

function toMillis(input: string | number, context: ParseContext): Millis {
  const time = parseDuration(String(input))
  if (typeof time === 'number')
    return time >= 0 ? time : reject(context, `${input} is negative`, 'Use a duration of 0s or more.')
  if (/^[\d.]+$/.test(String(input))) return reject(context, `${input} has no unit`, `Write ${input}s for seconds.`)
  return reject(context, `"${input}" is not a duration`, 'Write a duration such as 500ms, 20s or 1m30s.')
}

/** `1m30s`, in milliseconds. */
export const duration = stringOrNumber('duration').transform(toMillis)

/** A month, so that a Check can cover the schedule of a monthly CronJob. */
export const MAX_RUN_TIME: Millis = hours(744)

export const MAX_RUN_TIME_TEXT = '744h (31 days)'

/** A time for which a run may have to go on. */
export const runTime = stringOrNumber('duration').transform((input, context): Millis => {
  const time = toMillis(input, context)
  // The result of `reject` is not a number.
  if (typeof time !== 'number' || time <= MAX_RUN_TIME) return time
  return reject(context, `${input} is longer than the limit of ${MAX_RUN_TIME_TEXT}`, 'Use a shorter time.')
})

const quantityAs = <Value>(
  examples: string,
  convert: (amount: Quantity, text: string, context: ParseContext) => Value,
) =>
  stringOrNumber('quantity').transform((input, context) => {
    const amount = parseQuantity(String(input))
    if (!amount) return reject(context, `"${input}" is not a quantity`, `Write a quantity such as ${examples}.`)
    if (amount.amount < 0) return reject(context, `${input} is negative`, `Write a quantity such as ${examples}.`)
    return convert(amount, String(input), context)
  })

/** A quantity, as it was written. */
export const quantity = quantityAs('1 or 2Gi', (_amount, text) => text)

/** A CPU quantity, in millicores. */
export const milliCpu = quantityAs('2 or 500m', milliValueOfQuantity)

const MIN_PLAUSIBLE_BYTES = 1024 * 1024

/** A memory or storage quantity, in bytes. Less than 1Mi is taken for a mistake in the unit, as in `512m`. */
export const bytes = quantityAs('512Mi or 16Gi', (amount, text, context) => {
  if (valueOfQuantity(amount) >= MIN_PLAUSIBLE_BYTES) return valueOfQuantity(amount)
  return reject(context, `${text} is less than 1Mi`, 'Use the unit Mi or Gi. A plain number counts bytes.')
})

/** A memory quantity that may be small, in bytes. */
export const smallBytes = quantityAs('64Ki or 2Mi', (amount, text, context) =>
  text.endsWith('m')
    ? reject(context, `${text} counts thousandths of a byte`, 'Use the unit Ki or Mi.')
    : valueOfQuantity(amount),
)

/** A string in one of the API server's formats. `name` has its article: `a label key`. */
export const formatted = (format: Format, name: string, fix: string) =>
  z.string().check((context) => {
    const errors = format(context.value)
    if (errors.length > 0) reject(context, `"${context.value}" is not valid as ${name}`, fix)
  })

/** A string that may be written without quotes. A fraction is refused, because YAML reads 1.10 as 1.1. */
export const looseString = z
  .union([z.string(), z.number(), z.boolean()])
  .meta({ title: 'string' })
  .transform((input, context) =>
    typeof input === 'number' && !Number.isSafeInteger(input)
      ? reject(context, `YAML reads this value as the number ${input}`, 'Put the value in quotes.')
      : String(input),
  )
