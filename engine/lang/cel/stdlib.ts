/**
 * CEL's standard library: operators, optionals and type conversions.
 *
 * Upstream: github.com/google/cel-go/common/stdlib, common/types
 */
import { textOfUtf8, utf8Bytes } from '../../std/base64.ts'
import { goFloat } from '../../std/go-value.ts'
import type { FunctionTable } from './functions.ts'
import { TIME_FUNCTIONS } from './time.ts'
import {
  bytesIn,
  bytesOf,
  compareValues,
  concatLists,
  errorValue,
  kindOf,
  lookUp,
  NO_OVERLOAD,
  optionalValue,
  type TaggedValue,
  typeNamed,
  uintOf,
  type Value,
  valueEquals,
} from './values.ts'

const amountOf = ({ value }: TaggedValue): bigint => value as bigint

const LIMIT = 2n ** 63n

export const checkedInt = (value: bigint): Value =>
  value < LIMIT && value >= -LIMIT ? value : errorValue('integer overflow')

export const checkedUint = (value: bigint): Value =>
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
  '_%_(int, int): int': (a: bigint, b: bigint) =>
    checkDivisor(b, 'modulus', () => (a === -LIMIT && b === -1n ? checkedInt(-a) : a % b)),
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
  '_+_(list(A), list(A)): list(A)': concatLists,
}

function ordering(left: Value, right: Value, holds: (order: number) => boolean): Value {
  const order = compareValues(left, right)
  return Number.isNaN(order) ? errorValue('NaN values cannot be ordered') : holds(order)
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
    COMPARED.map(([a, b]) => [
      `${name}(${a}, ${b}): bool`,
      (left: Value, right: Value) => ordering(left, right, holds),
    ]),
  ),
)

/** For operations that the interpreter evaluates itself. Only the type checker reads their signatures. */
const declared = (): Value => NO_OVERLOAD

const GENERAL: FunctionTable = {
  '_==_(A, A): bool': valueEquals,
  '_!=_(A, A): bool': (a: Value, b: Value) => !valueEquals(a, b),
  '!_(bool): bool': (value: boolean) => !value,
  '_?_:_(bool, A, A): A': declared,
  '@in(A, list(A)): bool': (value: Value, list: readonly Value[]) => list.some((item) => valueEquals(item, value)),
  '@in(A, map(A, B)): bool': (key: Value, map: ReadonlyMap<Value, Value>) => lookUp(map, key) !== undefined,
  '_[_](list(A), int): A': declared,
  '_[_](map(A, B), A): B': declared,
  '_[_](optional_type(list(A)), int): optional_type(A)': declared,
  '_[_](optional_type(map(A, B)), A): optional_type(B)': declared,
  '_[?_](list(A), int): optional_type(A)': declared,
  '_[?_](map(A, B), A): optional_type(B)': declared,
  '_[?_](optional_type(list(A)), int): optional_type(A)': declared,
  '_[?_](optional_type(map(A, B)), A): optional_type(B)': declared,
  'type(A): type(A)': typeNamed,
  'dyn(A): dyn': (value: Value) => value,
}

const ZEROS: readonly unknown[] = [null, false, 0n, 0, '']

function isZero(value: Value): boolean {
  if (['uint', 'bytes', 'duration'].includes(kindOf(value))) return isZero((value as TaggedValue).value as Value)
  return (
    ZEROS.includes(value) || (Array.isArray(value) && value.length === 0) || (value instanceof Map && value.size === 0)
  )
}

const presentValues = (list: readonly TaggedValue[]): Value =>
  list.every((item) => kindOf(item) === 'optional_type')
    ? list.flatMap(({ value }) => (value === undefined ? [] : [value as Value]))
    : NO_OVERLOAD

const OPTIONALS: FunctionTable = {
  'optional.of(A): optional_type(A)': optionalValue,
  'optional.ofNonZeroValue(A): optional_type(A)': (value: Value) => optionalValue(isZero(value) ? undefined : value),
  'optional.none(): optional_type(A)': () => optionalValue(undefined),
  'optional_type(A).hasValue(): bool': ({ value }: TaggedValue) => value !== undefined,
  'optional_type(A).value(): A': ({ value }: TaggedValue) =>
    value === undefined ? errorValue('optional.none() dereference') : (value as Value),
  'optional_type(A).or(optional_type(A)): optional_type(A)': declared,
  'optional_type(A).orValue(A): A': declared,
  'optional.unwrap(list(optional_type(A))): list(A)': presentValues,
  'list(optional_type(A)).unwrapOpt(): list(A)': presentValues,
}

const conversionError = (type: string): Value => errorValue(`type conversion error from 'string' to '${type}'`)

function readInt(text: string): Value {
  if (!/^[-+]?0*\d{1,19}$/.test(text)) return conversionError('int')
  const value = BigInt(text.replace('+', ''))
  return value < LIMIT && value >= -LIMIT ? value : conversionError('int')
}

const readUnsigned = (text: string): Value =>
  /^0*\d{1,20}$/.test(text) && BigInt(text) < LIMIT * 2n ? uintOf(BigInt(text)) : conversionError('uint')

const DECIMAL = /^[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?$/i

function readDouble(text: string): Value {
  if (/^nan$/i.test(text)) return Number.NaN
  if (/^[-+]?inf(?:inity)?$/i.test(text)) return (text.startsWith('-') ? -1 : 1) * Number.POSITIVE_INFINITY
  return DECIMAL.test(text) && Number.isFinite(Number(text)) ? Number(text) : conversionError('double')
}

function decodeUtf8(value: TaggedValue): Value {
  const text = textOfUtf8(bytesIn(value))
  return /\p{Surrogate}/u.test(text) ? errorValue('invalid UTF-8 in bytes, cannot convert to string') : text
}

const TRUE = ['1', 't', 'T', 'true', 'TRUE', 'True']
const FALSE = ['0', 'f', 'F', 'false', 'FALSE', 'False']

const readBool = (text: string): Value =>
  TRUE.includes(text) || (FALSE.includes(text) ? false : conversionError('bool'))

const CONVERSIONS: FunctionTable = {
  'string(string): string': (text: string) => text,
  'string(int): string': String,
  'string(uint): string': (value: TaggedValue) => String(value.value),
  'string(double): string': (value: number) => (Object.is(value, -0) ? '-0' : goFloat(value, 6)),
  'string(bool): string': String,
  'string(bytes): string': decodeUtf8,
  'int(int): int': (value: bigint) => value,
  'int(string): int': readInt,
  'int(double): int': (value: number) =>
    Math.abs(value) < 2 ** 63 ? BigInt(Math.trunc(value)) : errorValue('integer overflow'),
  'int(uint): int': (value: TaggedValue) => checkedInt(amountOf(value)),
  'uint(uint): uint': (value: TaggedValue) => value,
  'uint(int): uint': checkedUint,
  'uint(double): uint': (value: number) => checkedUint(value >= 0 && value < 2 ** 64 ? BigInt(Math.trunc(value)) : -1n),
  'uint(string): uint': readUnsigned,
  'double(double): double': (value: number) => value,
  'double(int): double': Number,
  'double(uint): double': (value: TaggedValue) => Number(value.value),
  'double(string): double': readDouble,
  'bool(bool): bool': (value: boolean) => value,
  'bool(string): bool': readBool,
  'bytes(bytes): bytes': (value: TaggedValue) => value,
  'bytes(string): bytes': (text: string) => bytesOf(utf8Bytes(text)),
}

export const STANDARD: readonly FunctionTable[] = [
  ARITHMETIC,
  COMPARISONS,
  GENERAL,
  OPTIONALS,
  CONVERSIONS,
  TIME_FUNCTIONS,
]
