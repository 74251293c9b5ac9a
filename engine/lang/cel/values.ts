/**
 * Values of expressions: whole numbers are big ones, others are plain ones; maps are maps, whatever their keys; and what has a type of its own says
 * so. A mistake is a value, too: whoever gets it passes it on, unless another answer makes it unimportant.
 *
 * Upstream: github.com/google/cel-go/common/types
 */
import { utf8Bytes } from '../../std/base64.ts'
import { isGoInteger } from '../../std/go-value.ts'

/** Whatever has a type of its own: what is in it is known to its functions. */
export interface Special {
  readonly type: string
  readonly is: unknown
}

/** Its fields are worked out when somebody asks for them. */
export interface Lazy {
  readonly lazily: (name: string) => Value | undefined
}

export interface Failed {
  readonly mistake: string
}

export type Value =
  | null
  | boolean
  | bigint
  | number
  | string
  | readonly Value[]
  | ReadonlyMap<Value, Value>
  | Special
  | Lazy
  | Failed

export const failed = (mistake: string): Failed => ({ mistake })

const isTagged = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Map)

export const isFailed = (value: unknown): value is Failed => isTagged(value) && 'mistake' in value
export const isSpecial = (value: unknown): value is Special => isTagged(value) && 'type' in value
export const isLazy = (value: unknown): value is Lazy => isTagged(value) && 'lazily' in value
export const isMap = (value: unknown): value is ReadonlyMap<Value, Value> => value instanceof Map
export const isList = (value: unknown): value is readonly Value[] => Array.isArray(value)

export const uintOf = (amount: bigint): Special => ({ type: 'uint', is: amount })
export const bytesOf = (bytes: readonly number[]): Special => ({ type: 'bytes', is: bytes })
export const optionalValue = (value: Value | undefined): Special => ({ type: 'optional_type', is: value })
export const typeValue = (name: string): Special => ({ type: 'type', is: name })

/** Nanoseconds since 1970, or long. */
export const timeOf = (nanos: bigint): Special => ({ type: 'timestamp', is: nanos })
export const spanOf = (nanos: bigint): Special => ({ type: 'duration', is: nanos })

export const isOptional = (value: unknown): value is Special => isSpecial(value) && value.type === 'optional_type'

/** The name of the type that a value has. */
export function kindOf(value: Value): string {
  if (value === null) return 'null'
  if (typeof value === 'boolean') return 'bool'
  if (typeof value === 'bigint') return 'int'
  if (typeof value === 'number') return 'double'
  if (typeof value === 'string') return 'string'
  if (isList(value)) return 'list'
  return isSpecial(value) ? value.type : 'map'
}

const isNumber = (value: unknown): value is number | bigint => typeof value === 'number' || typeof value === 'bigint'

/** Numbers are compared whatever their type is. */
export const plainNumber = (value: Value): Value =>
  isSpecial(value) && value.type === 'uint' ? (value.is as bigint) : value

function sameMaps(one: ReadonlyMap<Value, Value>, other: ReadonlyMap<Value, Value>): boolean {
  return one.size === other.size && [...one].every(([key, value]) => other.has(key) && same(value, other.get(key)!))
}

function sameInside(one: unknown, other: unknown): boolean {
  if (Array.isArray(one) && Array.isArray(other))
    return one.length === other.length && one.every((item, index) => sameInside(item, other[index]))
  return same(one as Value, other as Value)
}

/** What is of different types is different. */
export function same(first: Value, second: Value): boolean {
  const [one, other] = [plainNumber(first), plainNumber(second)]
  // biome-ignore lint/suspicious/noDoubleEquals: a whole number equals another number of the same size
  if (isNumber(one) && isNumber(other)) return one == other
  if (isList(one) && isList(other)) return one.length === other.length && one.every((item, i) => same(item, other[i]!))
  if (isMap(one) && isMap(other)) return sameMaps(one, other)
  if (isSpecial(one) && isSpecial(other)) return one.type === other.type && sameInside(one.is, other.is)
  return one === other
}

/** JSON as a value: whole numbers are of another type than others, whatever JSON makes of them. */
export function valueOfJson(json: unknown): Value {
  if (json === undefined) return null
  if (typeof json === 'number') return isGoInteger(json) ? BigInt(json) : json
  if (Array.isArray(json)) return json.map(valueOfJson)
  if (typeof json !== 'object' || json === null) return json as Value
  return new Map(
    Object.entries(json).flatMap(([name, inner]) => (inner === undefined ? [] : [[name, valueOfJson(inner)]])),
  )
}

/** And back. */
export function jsonOfValue(value: Value): unknown {
  if (typeof value === 'bigint') return Number(value)
  if (isList(value)) return value.map(jsonOfValue)
  if (isMap(value)) return Object.fromEntries([...value].map(([key, inner]) => [String(key), jsonOfValue(inner)]))
  return isSpecial(value) ? jsonOfValue(value.is as Value) : value
}

/** As bytes, for lengths and comparisons. */
export const bytesIn = (value: Value): readonly number[] =>
  typeof value === 'string' ? utf8Bytes(value) : ((value as Special).is as readonly number[])
