/**
 * Virtual time, in whole milliseconds since `EPOCH`, and its conversion to the API's timestamp formats. The engine
 * never reads a real clock.
 */
import { directMappedCache, memoizeByString } from './cache.ts'

export type Millis = number

/** 2026-01-05T09:00:00Z, a Monday. */
export const EPOCH: Millis = 1_767_603_600_000

/**
 * Converts seconds to milliseconds.
 * @example advance(seconds(30))
 */
export const seconds = (count: number): Millis => count * 1000

/** The most whole seconds that Go's time.Duration holds: about 292 years. */
const MAX_DURATION_SECONDS = 9_223_372_036

/** An int64 field as `time.Duration(count) * time.Second`, which wraps around upstream too. */
export const wrappedSeconds = (count: number): Millis =>
  Math.abs(count) <= MAX_DURATION_SECONDS
    ? count * 1000
    : Number(BigInt.asIntN(64, BigInt(count) * 1_000_000_000n) / 1_000_000n)

/**
 * Converts minutes to milliseconds.
 * @example expect(now()).toBeLessThan(minutes(5))
 */
export const minutes = (count: number): Millis => count * 60_000
/**
 * Converts hours to milliseconds.
 * @example advance(hours(2))
 */
export const hours = (count: number): Millis => count * 3_600_000

const DAY: Millis = 86_400_000

/** RFC 3339 has four digits for the year, so timestamps stay within the years 0 to 9999. */
const FIRST_UNIX: Millis = -62_167_219_200_000
const LAST_UNIX: Millis = 253_402_300_799_999

/** The last virtual time that has a timestamp. */
export const END_OF_TIME: Millis = LAST_UNIX - EPOCH

const pad = (value: number, width: number): string => String(value).padStart(width, '0')

/** Year, month and day of a count of days since 1970-01-01 (Hinnant's civil-from-days). */
export function civil(days: number): readonly [year: number, month: number, day: number] {
  const shifted = days + 719_468
  const era = Math.floor(shifted / 146_097)
  const dayOfEra = shifted - era * 146_097
  const yearOfEra = Math.floor(
    (dayOfEra - Math.floor(dayOfEra / 1460) + Math.floor(dayOfEra / 36_524) - Math.floor(dayOfEra / 146_096)) / 365,
  )
  const dayOfYear = dayOfEra - (365 * yearOfEra + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100))
  const shiftedMonth = Math.floor((5 * dayOfYear + 2) / 153)
  const month = shiftedMonth < 10 ? shiftedMonth + 3 : shiftedMonth - 9
  const day = dayOfYear - Math.floor((153 * shiftedMonth + 2) / 5) + 1
  return [yearOfEra + era * 400 + (month <= 2 ? 1 : 0), month, day]
}

function dateOf(unix: Millis): string {
  const [year, month, day] = civil(Math.floor(unix / DAY))
  return `${pad(year, 4)}-${pad(month, 2)}-${pad(day, 2)}`
}

function clockOf(unix: Millis): string {
  const second = Math.floor((unix - Math.floor(unix / DAY) * DAY) / 1000)
  return `${pad(Math.floor(second / 3600), 2)}:${pad(Math.floor(second / 60) % 60, 2)}:${pad(second % 60, 2)}`
}

/** A cache of recent timestamps, by second. */
const recentTimestamp = directMappedCache(() => ({ second: Number.NaN, text: '' }))

/**
 * Formats a Unix time as metav1.Time: `2026-01-05T09:00:00Z`. `join` yields a flat string, which compares faster than a
 * concatenated one.
 */
export function unixTimestamp(unix: Millis): string {
  const second = Math.floor(unix / 1000)
  const cached = recentTimestamp(second)
  if (second !== cached.second) {
    const inRange = Math.min(Math.max(unix, FIRST_UNIX), LAST_UNIX)
    cached.text = [dateOf(inRange), 'T', clockOf(inRange), 'Z'].join('')
    cached.second = second
  }
  return cached.text
}

/** Formats a virtual time as metav1.Time. */
export const timestamp = (now: Millis): string => unixTimestamp(EPOCH + now)

/** `2026/01/05 09:00:00`, the prefix of Go and nginx log lines. */
export const slashedTime = (now: Millis): string => timestamp(now).slice(0, -1).replaceAll('-', '/').replace('T', ' ')

/** Formats a virtual time as metav1.MicroTime: `2026-01-05T09:00:00.123000Z`. */
export const microTimestamp = (now: Millis): string =>
  `${timestamp(now).slice(0, -1)}.${pad((EPOCH + now) % 1000, 3)}000Z`

/** The suffix of an Event name: Unix nanoseconds in hexadecimal. `ordinal` distinguishes Events of the same instant. */
export const nanosecondName = (now: Millis, ordinal: number): string =>
  (BigInt(EPOCH + now) * 1_000_000n + BigInt(ordinal)).toString(16)

const daysBefore = (year: number, month: number, day: number): number => {
  const shiftedYear = month <= 2 ? year - 1 : year
  const era = Math.floor(shiftedYear / 400)
  const yearOfEra = shiftedYear - era * 400
  const dayOfYear = Math.floor((153 * (month > 2 ? month - 3 : month + 9) + 2) / 5) + day - 1
  return era * 146_097 + yearOfEra * 365 + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100) + dayOfYear - 719_468
}

const RFC3339 = /^(\d{4})-(\d\d)-(\d\d)[Tt](\d\d):(\d\d):(\d\d)(?:\.(\d+))?(?:[Zz]|([+-])(\d\d):(\d\d))$/

/** Returns NaN for invalid input. Memoized, because many objects share a timestamp. */
const readUnix = memoizeByString((text: string): Millis => {
  const match = RFC3339.exec(text)
  if (!match) return Number.NaN
  const [, year, month, day, hour, minute, second, fraction, sign, offsetHours, offsetMinutes] = match
  const offset = sign ? (sign === '-' ? -1 : 1) * (Number(offsetHours) * 60 + Number(offsetMinutes)) : 0
  const clock = (Number(hour) * 60 + Number(minute) - offset) * 60 + Number(second)
  const millis = Math.floor(Number(`0.${fraction ?? 0}`) * 1000)
  return daysBefore(Number(year), Number(month), Number(day)) * DAY + clock * 1000 + millis
})

/** Parses RFC 3339 to Unix milliseconds; undefined if invalid. */
export function parseUnix(text: string): Millis | undefined {
  const unix = readUnix(text)
  return Number.isNaN(unix) ? undefined : unix
}

/** Parses a timestamp to virtual time; undefined if invalid. */
export function instantOf(text: string): Millis | undefined {
  const unix = parseUnix(text)
  return unix === undefined ? undefined : unix - EPOCH
}
