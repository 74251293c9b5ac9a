/** Expands the variables and functions of GNU Make in a recipe. What it cannot work out becomes an unknown. */
import { type Budget, spend } from '../../../std/budget.ts'
import { baseName, join, parentOf } from '../../model/files/paths.ts'
import { hasUnknown, overridable, unknown, unlessCredential, withDefaults } from './unknowns.ts'

export interface MakeVariable {
  readonly text: string
  /** It is set with `?=`, or otherwise meant to be overridden. */
  readonly isDefault?: boolean
}

export interface MakeScope {
  readonly variableOf: (name: string) => MakeVariable | undefined
  readonly folder: string
  readonly budget: Budget
  /** The variables that are being expanded, and an empty name for each function. */
  readonly expanding: readonly string[]
}

const MAX_DEPTH = 24

export const withVariables = (scope: MakeScope, variables: ReadonlyMap<string, MakeVariable>): MakeScope => ({
  ...scope,
  variableOf: (name) => variables.get(name) ?? scope.variableOf(name),
})

/** A value that has already been expanded. */
export const literal = (text: string): MakeVariable => ({ text: text.replaceAll('$', '$$$$') })

/** The index of the first `stop` outside brackets, or the end of the text. */
export function indexOutsideBrackets(text: string, stop: string, from = 0): number {
  let depth = 0
  for (let at = from; at < text.length; at++) {
    const char = text.charAt(at)
    if (depth === 0 && stop.includes(char)) return at
    if (char === '(' || char === '{') depth++
    if (char === ')' || char === '}') depth = Math.max(0, depth - 1)
  }
  return text.length
}

function splitArguments(text: string): readonly string[] {
  const parts: string[] = []
  for (let from = 0; from <= text.length; from += parts.at(-1)!.length + 1)
    parts.push(text.slice(from, indexOutsideBrackets(text, ',', from)))
  return parts
}

function expandVariable(scope: MakeScope, name: string): string {
  const variable = scope.variableOf(name)
  if (!variable || scope.expanding.includes(name)) return unknown(name)
  const value = expandMake({ ...scope, expanding: [...scope.expanding, name] }, variable.text)
  return unlessCredential(name, variable.isDefault ? overridable(name, value) : value)
}

const wordsOf = (text: string): readonly string[] => text.split(/\s+/).filter(Boolean)

function expandFunction(scope: MakeScope, name: string, text: string): string {
  // The shell reader works out what the command prints.
  if (name === 'shell') return `$(${expandMake(scope, text)})`
  const parts = splitArguments(text)
  const argument = (at: number): string => expandMake(scope, parts[at] ?? '').trim()
  const eachWord = (at: number, change: (word: string) => string): string => wordsOf(argument(at)).map(change).join(' ')
  const withValues = (values: readonly (readonly [string, string])[]): MakeScope =>
    withVariables(scope, new Map(values.map(([key, value]) => [key, literal(value)])))
  switch (name) {
    case 'call':
      return expandVariable(withValues(parts.map((_, at) => [String(at), argument(at)])), argument(0))
    case 'foreach':
      return eachWord(1, (word) => expandMake(withValues([[argument(0), word]]), parts.slice(2).join(',')))
    case 'if':
      if (!hasUnknown(withDefaults(argument(0)))) return argument(argument(0) === '' ? 2 : 1)
      return parts.length > 2 ? unknown('if') : argument(1)
    case 'or':
      return hasUnknown(argument(0)) ? overridable(parts[0]!, argument(1)) : argument(0) || argument(1)
    case 'strip':
    case 'sort':
    case 'wildcard':
    case 'firstword':
    case 'lastword':
      return argument(0)
    case 'abspath':
    case 'realpath':
      return eachWord(0, (path) => (/^[$\uE000]/.test(path) ? path : join(scope.folder, path)))
    case 'dir':
      return eachWord(0, (path) => `${parentOf(withDefaults(path))}/`)
    case 'notdir':
      return eachWord(0, (path) => baseName(withDefaults(path)))
    case 'addprefix':
      return eachWord(1, (word) => argument(0) + word)
    case 'addsuffix':
      return eachWord(1, (word) => word + argument(0))
    case 'info':
    case 'warning':
    case 'error':
    case 'eval':
      return ''
    default:
      return unknown(name)
  }
}

function expandReference(scope: MakeScope, inside: string): string {
  if (scope.expanding.length > MAX_DEPTH) return unknown('')
  const inner = { ...scope, expanding: [...scope.expanding, ''] }
  const [head, name] = /^([a-z-]+)\s+/.exec(inside) ?? []
  return head
    ? expandFunction(inner, name!, inside.slice(head.length))
    : expandVariable(scope, expandMake(inner, inside))
}

export function expandMake(scope: MakeScope, text: string): string {
  let result = ''
  let from = 0
  for (let at = text.indexOf('$'); at >= 0; at = text.indexOf('$', from)) {
    const next = text.charAt(at + 1)
    const isBracket = next === '(' || next === '{'
    const end = isBracket ? indexOutsideBrackets(text, ')}', at + 2) : at + 1
    const value = next === '$' ? '$' : expandReference(scope, isBracket ? text.slice(at + 2, end) : next)
    spend(scope.budget, 0.25 + (value.length + end - at) / 64)
    result += text.slice(from, at) + value
    from = end + 1
  }
  return result + text.slice(from)
}
