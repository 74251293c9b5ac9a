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
import { sortedKeysOf } from '../../std/tree.ts'
import { asChartValues, CHART_VALUES } from './chart-values.ts'
import { countOf } from './numbers.ts'
import { textOf, textsOf } from './texts.ts'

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

function same(a: Value, b: Value): boolean {
  if (isList(a)) return isList(b) && a.length === b.length && a.every((item, at) => same(item, b[at]))
  if (isInt(a)) return isInt(b) && Number(a) === Number(b)
  if (!isMap(a) || !isMap(b)) return (a ?? null) === (b ?? null)
  const keys = Object.keys(a)
  return keys.length === Object.keys(b).length && keys.every((key) => Object.hasOwn(b, key) && same(a[key], b[key]))
}

const includes = (list: readonly Value[], wanted: Value): boolean => list.some((item) => same(item, wanted))

/** The value's Go reflect.Kind. */
export function kindOf(value: Value): string {
  if (value === null || value === undefined) return 'invalid'
  if (isList(value)) return 'slice'
  if (isMap(value)) return !isObject(value) ? 'map' : goTypeOf(value).startsWith('*') ? 'ptr' : 'struct'
  return goTypeOf(value)
}

const ofList =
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

function sliced(list: readonly Value[], from: Value, to: Value): Value {
  if (list.length === 0) return null
  const [begin, end] = [countOf(from), to === undefined ? list.length : countOf(to)]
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

function joined(...lists: readonly Value[]): Value {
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
  for (const [key, there] of Object.entries(from)) {
    const here = Object.hasOwn(into, key) ? into[key] : undefined
    if (isMap(here) && isMap(there) && !isObject(here)) mergeInto(here as Map, there, overwrites)
    else if (overwrites || (there !== null && !isTrue(here))) assign(into, key, there)
  }
}

const merging =
  (overwrites: boolean) =>
  (first: Map, ...others: readonly ValueMap[]): Value => {
    const into = first === NIL_MAP ? {} : first
    for (const other of others) mergeInto(into, other, overwrites)
    return into
  }

function dig(...words: readonly Value[]): Value {
  if (words.length < 3) return fail('dig needs at least three arguments')
  const [map, otherwise] = [words.at(-1), words.at(-2)]
  let here = map
  for (const key of words.slice(0, -2)) {
    if (goTypeOf(here) !== 'map[string]interface {}')
      return fail(
        `interface conversion: interface {} is ${here == null ? 'nil' : goTypeOf(here)}, not map[string]interface {}`,
      )
    const inside = here as ValueMap
    if (!Object.hasOwn(inside, textOf(key))) return otherwise
    here = inside[textOf(key)]
  }
  return here
}

const LISTS = functions(
  withMust({
    'append(any, any) list': ofList('push on type', (list, item) => [...list, item]),
    'push(any, any) list': ofList('push on type', (list, item) => [...list, item]),
    'prepend(any, any) list': ofList('prepend on type', (list, item) => [item, ...list]),
    'first(any) any': ofList('find first on type', (list) => list[0] ?? null),
    'last(any) any': ofList('find last on type', (list) => list.at(-1) ?? null),
    'rest(any) list': ofList('find rest on type', (list) => (list.length === 0 ? nilIfEmpty(list) : list.slice(1))),
    'initial(any) list': ofList('find initial on type', (list) => list.slice(0, -1)),
    'reverse(any) list': ofList('find reverse on type', (list) => list.toReversed()),
    'uniq(any) list': ofList('find uniq on type', uniqueOf),
    'compact(any) list': ofList('compact on type', (list) => list.filter(isTrue)),
    'without(any, ...any) list': ofList('find without on type', without),
    'has(any, any) bool': (item: Value, list: Value) =>
      list != null && ofList('find has on type', (all) => includes(all, item))(list),
    'slice(any, ...any) any': (list: Value, from: Value, to: Value) =>
      isList(list) ? sliced(list, from, to) : fail(`list should be type of slice or array but ${kindOf(list)}`),
    'chunk(int, any) any': chunks,
    'merge(map, ...map) any': merging(false),
    'mergeOverwrite(map, ...map) any': merging(true),
    'deepCopy(any) any': (value: Value) =>
      value === null ? fail('reflect: call of reflect.Value.Type on zero Value') : deepCopy(value),
  }),
)

const isType = (wanted: string, value: Value): boolean => wanted === goTypeOf(value)

const MORE = functions({
  'list(...any) list': (...items: readonly Value[]) => items,
  'tuple(...any) list': (...items: readonly Value[]) => items,
  'concat(...any) list': joined,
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
  'default(any, ...any) any': (otherwise: Value, ...given: readonly Value[]) =>
    isTrue(given[0]) ? given[0] : otherwise,
  'empty(any) bool': (value: Value) => !isTrue(value),
  'coalesce(...any) any': (...values: readonly Value[]) => values.find(isTrue) ?? null,
  'all(...any) bool': (...values: readonly Value[]) => values.every(isTrue),
  'any(...any) bool': (...values: readonly Value[]) => values.some(isTrue),
  'ternary(any, any, bool) any': (yes: Value, no: Value, is: boolean) => (is ? yes : no),
  'typeOf(any) string': goTypeOf,
  'typeIs(string, any) bool': isType,
  'typeIsLike(string, any) bool': (wanted: string, value: Value) =>
    isType(wanted, value) || isType(`*${wanted}`, value),
  'kindOf(any) string': kindOf,
  'kindIs(string, any) bool': (wanted: string, value: Value) => wanted === kindOf(value),
  'deepEqual(any, any) bool': same,
})

export const COLLECTIONS = { ...LISTS, ...MORE }
