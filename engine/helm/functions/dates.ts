/**
 * Sprig's date functions. The clock does not advance during a render.
 *
 * Upstream: github.com/Masterminds/sprig/v3/date.go, time/format.go
 * Left out: time zones other than UTC, and parsing layouts other than the numeric elements of `2006-01-02 15:04:05`.
 */

import { type Functions, functions } from '../../lang/go-template/call.ts'
import { fail } from '../../lang/go-template/errors.ts'
import { isInteger, isMap, METHODS, PRINTED, TYPE, type Value, type ValueMap } from '../../lang/go-template/values.ts'
import { compileRegex } from '../../lang/regexp/regex.ts'
import { formatDuration, parseDuration } from '../../std/duration.ts'
import { MONTHS } from '../../std/months.ts'
import { type Millis, parseUnix, unixTimestamp } from '../../std/time.ts'

const DAYS = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday']
const LONG_MONTHS = [
  'January',
  'February',
  'March',
  'April',
  'May',
  'June',
  'July',
  'August',
  'September',
  'October',
  'November',
  'December',
]

/** The elements of Go's reference time layout. */
const LAYOUT =
  /January|Jan|Monday|Mon|MST|2006|-07:00|-0700|Z07:00|[.,]0+|[.,]9+|002|01|02|03|04|05|06|15|PM|pm|_2|1|2|3|4|5/g

const DAY: Millis = 86_400_000

interface DateParts {
  readonly numbers: readonly [string, string, string, string, string, string]
  readonly millis: number
  readonly weekday: string
  readonly dayOfYear: number
}

function partsOf(unix: Millis): DateParts {
  const [year = '', month = '', day = '', hour = '', minute = '', second = ''] = unixTimestamp(unix).match(/\d+/g) ?? []
  const numbers = [year, month, day, hour, minute, second] as const
  const newYear = parseUnix(`${year}-01-01T00:00:00Z`)!
  return {
    numbers,
    millis: ((unix % 1000) + 1000) % 1000,
    weekday: DAYS[(((Math.floor(unix / DAY) + 4) % 7) + 7) % 7]!,
    dayOfYear: Math.floor((unix - newYear) / DAY) + 1,
  }
}

const short = (number: string | number): string => String(Number(number))

function formatElement(element: string, { numbers, millis, weekday, dayOfYear }: DateParts): string {
  const [year, month, day, hour, minute, second] = numbers
  const twelve = Number(hour) % 12 || 12
  if (/^[.,]/.test(element)) return fractionOf(element, millis)
  const elements: Readonly<Record<string, string>> = {
    January: LONG_MONTHS[Number(month) - 1]!,
    Jan: MONTHS[Number(month) - 1]!,
    Monday: weekday,
    Mon: weekday.slice(0, 3),
    MST: 'UTC',
    2006: year,
    '06': year.slice(2),
    '01': month,
    1: short(month),
    '02': day,
    _2: short(day).padStart(2),
    2: short(day),
    '002': String(dayOfYear).padStart(3, '0'),
    15: hour,
    '03': String(twelve).padStart(2, '0'),
    3: String(twelve),
    '04': minute,
    4: short(minute),
    '05': second,
    5: short(second),
    PM: Number(hour) < 12 ? 'AM' : 'PM',
    pm: Number(hour) < 12 ? 'am' : 'pm',
    'Z07:00': 'Z',
    '-07:00': '+00:00',
    '-0700': '+0000',
  }
  return elements[element]!
}

function fractionOf(element: string, millis: number): string {
  const digits = String(millis)
    .padStart(3, '0')
    .padEnd(9, '0')
    .slice(0, element.length - 1)
  if (element[1] === '0') return element[0] + digits
  const kept = digits.replace(/0+$/, '')
  return kept && element[0] + kept
}

export const formatTime = (layout: string, unix: Millis): string => {
  const parts = partsOf(unix)
  return layout.replace(LAYOUT, (element) => formatElement(element, parts))
}

const INSTANT = Symbol('instant')

interface Time extends ValueMap {
  readonly [INSTANT]: Millis
}

const isTime = (value: Value): value is Time => isMap(value) && INSTANT in value

const timeValue = (unix: Millis): Value => {
  const number = (layout: string) => () => Number(formatTime(layout, unix))
  const time: Time = {
    [INSTANT]: unix,
    [TYPE]: 'time.Time',
    [PRINTED]: formatTime('2006-01-02 15:04:05.999999999 -0700 MST', unix),
    [METHODS]: functions({
      'Format(string) string': (layout: string) => formatTime(layout, unix),
      'Unix() int64': () => Math.floor(unix / 1000),
      'UnixMilli() int64': () => unix,
      'Year() int': number('2006'),
      'Month() any': () => formatTime('January', unix),
      'Day() int': number('2'),
      'Hour() int': number('15'),
      'Minute() int': number('4'),
      'Second() int': number('5'),
      'UTC() any': () => timeValue(unix),
      'String() string': () => formatTime('2006-01-02 15:04:05.999999999 -0700 MST', unix),
    }),
  }
  return time
}

const NUMBERS: Readonly<Record<string, string>> = {
  2006: '(?<year>\\d{4})',
  '01': '(?<month>\\d\\d)',
  '02': '(?<day>\\d\\d)',
  15: '(?<hour>\\d\\d)',
  '04': '(?<minute>\\d\\d)',
  '05': '(?<second>\\d\\d)',
}

/** Parses a time in a layout. Returns undefined if the text does not match. */
function parseTime(layout: string, text: string): Millis | undefined {
  const pattern = layout
    .replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')
    .replace(/2006|01|02|15|04|05/g, (element) => NUMBERS[element]!)
  const regex = compileRegex(pattern.replace('Z07:00', '(?:Z|\\+00:00)'), 'perl', { extent: 'whole' })
  if ('problem' in regex) return undefined
  const groups = regex.exec(text)?.groups ?? []
  const {
    year,
    month = '01',
    day = '01',
    hour = '00',
    minute = '00',
    second = '00',
  } = Object.fromEntries(groups.map((group, at) => [regex.groupNames[at] ?? '', group?.text]))
  return year === undefined ? undefined : parseUnix(`${year}-${month}-${day}T${hour}:${minute}:${second}Z`)
}

const SPANS: readonly (readonly [Millis, string])[] = [
  [365 * DAY, 'y'],
  [30 * DAY, 'mo'],
  [DAY, 'd'],
  [3_600_000, 'h'],
  [60_000, 'm'],
  [1000, 's'],
]

function roundDuration(span: Millis): string {
  const [size, unit] = SPANS.find(([length]) => Math.abs(span) > length) ?? []
  return size === undefined ? '0s' : `${Math.floor(Math.abs(span) / size)}${unit}`
}

const secondsIn = (value: Value): number =>
  typeof value === 'bigint' ? Number(value) : typeof value === 'string' && /^-?\d+$/.test(value) ? Number(value) : 0

export function dateFunctions(now: () => Millis): Functions {
  const instantOf = (value: Value): Millis =>
    isTime(value) ? value[INSTANT] : isInteger(value) ? Number(value) * 1000 : now()
  const formatDate = (layout: string, value: Value): string => formatTime(layout, instantOf(value))
  const dateModify = (by: string, value: Value): Value => {
    const span = parseDuration(by)
    return typeof span === 'number' ? timeValue(instantOf(value) + span) : value
  }
  const mustDateModify = (by: string, value: Value): Value => {
    const span = parseDuration(by)
    return typeof span === 'number' ? dateModify(by, value) : fail(span)
  }
  const toDate = (layout: string, text: string): Value =>
    timeValue(parseTime(layout, text) ?? parseUnix('0001-01-01T00:00:00Z')!)
  const spanOf = (value: Value): Millis => {
    if (isTime(value)) return now() - value[INSTANT]
    const span = typeof value === 'string' ? parseDuration(value) : Number(typeof value === 'bigint' ? value : 0) / 1e6
    return typeof span === 'number' ? span : 0
  }
  return functions({
    'now() any': () => timeValue(now()),
    'date(string, any) string': formatDate,
    'dateInZone(string, any, string) string': formatDate,
    'date_in_zone(string, any, string) string': formatDate,
    'htmlDate(any) string': (value: Value) => formatDate('2006-01-02', value),
    'htmlDateInZone(any, string) string': (value: Value) => formatDate('2006-01-02', value),
    'dateModify(string, any) any': dateModify,
    'date_modify(string, any) any': dateModify,
    'mustDateModify(string, any) any': mustDateModify,
    'must_date_modify(string, any) any': mustDateModify,
    'toDate(string, string) any': toDate,
    'mustToDate(string, string) any': (layout: string, text: string) =>
      parseTime(layout, text) === undefined
        ? fail(`parsing time "${text}" as "${layout}": cannot parse "${text}" as "${layout}"`)
        : toDate(layout, text),
    'unixEpoch(any) string': (value: Value) => String(Math.floor(instantOf(value) / 1000)),
    'ago(any) string': (value: Value) => formatDuration(Math.round((now() - instantOf(value)) / 1000) * 1000),
    'duration(any) string': (value: Value) => formatDuration(secondsIn(value) * 1000),
    'durationRound(any) string': (value: Value) => roundDuration(spanOf(value)),
  })
}
