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
import type { FunctionTable } from './functions.ts'
import { typeNamed } from './interpreter.ts'
import {
  bytesIn,
  bytesOf,
  durationValue,
  errorValue,
  optionalValue,
  plainNumber,
  type TaggedValue,
  timestampValue,
  uintOf,
  type Value,
  valueEquals,
} from './values.ts'

type Numeric = bigint | number

const amountOf = ({ is }: TaggedValue): bigint => is as bigint

const LIMIT = 2n ** 63n

const checkedInt = (value: bigint): Value => (value < LIMIT && value >= -LIMIT ? value : errorValue('integer overflow'))

const checkedUint = (value: bigint): Value =>
  value >= 0n && value < LIMIT * 2n ? uintOf(value) : errorValue('unsigned integer overflow')

const checkDivisor = (b: bigint, operation: string, divide: () => Value): Value =>
  b === 0n ? errorValue(`${operation} by zero`) : divide()

const unsigned =
  (operate: (a: bigint, b: bigint) => bigint) =>
  (a: TaggedValue, b: TaggedValue): Value =>
    checkedUint(operate(amountOf(a), amountOf(b)))

const ARITHMETIC: FunctionTable = {
  '_+_(int, int): int': (a: bigint, b: bigint) => checkedInt(a + b),
  '_-_(int, int): int': (a: bigint, b: bigint) => checkedInt(a - b),
  '_*_(int, int): int': (a: bigint, b: bigint) => checkedInt(a * b),
  '_/_(int, int): int': (a: bigint, b: bigint) => checkDivisor(b, 'division', () => checkedInt(a / b)),
  '_%_(int, int): int': (a: bigint, b: bigint) => checkDivisor(b, 'modulus', () => a % b),
  '-_(int): int': (value: bigint) => checkedInt(-value),
  '_+_(double, double): double': (a: number, b: number) => a + b,
  '_-_(double, double): double': (a: number, b: number) => a - b,
  '_*_(double, double): double': (a: number, b: number) => a * b,
  '_/_(double, double): double': (a: number, b: number) => a / b,
  '-_(double): double': (value: number) => -value,
  '_+_(uint, uint): uint': unsigned((a, b) => a + b),
  '_-_(uint, uint): uint': unsigned((a, b) => a - b),
  '_*_(uint, uint): uint': unsigned((a, b) => a * b),
  '_/_(uint, uint): uint': (a: TaggedValue, b: TaggedValue) =>
    checkDivisor(amountOf(b), 'division', () => uintOf(amountOf(a) / amountOf(b))),
  '_%_(uint, uint): uint': (a: TaggedValue, b: TaggedValue) =>
    checkDivisor(amountOf(b), 'modulus', () => uintOf(amountOf(a) % amountOf(b))),
  '_+_(string, string): string': (a: string, b: string) => a + b,
  '_+_(bytes, bytes): bytes': (a: TaggedValue, b: TaggedValue) => bytesOf([...bytesIn(a), ...bytesIn(b)]),
  '_+_(list(A), list(A)): list(A)': (a: readonly Value[], b: readonly Value[]) => [...a, ...b],
  '_+_(timestamp, duration): timestamp': (time: TaggedValue, span: TaggedValue) =>
    timestampValue(amountOf(time) + amountOf(span)),
  '_+_(duration, timestamp): timestamp': (span: TaggedValue, time: TaggedValue) =>
    timestampValue(amountOf(time) + amountOf(span)),
  '_+_(duration, duration): duration': (a: TaggedValue, b: TaggedValue) => durationValue(amountOf(a) + amountOf(b)),
  '_-_(timestamp, timestamp): duration': (a: TaggedValue, b: TaggedValue) => durationValue(amountOf(a) - amountOf(b)),
  '_-_(timestamp, duration): timestamp': (time: TaggedValue, span: TaggedValue) =>
    timestampValue(amountOf(time) - amountOf(span)),
  '_-_(duration, duration): duration': (a: TaggedValue, b: TaggedValue) => durationValue(amountOf(a) - amountOf(b)),
}

type Ordered = string | Numeric | boolean | readonly number[]

function orderedForm(value: Value): Ordered {
  const plain = plainNumber(value)
  if (typeof plain === 'object') return (plain as TaggedValue).is as Ordered
  return plain
}

/** Strings are compared as UTF-8, which is code point order. */
function compare(first: Value, second: Value): number {
  const [a, b] = [orderedForm(first), orderedForm(second)]
  if (typeof a === 'string' && typeof b === 'string') return compareLists(utf8Bytes(a), utf8Bytes(b))
  if (Array.isArray(a) && Array.isArray(b)) return compareLists(a, b)
  return a < b ? -1 : a > b ? 1 : 0
}

function compareLists(a: readonly number[], b: readonly number[]): number {
  const resolvePath = a.findIndex((byte, index) => byte !== b[index])
  if (resolvePath < 0) return a.length === b.length ? 0 : -1
  return resolvePath >= b.length || a[resolvePath]! > b[resolvePath]! ? 1 : -1
}

const NUMBERS = ['int', 'uint', 'double']
const COMPARED = [
  ...NUMBERS.flatMap((a) => NUMBERS.map((b) => [a, b] as const)),
  ...['bool', 'string', 'bytes', 'timestamp', 'duration'].map((a) => [a, a] as const),
]

const ORDERS: Readonly<Record<string, (order: number) => boolean>> = {
  '_<_': (order) => order < 0,
  '_<=_': (order) => order <= 0,
  '_>_': (order) => order > 0,
  '_>=_': (order) => order >= 0,
}

const COMPARISONS: FunctionTable = Object.fromEntries(
  Object.entries(ORDERS).flatMap(([name, holds]) =>
    COMPARED.map(([a, b]) => [`${name}(${a}, ${b}): bool`, (left: Value, right: Value) => holds(compare(left, right))]),
  ),
)

const resolvePath = (list: readonly Value[], index: bigint): Value | undefined => list[Number(index)]

const keyText = (key: Value): string => (typeof key === 'object' ? String((key as TaggedValue).is) : String(key))

const GENERAL: FunctionTable = {
  '_==_(A, A): bool': valueEquals,
  '_!=_(A, A): bool': (a: Value, b: Value) => !valueEquals(a, b),
  '!_(bool): bool': (value: boolean) => !value,
  '_?_:_(bool, A, A): A': (condition: boolean, yes: Value, no: Value) => (condition ? yes : no),
  '@in(A, list(A)): bool': (value: Value, list: readonly Value[]) => list.some((item) => valueEquals(item, value)),
  '@in(A, map(A, B)): bool': (key: Value, map: ReadonlyMap<Value, Value>) => map.has(key),
  '_[_](list(A), int): A': (list: readonly Value[], index: bigint) =>
    resolvePath(list, index) ?? errorValue(`index out of bounds: ${index}`),
  '_[_](optional_type(list(A)), int): optional_type(A)': ({ is }: TaggedValue, index: bigint) =>
    optionalValue(is === undefined ? undefined : resolvePath(is as readonly Value[], index)),
  '_[_](optional_type(map(A, B)), A): optional_type(B)': ({ is }: TaggedValue, key: Value) =>
    optionalValue((is as ReadonlyMap<Value, Value> | undefined)?.get(key)),
  '_[_](map(A, B), A): B': (map: ReadonlyMap<Value, Value>, key: Value) =>
    map.get(key) ?? errorValue(`no such key: ${keyText(key)}`),
  '_[?_](list(A), int): optional_type(A)': (list: readonly Value[], index: bigint) =>
    optionalValue(resolvePath(list, index)),
  '_[?_](map(A, B), A): optional_type(B)': (map: ReadonlyMap<Value, Value>, key: Value) => optionalValue(map.get(key)),
  'type(A): type(A)': typeNamed,
  'dyn(A): dyn': (value: Value) => value,
}

const ZEROS: readonly unknown[] = [null, false, 0n, 0, '']

const isZero = (value: Value): boolean =>
  ZEROS.includes(value) || (Array.isArray(value) && value.length === 0) || (value instanceof Map && value.size === 0)

const OPTIONALS: FunctionTable = {
  'optional.of(A): optional_type(A)': optionalValue,
  'optional.ofNonZeroValue(A): optional_type(A)': (value: Value) => optionalValue(isZero(value) ? undefined : value),
  'optional.none(): optional_type(A)': () => optionalValue(undefined),
  'optional_type(A).hasValue(): bool': ({ is }: TaggedValue) => is !== undefined,
  'optional_type(A).value(): A': ({ is }: TaggedValue) =>
    (is as Value | undefined) === undefined ? errorValue('optional.none() dereference') : (is as Value),
  'optional_type(A).or(optional_type(A)): optional_type(A)': (a: TaggedValue, b: TaggedValue) =>
    a.is === undefined ? b : a,
  'optional_type(A).orValue(A): A': ({ is }: TaggedValue, b: Value) => (is === undefined ? b : (is as Value)),
}

const MILLION = 1_000_000n

/** The nanoseconds of a timestamp below millisecond precision. */
const subMillisecondNanos = (text: string): bigint =>
  BigInt((/\.\d{3}(\d{1,6})/.exec(text)?.[1] ?? '').padEnd(6, '0') || 0)

const conversionError = (type: string): Value => errorValue(`type conversion error from 'string' to '${type}'`)

function readTime(text: string): Value {
  const unix = parseUnix(text)
  return unix === undefined
    ? conversionError('google.protobuf.Timestamp')
    : timestampValue(BigInt(unix) * MILLION + subMillisecondNanos(text))
}

function readDuration(text: string): Value {
  const span = parseDuration(text)
  return typeof span === 'string'
    ? conversionError('google.protobuf.Duration')
    : durationValue(BigInt(Math.round(span * 1e6)))
}

const fraction = (nanos: bigint): string =>
  nanos === 0n ? '' : `.${String(nanos).padStart(9, '0').replace(/0+$/, '')}`

const BILLION = 1_000_000_000n

/** Unix seconds, rounded down. */
const secondsOf = ({ is }: TaggedValue): bigint => ((is as bigint) - modulo(is as bigint, BILLION)) / BILLION

const modulo = (value: bigint, by: bigint): bigint => ((value % by) + by) % by

const timeText = (time: TaggedValue): string =>
  unixTimestamp(Number(secondsOf(time)) * 1000).replace('Z', `${fraction(modulo(amountOf(time), BILLION))}Z`)

/** Always in seconds: `1.5s`. */
function durationText({ is }: TaggedValue): string {
  const nanos = is as bigint
  const size = nanos < 0n ? -nanos : nanos
  return `${nanos < 0n ? '-' : ''}${size / BILLION}${fraction(size % BILLION)}s`
}

function readInt(text: string): Value {
  if (!/^[-+]?\d+$/.test(text)) return conversionError('int')
  const value = BigInt(text.replace('+', ''))
  return value < LIMIT && value >= -LIMIT ? value : conversionError('int')
}

const readUnsigned = (text: string): Value => (/^\d+$/.test(text) ? uintOf(BigInt(text)) : conversionError('uint'))

function readDouble(text: string): Value {
  const value = Number(text)
  return text.trim() === '' || Number.isNaN(value) ? conversionError('double') : value
}

const TRUE = ['1', 't', 'T', 'true', 'TRUE', 'True']
const FALSE = ['0', 'f', 'F', 'false', 'FALSE', 'False']

const readBool = (text: string): Value =>
  TRUE.includes(text) || (FALSE.includes(text) ? false : conversionError('bool'))

const CONVERSIONS: FunctionTable = {
  'string(string): string': (text: string) => text,
  'string(int): string': String,
  'string(uint): string': (value: TaggedValue) => String(value.is),
  'string(double): string': (value: number) => goFloat(value, 6),
  'string(bool): string': String,
  'string(bytes): string': (value: TaggedValue) => textOfUtf8(bytesIn(value)),
  'string(timestamp): string': timeText,
  'string(duration): string': durationText,
  'int(int): int': (value: bigint) => value,
  'int(string): int': readInt,
  'int(double): int': (value: number) =>
    Number.isFinite(value) ? checkedInt(BigInt(Math.trunc(value))) : errorValue('integer overflow'),
  'int(uint): int': (value: TaggedValue) => checkedInt(amountOf(value)),
  'int(timestamp): int': secondsOf,
  'int(duration): int': amountOf,
  'uint(uint): uint': (value: TaggedValue) => value,
  'uint(int): uint': checkedUint,
  'uint(double): uint': (value: number) => checkedUint(BigInt(Math.trunc(value))),
  'uint(string): uint': readUnsigned,
  'double(double): double': (value: number) => value,
  'double(int): double': Number,
  'double(uint): double': (value: TaggedValue) => Number(value.is),
  'double(string): double': readDouble,
  'bool(bool): bool': (value: boolean) => value,
  'bool(string): bool': readBool,
  'bytes(bytes): bytes': (value: TaggedValue) => value,
  'bytes(string): bytes': (text: string) => bytesOf(utf8Bytes(text)),
  'timestamp(timestamp): timestamp': (value: TaggedValue) => value,
  'timestamp(string): timestamp': readTime,
  'timestamp(int): timestamp': (seconds: bigint) => timestampValue(seconds * BILLION),
  'duration(duration): duration': (value: TaggedValue) => value,
  'duration(string): duration': readDuration,
  'duration(int): duration': durationValue,
}

/** Parses a timestamp or a duration. */
export const valueFrom = (type: 'timestamp' | 'duration', text: string): Value =>
  type === 'timestamp' ? readTime(text) : readDuration(text)

/** The local time in seconds, in a named zone or at an offset such as `+02:00`. Undefined if the zone is unknown. */
function localSeconds(time: TaggedValue, zone = 'UTC'): bigint | undefined {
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

const PARTS: Readonly<Record<string, (seconds: bigint, time: TaggedValue) => bigint>> = {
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
  (part: (seconds: bigint, time: TaggedValue) => bigint) =>
  (time: TaggedValue, zone?: string): Value => {
    const seconds = localSeconds(time, zone)
    return seconds === undefined ? errorValue(`unknown time zone ${zone}`) : part(seconds, time)
  }

const TIMES: FunctionTable = {
  ...Object.fromEntries(
    Object.entries(PARTS).flatMap(([name, part]) => [
      [`timestamp.${name}(): int`, partIn(part)],
      [`timestamp.${name}(string): int`, partIn(part)],
    ]),
  ),
  'duration.getHours(): int': (span: TaggedValue) => amountOf(span) / (BILLION * 3600n),
  'duration.getMinutes(): int': (span: TaggedValue) => amountOf(span) / (BILLION * 60n),
  'duration.getSeconds(): int': (span: TaggedValue) => amountOf(span) / BILLION,
  'duration.getMilliseconds(): int': (span: TaggedValue) => amountOf(span) / MILLION,
}

export const STANDARD: readonly FunctionTable[] = [ARITHMETIC, COMPARISONS, GENERAL, OPTIONALS, CONVERSIONS, TIMES]
