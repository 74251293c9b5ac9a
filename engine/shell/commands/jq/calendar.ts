/** C's broken-down time, `struct tm`, in the array form that jq uses. */
import { civil } from '../../../std/time.ts'

/** The month and the day of the year start at 0. Weekday 0 is Sunday. */
export type BrokenDownTime = readonly [
  year: number,
  month: number,
  day: number,
  hour: number,
  minute: number,
  second: number,
  weekday: number,
  yearDay: number,
]

export const MONTH_NAMES: readonly string[] =
  'January February March April May June July August September October November December'.split(' ')

export const WEEKDAY_NAMES: readonly string[] = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ')

const SECONDS_PER_DAY = 86_400

export const modulo = (value: number, divisor: number): number => ((value % divisor) + divisor) % divisor

/** Days since 1970-01-01. A month or day outside its range carries over. */
export function daysSinceEpoch(year: number, month: number, day: number): number {
  // Years that start in March end with the leap day.
  const shifted = year + Math.floor((month - 2) / 12)
  const leapDays = Math.floor(shifted / 4) - Math.floor(shifted / 100) + Math.floor(shifted / 400)
  return shifted * 365 + leapDays + Math.floor((153 * modulo(month - 2, 12) + 2) / 5) + day - 719_469
}

export const unixSecondsOf = ([year, month, day, hour, minute, second]: BrokenDownTime): number =>
  daysSinceEpoch(year, month, day) * SECONDS_PER_DAY + hour * 3600 + minute * 60 + second

export function breakDown(unixSeconds: number): BrokenDownTime {
  const days = Math.floor(unixSeconds / SECONDS_PER_DAY)
  const second = unixSeconds - days * SECONDS_PER_DAY
  const [year, month, day] = civil(days)
  const clock = [Math.floor(second / 3600), Math.floor(second / 60) % 60, second % 60] as const
  return [year, month - 1, day, ...clock, modulo(days + 4, 7), days - daysSinceEpoch(year, 0, 1)]
}

const COMPOSITES: Readonly<Record<string, string>> = {
  c: '%a %b %e %H:%M:%S %Y',
  D: '%m/%d/%y',
  x: '%m/%d/%y',
  F: '%Y-%m-%d',
  T: '%H:%M:%S',
  X: '%H:%M:%S',
  R: '%H:%M',
  r: '%I:%M:%S %p',
  h: '%b',
}

/** Replaces the conversions that abbreviate others, as the C locale defines them. */
export const expandFormat = (format: string): string =>
  format.replace(/%(.)/gs, (whole, letter: string) => COMPOSITES[letter] ?? whole)
