/**
 * CEL's runtime values: int is a bigint, double a number, and map a Map; other types are tagged. Errors are values too.
 *
 * Upstream: github.com/google/cel-go/common/types
 */
import { utf8Bytes } from '../../std/base64.ts'
import { isGoInteger } from '../../std/go-value.ts'

/** A tagged value. Only the functions of its type interpret `is`. */
export interface TaggedValue {
  readonly type: string
  readonly is: unknown
}

/** An object whose fields are computed on access. */
export interface Lazy {
  readonly lazily: (name: string) => Value | undefined
}

export interface ErrorValue {
  readonly errorMessage: string
}

export type Value =
  | null
  | boolean
  | bigint
  | number
  | string
  | readonly Value[]
  | ReadonlyMap<Value, Value>
  | TaggedValue
  | Lazy
  | ErrorValue

export const errorValue = (errorMessage: string): ErrorValue => ({ errorMessage })

const isPlainObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Map)

export const isErrorValue = (value: unknown): value is ErrorValue => isPlainObject(value) && 'errorMessage' in value
export const isTaggedValue = (value: unknown): value is TaggedValue => isPlainObject(value) && 'type' in value
export const isLazy = (value: unknown): value is Lazy => isPlainObject(value) && 'lazily' in value
export const isMap = (value: unknown): value is ReadonlyMap<Value, Value> => value instanceof Map
export const isList = (value: unknown): value is readonly Value[] => Array.isArray(value)

export const uintOf = (amount: bigint): TaggedValue => ({ type: 'uint', is: amount })
export const bytesOf = (bytes: readonly number[]): TaggedValue => ({ type: 'bytes', is: bytes })
export const optionalValue = (value: Value | undefined): TaggedValue => ({ type: 'optional_type', is: value })
export const typeValue = (name: string): TaggedValue => ({ type: 'type', is: name })

/** Timestamps are nanoseconds since 1970; durations are nanoseconds. */
export const timestampValue = (nanos: bigint): TaggedValue => ({ type: 'timestamp', is: nanos })
export const durationValue = (nanos: bigint): TaggedValue => ({ type: 'duration', is: nanos })

export const isOptional = (value: unknown): value is TaggedValue =>
  isTaggedValue(value) && value.type === 'optional_type'

/** The name of a value's runtime type. */
export function kindOf(value: Value): string {
  if (value === null) return 'null'
  if (typeof value === 'boolean') return 'bool'
  if (typeof value === 'bigint') return 'int'
  if (typeof value === 'number') return 'double'
  if (typeof value === 'string') return 'string'
  if (isList(value)) return 'list'
  return isTaggedValue(value) ? value.type : 'map'
}

const isNumber = (value: unknown): value is number | bigint => typeof value === 'number' || typeof value === 'bigint'

/** Unwraps a uint, because numbers compare across types. */
export const plainNumber = (value: Value): Value =>
  isTaggedValue(value) && value.type === 'uint' ? (value.is as bigint) : value

function mapEquals(one: ReadonlyMap<Value, Value>, other: ReadonlyMap<Value, Value>): boolean {
  return (
    one.size === other.size && [...one].every(([key, value]) => other.has(key) && valueEquals(value, other.get(key)!))
  )
}

function payloadEquals(one: unknown, other: unknown): boolean {
  if (Array.isArray(one) && Array.isArray(other))
    return one.length === other.length && one.every((item, index) => payloadEquals(item, other[index]))
  return valueEquals(one as Value, other as Value)
}

/** Values of different types are unequal, except for numbers. */
export function valueEquals(first: Value, second: Value): boolean {
  const [one, other] = [plainNumber(first), plainNumber(second)]
  // biome-ignore lint/suspicious/noDoubleEquals: a whole number equals another number of the same size
  if (isNumber(one) && isNumber(other)) return one == other
  if (isList(one) && isList(other))
    return one.length === other.length && one.every((item, i) => valueEquals(item, other[i]!))
  if (isMap(one) && isMap(other)) return mapEquals(one, other)
  if (isTaggedValue(one) && isTaggedValue(other)) return one.type === other.type && payloadEquals(one.is, other.is)
  return one === other
}

/** Converts JSON to a CEL value. Integers become int, other numbers double. */
export function valueOfJson(json: unknown): Value {
  if (json === undefined) return null
  if (typeof json === 'number') return isGoInteger(json) ? BigInt(json) : json
  if (Array.isArray(json)) return json.map(valueOfJson)
  if (typeof json !== 'object' || json === null) return json as Value
  return new Map(
    Object.entries(json).flatMap(([name, inner]) => (inner === undefined ? [] : [[name, valueOfJson(inner)]])),
  )
}

/** Converts a CEL value to JSON. */
export function jsonOfValue(value: Value): unknown {
  if (typeof value === 'bigint') return Number(value)
  if (isList(value)) return value.map(jsonOfValue)
  if (isMap(value)) return Object.fromEntries([...value].map(([key, inner]) => [String(key), jsonOfValue(inner)]))
  return isTaggedValue(value) ? jsonOfValue(value.is as Value) : value
}

/** The bytes of a string or bytes value. */
export const bytesIn = (value: Value): readonly number[] =>
  typeof value === 'string' ? utf8Bytes(value) : ((value as TaggedValue).is as readonly number[])
