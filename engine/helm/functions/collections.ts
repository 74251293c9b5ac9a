/**
 * Sprig's list, dictionary, default and reflection functions. `set`, `unset` and the merges mutate their argument,
 * which charts rely on.
 *
 * Upstream: github.com/Masterminds/sprig/v3 (dict.go, list.go, defaults.go, reflect.go), dario.cat/mergo
 */
import { functions, NIL_MAP } from '../../lang/go-template/call.ts'
import { fail } from '../../lang/go-template/fault.ts'
import {
  goTypeOf,
  isInt,
  isList,
  isMap,
  isObject,
  isTrue,
  nilIfEmpty,
  TYPE,
  typed,
  type Value,
  type ValueMap,
} from '../../lang/go-template/values.ts'
import { sortedKeysOf } from '../../std/json-value.ts'
import { asChartValues, CHART_VALUES } from './chart-values.ts'
import { toInt } from './numbers.ts'
import { textOf, textsOf } from './strings.ts'

type Map = Record<string, Value>

const symbolsOf = (value: object): object =>
  Object.fromEntries(Object.getOwnPropertySymbols(value).map((key) => [key, Reflect.get(value, key)]))

/** Keeps the Go type and the methods, so that `(deepCopy $).Files.Get` works. */
export function deepCopy(value: Value): Value {
  if (isList(value)) return Object.assign(value.map(deepCopy), symbolsOf(value))
  if (!isMap(value) || isObject(value) || value[TYPE] === 'engine.files') return value
  const copy = Object.fromEntries(Object.entries(value).map(([key, item]) => [key, deepCopy(item)]))
  const type = value[TYPE]
  if (type === CHART_VALUES) return asChartValues(copy)
  return type === undefined ? copy : typed(copy, type)
}

const NIL_POINTER = 'runtime error: invalid memory address or nil pointer dereference'

/** Plain assignment would treat the key `__proto__` as the prototype. */
function assign(map: Map, key: string, value: Value): Map {
  if (map === NIL_MAP) return fail('assignment to entry in nil map')
  if (key === '__proto__')
    return Object.defineProperty(map, key, { value, enumerable: true, writable: true, configurable: true })
  map[key] = value
  return map
}

function deepEqual(a: Value, b: Value): boolean {
  if (isList(a)) return isList(b) && a.length === b.length && a.every((item, at) => deepEqual(item, b[at]))
  if (isInt(a)) return isInt(b) && Number(a) === Number(b)
  if (!isMap(a) || !isMap(b)) return (a ?? null) === (b ?? null)
  const keys = Object.keys(a)
  return (
    keys.length === Object.keys(b).length && keys.every((key) => Object.hasOwn(b, key) && deepEqual(a[key], b[key]))
  )
}

const includes = (list: readonly Value[], expected: Value): boolean => list.some((item) => deepEqual(item, expected))

/** The value's Go reflect.Kind. */
export function kindOf(value: Value): string {
  if (value === null || value === undefined) return 'invalid'
  if (isList(value)) return 'slice'
  if (isMap(value)) return !isObject(value) ? 'map' : goTypeOf(value).startsWith('*') ? 'ptr' : 'struct'
  return goTypeOf(value)
}

const listFunction =
  <Result>(verb: string, use: (list: readonly Value[], ...others: readonly Value[]) => Result) =>
  (value: Value, ...others: readonly Value[]): Result =>
    isList(value) ? use(value, ...others) : fail(value === null ? NIL_POINTER : `Cannot ${verb} ${kindOf(value)}`)

/**
 * Adds the `must…` variants. They differ only in returning an error instead of panicking, which a template cannot
 * observe.
 */
const withMust = (table: Parameters<typeof functions>[0]): Parameters<typeof functions>[0] => ({
  ...table,
  ...Object.fromEntries(
    Object.entries(table).map(([name, run]) => [`must${name[0]!.toUpperCase()}${name.slice(1)}`, run]),
  ),
})

function without(list: readonly Value[], ...unwanted: readonly Value[]): readonly Value[] {
  return list.filter((item) => !includes(unwanted, item))
}

const uniqueOf = (list: readonly Value[]): readonly Value[] =>
  list.filter((item, at) => !includes(list.slice(0, at), item))

function sliceList(list: readonly Value[], from: Value, to: Value): Value {
  if (list.length === 0) return null
  const [begin, end] = [toInt(from), to === undefined ? list.length : toInt(to)]
  if (begin < 0 || end > list.length || begin > end) return fail('reflect.Value.Slice: slice index out of bounds')
  return list.slice(begin, end)
}

function chunks(size: number, value: Value): readonly Value[] {
  const list = isList(value) ? value : fail(`Cannot chunk type ${kindOf(value)}`)
  if (size <= 0) return fail('runtime error: makeslice: len out of range')
  const count = Math.ceil(list.length / size)
  const cut = Array.from({ length: count }, (_item, at) => list.slice(at * size, (at + 1) * size))
  return typed(cut, '[][]interface {}')
}

function concatLists(...lists: readonly Value[]): Value {
  if (lists.includes(null)) return fail(NIL_POINTER)
  return nilIfEmpty(lists.flatMap((list) => (isList(list) ? list : fail(`Cannot concat type ${kindOf(list)} as list`))))
}

function dictionary(...pairs: readonly Value[]): Value {
  const map: Map = {}
  for (let at = 0; at < pairs.length; at += 2)
    assign(map, textOf(pairs[at]), at + 1 < pairs.length ? pairs[at + 1] : '')
  return map
}

/** Fills the empty entries of `into`, or with `overwrites` replaces entries. As in mergo, nested maps are shared, not copied. */
function mergeInto(into: Map, from: ValueMap, overwrites: boolean): void {
  if (into === from) return
  for (const [key, source] of Object.entries(from)) {
    const current = Object.hasOwn(into, key) ? into[key] : undefined
    if (isMap(current) && isMap(source) && !isObject(current)) mergeInto(current as Map, source, overwrites)
    else if (overwrites || (source !== null && !isTrue(current))) assign(into, key, source)
  }
}

const mergeFunction =
  (overwrites: boolean) =>
  (first: Map, ...others: readonly ValueMap[]): Value => {
    const into = first === NIL_MAP ? {} : first
    for (const other of others) mergeInto(into, other, overwrites)
    return into
  }

function dig(...args: readonly Value[]): Value {
  if (args.length < 3) return fail('dig needs at least three arguments')
  const [map, fallback] = [args.at(-1), args.at(-2)]
  let current = map
  for (const key of args.slice(0, -2)) {
    if (goTypeOf(current) !== 'map[string]interface {}')
      return fail(
        `interface conversion: interface {} is ${current == null ? 'nil' : goTypeOf(current)}, not map[string]interface {}`,
      )
    const inside = current as ValueMap
    if (!Object.hasOwn(inside, textOf(key))) return fallback
    current = inside[textOf(key)]
  }
  return current
}

const LISTS = functions(
  withMust({
    'append(any, any) list': listFunction('push on type', (list, item) => [...list, item]),
    'push(any, any) list': listFunction('push on type', (list, item) => [...list, item]),
    'prepend(any, any) list': listFunction('prepend on type', (list, item) => [item, ...list]),
    'first(any) any': listFunction('find first on type', (list) => list[0] ?? null),
    'last(any) any': listFunction('find last on type', (list) => list.at(-1) ?? null),
    'rest(any) list': listFunction('find rest on type', (list) =>
      list.length === 0 ? nilIfEmpty(list) : list.slice(1),
    ),
    'initial(any) list': listFunction('find initial on type', (list) => list.slice(0, -1)),
    'reverse(any) list': listFunction('find reverse on type', (list) => list.toReversed()),
    'uniq(any) list': listFunction('find uniq on type', uniqueOf),
    'compact(any) list': listFunction('compact on type', (list) => list.filter(isTrue)),
    'without(any, ...any) list': listFunction('find without on type', without),
    'has(any, any) bool': (item: Value, list: Value) =>
      list != null && listFunction('find has on type', (all) => includes(all, item))(list),
    'slice(any, ...any) any': (list: Value, from: Value, to: Value) =>
      isList(list) ? sliceList(list, from, to) : fail(`list should be type of slice or array but ${kindOf(list)}`),
    'chunk(int, any) any': chunks,
    'merge(map, ...map) any': mergeFunction(false),
    'mergeOverwrite(map, ...map) any': mergeFunction(true),
    'deepCopy(any) any': (value: Value) =>
      value === null ? fail('reflect: call of reflect.Value.Type on zero Value') : deepCopy(value),
  }),
)

const isType = (expected: string, value: Value): boolean => expected === goTypeOf(value)

const OTHER_FUNCTIONS = functions({
  'list(...any) list': (...items: readonly Value[]) => items,
  'tuple(...any) list': (...items: readonly Value[]) => items,
  'concat(...any) list': concatLists,
  'sortAlpha(any) strings': (value: Value) => (isList(value) ? textsOf(value).toSorted() : [textOf(value)]),
  'dict(...any) map': dictionary,
  'get(map, string) any': (map: ValueMap, key: string) => (Object.hasOwn(map, key) ? map[key] : ''),
  'set(map, string, any) map': assign,
  'unset(map, string) map': (map: Map, key: string) => {
    delete map[key]
    return map
  },
  'hasKey(map, string) bool': (map: ValueMap, key: string) => Object.hasOwn(map, key),
  'pluck(string, ...map) list': (key: string, ...maps: readonly ValueMap[]) =>
    maps.filter((map) => Object.hasOwn(map, key)).map((map) => map[key]),
  // Go's map order is unspecified, so sorted order is valid.
  'keys(...map) strings': (...maps: readonly ValueMap[]) => maps.flatMap(sortedKeysOf),
  'values(map) list': (map: ValueMap) => sortedKeysOf(map).map((key) => map[key]),
  'pick(map, ...string) map': (map: ValueMap, ...keys: readonly string[]) =>
    Object.fromEntries(keys.filter((key) => Object.hasOwn(map, key)).map((key) => [key, map[key]])),
  'omit(map, ...string) map': (map: ValueMap, ...keys: readonly string[]) =>
    Object.fromEntries(Object.entries(map).filter(([key]) => !keys.includes(key))),
  'dig(...any) any': dig,
  'default(any, ...any) any': (fallback: Value, ...given: readonly Value[]) => (isTrue(given[0]) ? given[0] : fallback),
  'empty(any) bool': (value: Value) => !isTrue(value),
  'coalesce(...any) any': (...values: readonly Value[]) => values.find(isTrue) ?? null,
  'all(...any) bool': (...values: readonly Value[]) => values.every(isTrue),
  'any(...any) bool': (...values: readonly Value[]) => values.some(isTrue),
  'ternary(any, any, bool) any': (yes: Value, no: Value, is: boolean) => (is ? yes : no),
  'typeOf(any) string': goTypeOf,
  'typeIs(string, any) bool': isType,
  'typeIsLike(string, any) bool': (expected: string, value: Value) =>
    isType(expected, value) || isType(`*${expected}`, value),
  'kindOf(any) string': kindOf,
  'kindIs(string, any) bool': (expected: string, value: Value) => expected === kindOf(value),
  'deepEqual(any, any) bool': deepEqual,
})

export const COLLECTIONS = { ...LISTS, ...OTHER_FUNCTIONS }
