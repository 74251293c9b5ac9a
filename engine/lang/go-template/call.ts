/**
 * Template functions are declared in tables that map a signature, such as `trunc(int, string) string`, to an
 * implementation. Arguments are checked against the signature, which yields Go's error messages.
 *
 * Upstream: text/template/exec.go (evalCall, validateType), text/template/funcs.go
 */
import type { Cost } from './meter.ts'
import { goTypeOf, int, isInt, isList, isMap, typed, type Value, type ValueMap } from './values.ts'

export type Kind = 'any' | 'string' | 'int' | 'int64' | 'float64' | 'bool' | 'map' | 'list' | 'strings' | 'ints'

export interface GoFunction {
  readonly name: string
  readonly parameterKinds: readonly Kind[]
  /** The kind of the variadic parameter. */
  readonly rest?: Kind
  /** Receives integers as plain numbers. */
  readonly run: (...args: readonly never[]) => unknown
  readonly resultKind: Kind
  /** The default is `SCANS_TEXT`. */
  readonly cost?: Cost
}

/** The functions that a template can call, by name. */
export type Functions = Readonly<Record<string, GoFunction>>

const SIGNATURE = /^(\w+)\(([^)]*)\) (\w+)$/

function functionOf(signature: string, run: GoFunction['run']): GoFunction {
  const [, name, list, resultKind] = SIGNATURE.exec(signature)!
  const kinds = list === '' ? [] : list!.split(', ')
  const rest = kinds.at(-1)?.startsWith('...') ? (kinds.pop()!.slice(3) as Kind) : undefined
  return { name: name!, parameterKinds: kinds as Kind[], run, resultKind: resultKind as Kind, ...(rest && { rest }) }
}

/** `functions({ 'repeat(int, string) string': (count: number, text: string) => text.repeat(count) })` */
export const functions = (table: Readonly<Record<string, GoFunction['run']>>): Functions =>
  Object.fromEntries(
    Object.entries(table).map(([signature, run]) => {
      const fn = functionOf(signature, run)
      return [fn.name, fn]
    }),
  )

/** Sets the cost of the named functions. */
export function withCosts(table: Functions, costs: readonly (readonly [Cost, readonly string[]])[]): Functions {
  const changed = costs.flatMap(([cost, names]) =>
    names.filter((name) => Object.hasOwn(table, name)).map((name) => [name, { ...table[name]!, cost }]),
  )
  return { ...table, ...Object.fromEntries(changed) }
}

export const TYPE_OF: Readonly<Record<Kind, string>> = {
  any: 'interface {}',
  string: 'string',
  int: 'int',
  int64: 'int64',
  float64: 'float64',
  bool: 'bool',
  map: 'map[string]interface {}',
  list: '[]interface {}',
  strings: '[]string',
  ints: '[]int',
}

export const mayBeNil = (kind: Kind): boolean => !/^(string|int|int64|float64|bool)$/.test(kind)

const KIND_CHECKS: Readonly<Record<Kind, (value: Value) => boolean>> = {
  any: () => true,
  string: (value) => typeof value === 'string',
  int: isInt,
  int64: (value) => typeof value === 'bigint',
  float64: (value) => typeof value === 'number',
  bool: (value) => typeof value === 'boolean',
  map: isMap,
  list: (value) => isList(value) && goTypeOf(value) === TYPE_OF.list,
  strings: (value) => isList(value) && goTypeOf(value) === TYPE_OF.strings,
  ints: (value) => isList(value) && goTypeOf(value) === TYPE_OF.ints,
}

export const matchesKind = (value: Value, kind: Kind): boolean => KIND_CHECKS[kind](value)

/** Converts an argument for the implementation. Integers become plain numbers, unless the parameter is `any`. */
export function toArgument(value: Value, kind: Kind): Value {
  if (kind === 'map') return value ?? NIL_MAP
  return kind === 'int' || kind === 'int64' ? Number(value) : value
}

/** What a function receives for a nil map: it can be read, but not written. */
export const NIL_MAP: ValueMap = Object.freeze({})

/** Converts an implementation's result to the declared kind. */
export function fromResult(result: unknown, kind: Kind): Value {
  if (kind === 'int') return int(result as number | bigint)
  if (kind === 'int64') return BigInt.asIntN(64, BigInt(result as number | bigint))
  if (kind === 'strings' || kind === 'ints') return typed(result as readonly Value[], TYPE_OF[kind])
  return result as Value
}
