/**
 * Compile-time validation of the literal arguments of CEL calls: timestamps, durations, patterns and format strings.
 *
 * Upstream: github.com/google/cel-go/{cel/validator,ext/formatting}.go
 */
import { clausesIn, kindError } from './format.ts'
import { callOverload, type Functions } from './functions.ts'
import type { SourceError } from './lexer.ts'
import type { Call, Node } from './parser.ts'
import { withPattern } from './patterns.ts'
import { isAny, type Type } from './types.ts'
import { isErrorValue, type Value } from './values.ts'

function formatError(
  text: string,
  args: readonly Node[],
  at: number,
  types: ReadonlyMap<Node, Type>,
): SourceError | undefined {
  const clauses = clausesIn(text)
  for (const [index, clause] of clauses.entries()) {
    const argument = args[index]
    if (!argument) return { at, text: clause === 'unexpected end of string' ? clause : `index ${index} out of range` }
    if (typeof clause === 'string') return { at, text: clause }
    const type = types.get(argument)!
    const error = isAny(type) ? undefined : kindError(clause, type.name)
    if (error) return { at: argument.at, text: error }
  }
  if (args.length === clauses.length) return undefined
  return { at, text: `too many arguments supplied to string.format (expected ${clauses.length}, got ${args.length})` }
}

function isValidArgument(name: string, value: Value, functions: Functions): boolean {
  if (name === 'matches') return typeof value !== 'string' || withPattern(value, () => true) === true
  return (
    (name !== 'timestamp' && name !== 'duration') || !isErrorValue(callOverload(functions.get(name)!, false, [value]))
  )
}

export function literalError(
  { name, target, args, at }: Call,
  functions: Functions,
  types: ReadonlyMap<Node, Type>,
): SourceError | undefined {
  const last = args.at(-1)
  if (name === 'format' && target?.kind === 'literal' && typeof target.value === 'string' && last?.kind === 'list')
    return formatError(target.value, last.items, at, types)
  if (last?.kind !== 'literal' || isValidArgument(name, last.value, functions)) return undefined
  return { at: last.at, text: `invalid ${name} argument` }
}
