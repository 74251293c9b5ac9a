/**
 * Parses a date by a format.
 *
 * Upstream: glibc's strptime in the C locale, with jq's computation of the weekday and the day of the year
 * Left out, and refused as such: week numbers, centuries and the E and O modifiers.
 */
import {
  type BrokenDownTime,
  breakDown,
  daysSinceEpoch,
  expandFormat,
  MONTH_NAMES,
  modulo,
  WEEKDAY_NAMES,
} from './calendar.ts'
import { notModelled } from './json.ts'

interface Scan {
  rest: string
  /** Keyed by the letter of the conversion. */
  readonly fields: Map<string, number>
}

const NUMBERS: Readonly<Record<string, readonly [min: number, max: number]>> = {
  Y: [0, 9999],
  y: [0, 99],
  m: [1, 12],
  d: [1, 31],
  j: [1, 366],
  H: [0, 23],
  I: [1, 12],
  M: [0, 59],
  S: [0, 61],
  w: [0, 6],
  u: [1, 7],
}

const ALIASES: Readonly<Record<string, string>> = { e: 'd', k: 'H', l: 'I', B: 'b', A: 'a', n: ' ', t: ' ' }

const NAMES: Readonly<Record<string, readonly string[]>> = { b: MONTH_NAMES, a: WEEKDAY_NAMES, p: ['AM', 'PM'] }

/** Conversions that are read and then ignored. jq does not apply a zone offset. */
const SKIPPED: Readonly<Record<string, RegExp>> = {
  ' ': /^\s*/,
  '%': /^%/,
  Z: /^\s*\S*/,
  z: /^\s*(?:Z|[+-]\d\d(?::?[0-5]\d)?)/,
}

function take(scan: Scan, pattern: RegExp): string | undefined {
  const found = pattern.exec(scan.rest)?.[0]
  scan.rest = scan.rest.slice(found?.length ?? 0)
  return found
}

/** Reads digits only while another one could keep the number in range. */
function readNumber(scan: Scan, [min, max]: readonly [number, number]): number | undefined {
  let digits = take(scan, /^ *\d/)?.trim()
  if (digits === undefined) return undefined
  while (digits.length < String(max).length && Number(digits) * 10 <= max && /^\d/.test(scan.rest))
    digits += take(scan, /^\d/)
  return Number(digits) >= min && Number(digits) <= max ? Number(digits) : undefined
}

function readName(scan: Scan, names: readonly string[]): number | undefined {
  const starts = (name: string): boolean => scan.rest.slice(0, name.length).toLowerCase() === name.toLowerCase()
  const index = names.findIndex((name) => starts(name.slice(0, 3)))
  if (index < 0) return undefined
  scan.rest = scan.rest.slice(starts(names[index]!) ? names[index]!.length : 3)
  return index
}

function readField(scan: Scan, letter: string): number | undefined {
  if (NUMBERS[letter]) return readNumber(scan, NUMBERS[letter])
  if (NAMES[letter]) return readName(scan, NAMES[letter])
  if (SKIPPED[letter]) return take(scan, SKIPPED[letter])?.length
  if (/[CEOUWVGg]/.test(letter)) throw notModelled(`%${letter} in strptime`)
  const digits = letter === 's' ? take(scan, /^\d{1,15}/) : undefined
  return digits === undefined ? undefined : Number(digits)
}

function timeOf(fields: ReadonlyMap<string, number>): BrokenDownTime {
  const {
    s,
    Y,
    y,
    m,
    b,
    d,
    j,
    H = 0,
    I,
    p = 0,
    M = 0,
    S = 0,
    a,
    w,
    u,
  } = Object.fromEntries(fields) as Partial<Record<string, number>>
  if (s !== undefined) return breakDown(s)
  const year = Y ?? (y === undefined ? 1900 : y + (y < 69 ? 2000 : 1900))
  const byYearDay = j === undefined ? undefined : breakDown(daysSinceEpoch(year, 0, j) * 86_400)
  const month = b ?? (m === undefined ? (byYearDay?.[1] ?? 0) : m - 1)
  const day = d ?? byYearDay?.[2] ?? 0
  const days = daysSinceEpoch(year, month, day)
  // Without any part of a date, jq leaves its placeholders 8 and 367 in the result.
  const hasDate = (Y ?? y ?? m ?? b ?? d) !== undefined
  const weekday = a ?? w ?? (u === undefined ? (hasDate ? modulo(days + 4, 7) : 8) : u % 7)
  const yearDay = byYearDay?.[7] ?? (hasDate ? days - daysSinceEpoch(year, 0, 1) : 367)
  return [year, month, day, I === undefined ? H : (I % 12) + 12 * p, M, S, weekday, yearDay]
}

/** Returns undefined if the text does not match. Unparsed text is allowed if it starts with white space. */
export function strptime(
  text: string,
  format: string,
): { readonly time: BrokenDownTime; readonly rest: string } | undefined {
  const scan: Scan = { rest: text, fields: new Map() }
  for (const [char, conversion] of expandFormat(format).matchAll(/%[-_0^#]?(.)|./gs)) {
    const letter = conversion === undefined ? (/\s/.test(char) ? ' ' : undefined) : (ALIASES[conversion] ?? conversion)
    if (letter === undefined) {
      if (take(scan, /^./s) !== char) return undefined
      continue
    }
    const value = readField(scan, letter)
    if (value === undefined) return undefined
    scan.fields.set(letter, value)
  }
  return /^\S/.test(scan.rest) ? undefined : { time: timeOf(scan.fields), rest: scan.rest }
}
