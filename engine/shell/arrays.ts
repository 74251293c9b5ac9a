/**
 * Bash arrays. Each element is stored as its own variable (`name[2]`), so it is copied and saved like any other. The
 * variable `name` records only the kind of array.
 *
 * Left out: function-local arrays; they keep the elements of the outer array.
 */
import type { Variable } from './state.ts'

type Variables = Readonly<Record<string, Variable>>

export type Elements = readonly (readonly [key: string, value: string])[]

const elementName = (name: string, key: string | number): string => `${name}[${key}]`

/** Returns the elements in order. A scalar behaves like an array with one element. */
export function elementsOf(variables: Variables, name: string): Elements {
  const variable = variables[name]
  if (!variable) return []
  if (!variable.array) return [['0', variable.value]]
  const start = `${name}[`
  const keys = Object.keys(variables).filter((key) => key.startsWith(start))
  const found = keys.map((key) => [key.slice(start.length, -1), variables[key]!.value] as const)
  return variable.array === 'keyed' ? found : found.toSorted(([a], [b]) => Number(a) - Number(b))
}

/** The value of a variable without a subscript: for an array, element 0. */
export const valueOf = (variables: Variables, name: string): string | undefined =>
  variables[variables[name]?.array ? elementName(name, 0) : name]?.value

/** Evaluates a subscript: a string key, or an arithmetic index that may be negative. */
export function keyOf(variables: Variables, name: string, index: string, calculate: (text: string) => number): string {
  if (variables[name]?.array === 'keyed') return index
  const number = calculate(index)
  const last = Number(elementsOf(variables, name).at(-1)?.[0] ?? -1)
  return String(number < 0 ? last + 1 + number : number)
}

const declareArray = (variables: Variables, name: string, kind?: Variable['array']): Variables => ({
  ...variables,
  [name]: { value: '', array: kind ?? variables[name]?.array ?? 'indexed' },
})

export const withElement = (variables: Variables, name: string, key: string, value: string): Variables => ({
  ...declareArray(variables, name),
  [elementName(name, key)]: { value },
})

const withoutElements = (variables: Variables, name: string): Variables =>
  Object.fromEntries(Object.entries(variables).filter(([key]) => !key.startsWith(`${name}[`)))

const KEYED_ELEMENT = /^\[([^\]]+)\]=(.*)$/s

/** Assigns `name=(a b)` or `name=([x]=a [y]=b)`, or appends with `name+=(c)`. */
export function withList(
  variables: Variables,
  name: string,
  values: readonly string[],
  { adds = false, kind }: { readonly adds?: boolean; readonly kind?: Variable['array'] } = {},
): Variables {
  let next = declareArray(adds ? variables : withoutElements(variables, name), name, kind)
  let at = adds ? Number(elementsOf(variables, name).at(-1)?.[0] ?? -1) + 1 : 0
  for (const text of values) {
    const [, key = String(at), value = text] = KEYED_ELEMENT.exec(text) ?? []
    next = { ...next, [elementName(name, key)]: { value } }
    at = Number(key) + 1
  }
  return next
}
