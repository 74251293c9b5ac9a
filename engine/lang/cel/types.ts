/**
 * CEL's static types. A single-letter name in a signature is a type parameter.
 *
 * Upstream: github.com/google/cel-go/common/types/types.go, checker/{types,format}.go
 */
import { rememberedByText } from '../../std/remembered.ts'

export interface Type {
  readonly name: string
  /** The type arguments of a list, map or optional. */
  readonly of?: readonly Type[]
  /** For object types, the type of a field; undefined if there is no such field. */
  readonly field?: (name: string) => Type | undefined
}

/** Splits at top-level commas. */
export function partsOf(list: string): readonly string[] {
  const depthAt = (at: number) => list.slice(0, at).split('(').length - list.slice(0, at).split(')').length
  const commas = [...list.matchAll(/, /g)].map(({ index }) => index).filter((at) => depthAt(at) === 0)
  return list === '' ? [] : [-2, ...commas].map((at, index) => list.slice(at + 2, commas[index]))
}

/** Parses a type such as `map(string, A)`. */
export const typeOf: (text: string) => Type = rememberedByText((text): Type => {
  const [, name = text, inside] = /^([^(]+)\((.*)\)$/.exec(text) ?? []
  return inside === undefined ? { name } : { name, of: partsOf(inside).map(typeOf) }
})

export const DYN = typeOf('dyn')
export const BOOL = typeOf('bool')
export const STRING = typeOf('string')
export const INT = typeOf('int')
export const NULL = typeOf('null')

/** The error type is assignable to everything, so one error does not cause more. */
export const WRONG: Type = { name: '!error!' }

export const listOf = (item: Type): Type => ({ name: 'list', of: [item] })
export const mapOf = (key: Type, value: Type): Type => ({ name: 'map', of: [key, value] })
export const optionalOf = (inner: Type): Type => ({ name: 'optional_type', of: [inner] })

export const objectType = (name: string, fields: Readonly<Record<string, Type>>): Type => ({
  name,
  field: (field) => (Object.hasOwn(fields, field) ? fields[field] : undefined),
})

export const isAny = ({ name }: Type): boolean => name === 'dyn' || name === '!error!'

const isLetter = ({ name }: Type): boolean => name.length === 1

/** The bindings of type parameters. */
export type Letters = Map<string, Type>

const NULLABLE: readonly string[] = ['timestamp', 'duration', 'optional_type', 'null']

const isNullable = ({ name, field }: Type): boolean => NULLABLE.includes(name) || field !== undefined

function fitsLetter(given: Type, { name }: Type, letters: Letters): boolean {
  const known = letters.get(name)
  if (!known) letters.set(name, given)
  if (!known || fits(given, known, letters)) return true
  if (!fits(known, given, letters)) return false
  letters.set(name, given)
  return true
}

export function fits(given: Type, wanted: Type, letters: Letters): boolean {
  if (isLetter(wanted)) return fitsLetter(given, wanted, letters)
  if (isAny(given) || isAny(wanted)) return true
  if (given.name === 'null') return isNullable(wanted)
  if (wanted.name === 'null') return isNullable(given)
  if (given.name !== wanted.name || given.of?.length !== wanted.of?.length) return false
  return (wanted.of ?? []).every((inner, index) => fits(given.of![index]!, inner, letters))
}

/** Replaces type parameters with their bindings. */
export function settled(type: Type, letters: Letters): Type {
  if (isLetter(type)) return letters.get(type.name) ?? DYN
  return type.of ? { ...type, of: type.of.map((inner) => settled(inner, letters)) } : type
}

/** Formats a type as upstream does. */
export const typeText = ({ name, of }: Type): string => (of ? `${name}(${of.map(typeText).join(', ')})` : name)

export const sameType = (one: Type, other: Type): boolean => one === other || typeText(one) === typeText(other)
