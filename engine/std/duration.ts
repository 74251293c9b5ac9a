/**
 * Parses and formats Go durations: `1h30m`, `2m0s`, `500ms`.
 *
 * Upstream: time.ParseDuration and Duration.String
 * Left out: precision below a millisecond.
 */

import { goQuote } from './go-text.ts'
import { getOwn } from './own.ts'
import type { Millis } from './time.ts'

const UNIT: Readonly<Record<string, number>> = {
  ns: 1e-6,
  us: 1e-3,
  µs: 1e-3,
  μs: 1e-3,
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
}

/** @internal For the JSON Schema of a Check, which a test generates. */
export const DURATION_UNITS: readonly string[] = Object.keys(UNIT)

/** 2^63 nanoseconds. */
const MAX_DURATION: Millis = 2 ** 63 / 1e6

const PART = /^(\d*\.?\d*)([^\d.]*)/

/** Returns milliseconds, or Go's error message. */
export function parseDuration(text: string): Millis | string {
  const sign = text.startsWith('-') ? -1 : 1
  let rest = text.replace(/^[+-]/, '')
  if (rest === '0') return 0
  if (rest === '') return `time: invalid duration ${goQuote(text)}`
  let total = 0
  while (rest !== '') {
    const [all, count = '', unit = ''] = PART.exec(rest)!
    if (!/\d/.test(count)) return `time: invalid duration ${goQuote(text)}`
    if (unit === '') return `time: missing unit in duration ${goQuote(text)}`
    const size = getOwn(UNIT, unit)
    if (size === undefined) return `time: unknown unit ${goQuote(unit)} in duration ${goQuote(text)}`
    total += Number(count) * size
    rest = rest.slice(all.length)
  }
  return total > MAX_DURATION ? `time: invalid duration ${goQuote(text)}` : sign * total
}

const fraction = (value: number): string => String(Number(value.toFixed(9)))

/** Formats whole milliseconds with integer arithmetic, which is much faster than formatting a float. */
function inSeconds(duration: Millis): string {
  const rest = duration % 1000
  if (!Number.isInteger(rest)) return fraction(duration / 1000)
  const whole = (duration - rest) / 1000
  if (rest === 0) return String(whole)
  if (rest % 100 === 0) return `${whole}.${rest / 100}`
  if (rest % 10 === 0) return `${whole}.${rest < 100 ? '0' : ''}${rest / 10}`
  return `${whole}.${rest < 10 ? '00' : rest < 100 ? '0' : ''}${rest}`
}

/** Duration.String: `1h0m5s`, `1.5s`, `300ms`, `0s`. */
export function formatDuration(duration: Millis): string {
  if (duration < 0) return `-${formatDuration(-duration)}`
  if (duration === 0) return '0s'
  if (duration < 1) return `${fraction(duration * 1000)}µs`
  if (duration < 1000) return `${Number.isInteger(duration) ? duration : fraction(duration)}ms`
  const hours = Math.floor(duration / 3_600_000)
  const minutes = Math.floor(duration / 60_000) % 60
  const seconds = `${inSeconds(duration % 60_000)}s`
  if (hours > 0) return `${hours}h${minutes}m${seconds}`
  return minutes > 0 ? `${minutes}m${seconds}` : seconds
}
