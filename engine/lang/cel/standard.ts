/**
 * CEL's standard library: operators, optionals, type conversions and time functions.
 *
 * Upstream: github.com/google/cel-go/common/stdlib, common/types
 */
import { textOfUtf8, utf8Bytes } from '../../std/base64.ts'
import { parseDuration } from '../../std/duration.ts'
import { goFloat } from '../../std/go-value.ts'
import { parseUnix, unixTimestamp } from '../../std/time.ts'
import { loadTimeZone } from '../../std/time-zone.ts'
import type { Table } from './functions.ts'
import { typeNamed } from './run.ts'
import {
  bytesIn,
  bytesOf,
  failed,
  optionalValue,
  plainNumber,
  type Special,
  same,
  spanOf,
  timeOf,
  uintOf,
  type Value,
} from './values.ts'

type Amount = bigint | number

const amountOf = ({ is }: Special): bigint => is as bigint

const LIMIT = 2n ** 63n

const whole = (value: bigint): Value => (value < LIMIT && value >= -LIMIT ? value : failed('integer overflow'))

const positive = (value: bigint): Value =>
  value >= 0n && value < LIMIT * 2n ? uintOf(value) : failed('unsigned integer overflow')

const byNothing = (other: bigint, word: string, divide: () => Value): Value =>
  other === 0n ? failed(`${word} by zero`) : divide()

const unsigned =
  (operate: (one: bigint, other: bigint) => bigint) =>
  (one: Special, other: Special): Value =>
    positive(operate(amountOf(one), amountOf(other)))

const ARITHMETIC: Table = {
  '_+_(int, int): int': (one: bigint, other: bigint) => whole(one + other),
  '_-_(int, int): int': (one: bigint, other: bigint) => whole(one - other),
  '_*_(int, int): int': (one: bigint, other: bigint) => whole(one * other),
  '_/_(int, int): int': (one: bigint, other: bigint) => byNothing(other, 'division', () => whole(one / other)),
  '_%_(int, int): int': (one: bigint, other: bigint) => byNothing(other, 'modulus', () => one % other),
  '-_(int): int': (value: bigint) => whole(-value),
  '_+_(double, double): double': (one: number, other: number) => one + other,
  '_-_(double, double): double': (one: number, other: number) => one - other,
  '_*_(double, double): double': (one: number, other: number) => one * other,
  '_/_(double, double): double': (one: number, other: number) => one / other,
  '-_(double): double': (value: number) => -value,
  '_+_(uint, uint): uint': unsigned((one, other) => one + other),
  '_-_(uint, uint): uint': unsigned((one, other) => one - other),
  '_*_(uint, uint): uint': unsigned((one, other) => one * other),
  '_/_(uint, uint): uint': (one: Special, other: Special) =>
    byNothing(amountOf(other), 'division', () => uintOf(amountOf(one) / amountOf(other))),
  '_%_(uint, uint): uint': (one: Special, other: Special) =>
    byNothing(amountOf(other), 'modulus', () => uintOf(amountOf(one) % amountOf(other))),
  '_+_(string, string): string': (one: string, other: string) => one + other,
  '_+_(bytes, bytes): bytes': (one: Special, other: Special) => bytesOf([...bytesIn(one), ...bytesIn(other)]),
  '_+_(list(A), list(A)): list(A)': (one: readonly Value[], other: readonly Value[]) => [...one, ...other],
  '_+_(timestamp, duration): timestamp': (time: Special, span: Special) => timeOf(amountOf(time) + amountOf(span)),
  '_+_(duration, timestamp): timestamp': (span: Special, time: Special) => timeOf(amountOf(time) + amountOf(span)),
  '_+_(duration, duration): duration': (one: Special, other: Special) => spanOf(amountOf(one) + amountOf(other)),
  '_-_(timestamp, timestamp): duration': (one: Special, other: Special) => spanOf(amountOf(one) - amountOf(other)),
  '_-_(timestamp, duration): timestamp': (time: Special, span: Special) => timeOf(amountOf(time) - amountOf(span)),
  '_-_(duration, duration): duration': (one: Special, other: Special) => spanOf(amountOf(one) - amountOf(other)),
}

type Ordered = string | Amount | boolean | readonly number[]

function orderedForm(value: Value): Ordered {
  const plain = plainNumber(value)
  if (typeof plain === 'object') return (plain as Special).is as Ordered
  return plain
}

/** Strings are compared as UTF-8, which is code point order. */
function compare(first: Value, second: Value): number {
  const [one, other] = [orderedForm(first), orderedForm(second)]
  if (typeof one === 'string' && typeof other === 'string') return compareLists(utf8Bytes(one), utf8Bytes(other))
  if (Array.isArray(one) && Array.isArray(other)) return compareLists(one, other)
  return one < other ? -1 : one > other ? 1 : 0
}

function compareLists(one: readonly number[], other: readonly number[]): number {
  const at = one.findIndex((byte, index) => byte !== other[index])
  if (at < 0) return one.length === other.length ? 0 : -1
  return at >= other.length || one[at]! > other[at]! ? 1 : -1
}

const NUMBERS = ['int', 'uint', 'double']
const COMPARED = [
  ...NUMBERS.flatMap((one) => NUMBERS.map((other) => [one, other] as const)),
  ...['bool', 'string', 'bytes', 'timestamp', 'duration'].map((one) => [one, one] as const),
]

const ORDERS: Readonly<Record<string, (order: number) => boolean>> = {
  '_<_': (order) => order < 0,
  '_<=_': (order) => order <= 0,
  '_>_': (order) => order > 0,
  '_>=_': (order) => order >= 0,
}

const COMPARISONS: Table = Object.fromEntries(
  Object.entries(ORDERS).flatMap(([name, holds]) =>
    COMPARED.map(([one, other]) => [
      `${name}(${one}, ${other}): bool`,
      (left: Value, right: Value) => holds(compare(left, right)),
    ]),
  ),
)

const at = (list: readonly Value[], index: bigint): Value | undefined => list[Number(index)]

const keyText = (key: Value): string => (typeof key === 'object' ? String((key as Special).is) : String(key))

const GENERAL: Table = {
  '_==_(A, A): bool': same,
  '_!=_(A, A): bool': (one: Value, other: Value) => !same(one, other),
  '!_(bool): bool': (value: boolean) => !value,
  '_?_:_(bool, A, A): A': (condition: boolean, yes: Value, no: Value) => (condition ? yes : no),
  '@in(A, list(A)): bool': (value: Value, list: readonly Value[]) => list.some((item) => same(item, value)),
  '@in(A, map(A, B)): bool': (key: Value, map: ReadonlyMap<Value, Value>) => map.has(key),
  '_[_](list(A), int): A': (list: readonly Value[], index: bigint) =>
    at(list, index) ?? failed(`index out of bounds: ${index}`),
  '_[_](optional_type(list(A)), int): optional_type(A)': ({ is }: Special, index: bigint) =>
    optionalValue(is === undefined ? undefined : at(is as readonly Value[], index)),
  '_[_](optional_type(map(A, B)), A): optional_type(B)': ({ is }: Special, key: Value) =>
    optionalValue((is as ReadonlyMap<Value, Value> | undefined)?.get(key)),
  '_[_](map(A, B), A): B': (map: ReadonlyMap<Value, Value>, key: Value) =>
    map.get(key) ?? failed(`no such key: ${keyText(key)}`),
  '_[?_](list(A), int): optional_type(A)': (list: readonly Value[], index: bigint) => optionalValue(at(list, index)),
  '_[?_](map(A, B), A): optional_type(B)': (map: ReadonlyMap<Value, Value>, key: Value) => optionalValue(map.get(key)),
  'type(A): type(A)': typeNamed,
  'dyn(A): dyn': (value: Value) => value,
}

const ZEROS: readonly unknown[] = [null, false, 0n, 0, '']

const isZero = (value: Value): boolean =>
  ZEROS.includes(value) || (Array.isArray(value) && value.length === 0) || (value instanceof Map && value.size === 0)

const OPTIONALS: Table = {
  'optional.of(A): optional_type(A)': optionalValue,
  'optional.ofNonZeroValue(A): optional_type(A)': (value: Value) => optionalValue(isZero(value) ? undefined : value),
  'optional.none(): optional_type(A)': () => optionalValue(undefined),
  'optional_type(A).hasValue(): bool': ({ is }: Special) => is !== undefined,
  'optional_type(A).value(): A': ({ is }: Special) =>
    (is as Value | undefined) === undefined ? failed('optional.none() dereference') : (is as Value),
  'optional_type(A).or(optional_type(A)): optional_type(A)': (one: Special, other: Special) =>
    one.is === undefined ? other : one,
  'optional_type(A).orValue(A): A': ({ is }: Special, other: Value) => (is === undefined ? other : (is as Value)),
}

const MILLION = 1_000_000n

/** The nanoseconds of a timestamp below millisecond precision. */
const finer = (text: string): bigint => BigInt((/\.\d{3}(\d{1,6})/.exec(text)?.[1] ?? '').padEnd(6, '0') || 0)

const unlike = (type: string): Value => failed(`type conversion error from 'string' to '${type}'`)

function readTime(text: string): Value {
  const unix = parseUnix(text)
  return unix === undefined ? unlike('google.protobuf.Timestamp') : timeOf(BigInt(unix) * MILLION + finer(text))
}

function readSpan(text: string): Value {
  const span = parseDuration(text)
  return typeof span === 'string' ? unlike('google.protobuf.Duration') : spanOf(BigInt(Math.round(span * 1e6)))
}

const fraction = (nanos: bigint): string =>
  nanos === 0n ? '' : `.${String(nanos).padStart(9, '0').replace(/0+$/, '')}`

const BILLION = 1_000_000_000n

/** Unix seconds, rounded down. */
const secondsOf = ({ is }: Special): bigint => ((is as bigint) - modulo(is as bigint, BILLION)) / BILLION

const modulo = (value: bigint, by: bigint): bigint => ((value % by) + by) % by

const timeText = (time: Special): string =>
  unixTimestamp(Number(secondsOf(time)) * 1000).replace('Z', `${fraction(modulo(amountOf(time), BILLION))}Z`)

/** Always in seconds: `1.5s`. */
function spanText({ is }: Special): string {
  const nanos = is as bigint
  const size = nanos < 0n ? -nanos : nanos
  return `${nanos < 0n ? '-' : ''}${size / BILLION}${fraction(size % BILLION)}s`
}

function readWhole(text: string): Value {
  if (!/^[-+]?\d+$/.test(text)) return unlike('int')
  const value = BigInt(text.replace('+', ''))
  return value < LIMIT && value >= -LIMIT ? value : unlike('int')
}

const readUnsigned = (text: string): Value => (/^\d+$/.test(text) ? uintOf(BigInt(text)) : unlike('uint'))

function readDouble(text: string): Value {
  const value = Number(text)
  return text.trim() === '' || Number.isNaN(value) ? unlike('double') : value
}

const TRUE = ['1', 't', 'T', 'true', 'TRUE', 'True']
const FALSE = ['0', 'f', 'F', 'false', 'FALSE', 'False']

const readBool = (text: string): Value => TRUE.includes(text) || (FALSE.includes(text) ? false : unlike('bool'))

const CONVERSIONS: Table = {
  'string(string): string': (text: string) => text,
  'string(int): string': String,
  'string(uint): string': (value: Special) => String(value.is),
  'string(double): string': (value: number) => goFloat(value, 6),
  'string(bool): string': String,
  'string(bytes): string': (value: Special) => textOfUtf8(bytesIn(value)),
  'string(timestamp): string': timeText,
  'string(duration): string': spanText,
  'int(int): int': (value: bigint) => value,
  'int(string): int': readWhole,
  'int(double): int': (value: number) =>
    Number.isFinite(value) ? whole(BigInt(Math.trunc(value))) : failed('integer overflow'),
  'int(uint): int': (value: Special) => whole(amountOf(value)),
  'int(timestamp): int': secondsOf,
  'int(duration): int': amountOf,
  'uint(uint): uint': (value: Special) => value,
  'uint(int): uint': positive,
  'uint(double): uint': (value: number) => positive(BigInt(Math.trunc(value))),
  'uint(string): uint': readUnsigned,
  'double(double): double': (value: number) => value,
  'double(int): double': Number,
  'double(uint): double': (value: Special) => Number(value.is),
  'double(string): double': readDouble,
  'bool(bool): bool': (value: boolean) => value,
  'bool(string): bool': readBool,
  'bytes(bytes): bytes': (value: Special) => value,
  'bytes(string): bytes': (text: string) => bytesOf(utf8Bytes(text)),
  'timestamp(timestamp): timestamp': (value: Special) => value,
  'timestamp(string): timestamp': readTime,
  'timestamp(int): timestamp': (seconds: bigint) => timeOf(seconds * BILLION),
  'duration(duration): duration': (value: Special) => value,
  'duration(string): duration': readSpan,
  'duration(int): duration': spanOf,
}

/** Parses a timestamp or a duration. */
export const valueFrom = (type: 'timestamp' | 'duration', text: string): Value =>
  type === 'timestamp' ? readTime(text) : readSpan(text)

/** The local time in seconds, in a named zone or at an offset such as `+02:00`. Undefined if the zone is unknown. */
function shifted(time: Special, zone = 'UTC'): bigint | undefined {
  const unix = secondsOf(time)
  const [, sign, hours, minutes] = /^([-+]?)(\d\d?):(\d\d?)$/.exec(zone) ?? []
  if (sign !== undefined) return unix + BigInt(`${sign}${Number(hours) * 3600 + Number(minutes) * 60}`)
  const offset = loadTimeZone(zone || 'UTC')?.(Number(unix) * 1000)
  return offset === undefined ? undefined : unix + BigInt(offset / 1000)
}

const DAY = 86_400n

const textOf = (seconds: bigint): string => unixTimestamp(Number(seconds) * 1000)

const between =
  (from: number, to: number, less = 0n) =>
  (seconds: bigint) =>
    BigInt(textOf(seconds).slice(from, to)) - less

const dayOfYear = (seconds: bigint): bigint =>
  (seconds - BigInt(parseUnix(`${textOf(seconds).slice(0, 4)}-01-01T00:00:00Z`)! / 1000)) / DAY

const PARTS: Readonly<Record<string, (seconds: bigint, time: Special) => bigint>> = {
  getFullYear: between(0, 4),
  getMonth: between(5, 7, 1n),
  getDate: between(8, 10),
  getDayOfMonth: between(8, 10, 1n),
  getDayOfWeek: (seconds) => modulo((seconds - modulo(seconds, DAY)) / DAY + 4n, 7n),
  getDayOfYear: dayOfYear,
  getHours: between(11, 13),
  getMinutes: between(14, 16),
  getSeconds: between(17, 19),
  getMilliseconds: (_seconds, time) => modulo(amountOf(time), BILLION) / MILLION,
}

const partIn =
  (part: (seconds: bigint, time: Special) => bigint) =>
  (time: Special, zone?: string): Value => {
    const seconds = shifted(time, zone)
    return seconds === undefined ? failed(`unknown time zone ${zone}`) : part(seconds, time)
  }

const TIMES: Table = {
  ...Object.fromEntries(
    Object.entries(PARTS).flatMap(([name, part]) => [
      [`timestamp.${name}(): int`, partIn(part)],
      [`timestamp.${name}(string): int`, partIn(part)],
    ]),
  ),
  'duration.getHours(): int': (span: Special) => amountOf(span) / (BILLION * 3600n),
  'duration.getMinutes(): int': (span: Special) => amountOf(span) / (BILLION * 60n),
  'duration.getSeconds(): int': (span: Special) => amountOf(span) / BILLION,
  'duration.getMilliseconds(): int': (span: Special) => amountOf(span) / MILLION,
}

export const STANDARD: readonly Table[] = [ARITHMETIC, COMPARISONS, GENERAL, OPTIONALS, CONVERSIONS, TIMES]
