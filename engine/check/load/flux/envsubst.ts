/**
 * Flux's variable substitution: `${NAME}` with most of Bash's string operators. `$NAME` is left alone, and `$$` stands for `$`.
 *
 * Upstream: github.com/fluxcd/pkg/envsubst
 * Left out: `?` and character classes in the patterns of `#` and `%`.
 */
import { type Budget, type Limit, NESTING_DEPTH, newBudget, spend } from '../../../std/budget.ts'
import { matchesWildcard } from '../../../std/wildcard.ts'

/** The value of a variable. `dummyValue` replaces the whole expression, whatever its operator. */
export type VariableLookup = (name: string, hasDefault: boolean) => string | { readonly dummyValue: string }

interface Scanner {
  readonly text: string
  readonly lookup: VariableLookup
  readonly budget: Budget
  /** The index of the next character. */
  at: number
  /** A malformed expression was found. */
  isBroken: boolean
}

/** The start of an expression, after `${`: an optional `#` for the length, the name, and an optional operator. */
const HEAD = /(#?)([\p{L}\p{Nd}_]+)(:[-=?+]|=|:|[,^]{1,2}|\/[/#%]?|##?|%%?|)/uy
/** Flux treats `:-`, `:=`, `:?`, `:+` and `=` alike: each supplies a default. */
const DEFAULT_OPERATOR = /^(:[-=?+]|=)$/

export const FLUX_SUBSTITUTION: Limit = {
  what: 'characters processed by the variables of one Flux Kustomization',
  max: 32_000_000,
}

/** Advances past the token if it comes next. */
function take(scanner: Scanner, token: string): boolean {
  const isNext = scanner.text.startsWith(token, scanner.at)
  if (isNext) scanner.at += token.length
  return isNext
}

/** Reads text and nested expressions up to one of the `stops`. `escapes` are pairs that stand for their second character. */
function scanUntil(scanner: Scanner, stops: string, escapes: readonly string[], depth: number): string {
  let result = ''
  while (!scanner.isBroken && scanner.at < scanner.text.length && !stops.includes(scanner.text[scanner.at]!)) {
    const escaped = escapes.find((pair) => take(scanner, pair))
    if (escaped) result += escaped[1]
    else if (take(scanner, '${')) result += readExpression(scanner, depth + 1)
    else result += scanner.text[scanner.at++]
  }
  return result
}

function readOperands(scanner: Scanner, operator: string, depth: number): readonly string[] {
  // No operator, or one that changes the case.
  if (/^[,^]*$/.test(operator)) return []
  if (operator.startsWith('/')) {
    const escapes = ['$$', '\\/', '\\\\']
    const pattern = scanUntil(scanner, '/', escapes, depth)
    scanner.isBroken ||= !take(scanner, '/')
    return [pattern, scanUntil(scanner, '}', escapes, depth)]
  }
  const first = scanUntil(scanner, operator === ':' ? ':}' : '}', [], depth)
  return take(scanner, ':') ? [first, scanUntil(scanner, '}', [], depth)] : [first]
}

/** `#` and `%` remove the shortest prefix or suffix that matches the pattern, and `##` and `%%` the longest. */
function trimPattern(value: string, operator: string, pattern: string): string {
  const isPrefix = operator.startsWith('#')
  const lengths = Array.from({ length: value.length }, (_, index) => index + 1)
  const matches = (length: number): boolean =>
    matchesWildcard(isPrefix ? value.slice(0, length) : value.slice(-length), pattern)
  const length = (operator.length === 1 ? lengths.find(matches) : lengths.findLast(matches)) ?? 0
  return isPrefix ? value.slice(length) : value.slice(0, value.length - length)
}

/** `${NAME:offset:length}` */
function substring(value: string, operands: readonly string[]): string {
  if (!operands.every((operand) => /^[-+]?\d+$/.test(operand))) return value
  const [offset = 0, length] = operands.map(Number)
  return value.slice(offset).slice(0, length)
}

/** `/` replaces the first occurrence, `//` all of them, `/#` a prefix and `/%` a suffix. */
function replacePattern(value: string, operator: string, pattern: string, replacement: string): string {
  if (operator === '/#') return value.startsWith(pattern) ? replacement + value.slice(pattern.length) : value
  if (operator === '/%')
    return value.endsWith(pattern) ? value.slice(0, value.length - pattern.length) + replacement : value
  return operator === '/' ? value.replace(pattern, () => replacement) : value.replaceAll(pattern, () => replacement)
}

function applyOperator(value: string, operator: string, operands: readonly string[]): string {
  const [first = '', second = ''] = operands
  if (DEFAULT_OPERATOR.test(operator)) return value || first
  if (operator === ':') return substring(value, operands)
  if (operator.startsWith('/')) return replacePattern(value, operator, first, second)
  if (/^[#%]/.test(operator)) return trimPattern(value, operator, first)
  if (operator === '^^') return value.toUpperCase()
  if (operator === ',,') return value.toLowerCase()
  if (operator === '^') return value.slice(0, 1).toUpperCase() + value.slice(1)
  return operator === ',' ? value.slice(0, 1).toLowerCase() + value.slice(1) : value
}

/** An upper bound for the length of the result. Trimming matches the pattern against every prefix or suffix. */
function costOf({ length }: string, operator: string, [first = '', second = '']: readonly string[]): number {
  if (/^[#%]/.test(operator)) return length * (length + first.length)
  return length + (operator === '//' ? (length / Math.max(first.length, 1) + 1) * second.length : 0)
}

/** Reads what follows `${`. */
function readExpression(scanner: Scanner, depth: number): string {
  HEAD.lastIndex = scanner.at
  const [head = '', length, name, operator = ''] = HEAD.exec(scanner.text) ?? []
  scanner.at += head.length
  scanner.isBroken ||= !name || Boolean(length && operator) || depth > NESTING_DEPTH.max
  const operands = readOperands(scanner, operator, depth)
  scanner.isBroken ||= !take(scanner, '}')
  if (scanner.isBroken) return ''
  const value = scanner.lookup(name!, DEFAULT_OPERATOR.test(operator))
  if (typeof value !== 'string') return value.dummyValue
  spend(scanner.budget, costOf(value, operator, operands))
  return length ? String(value.length) : applyOperator(value, operator, operands)
}

/** Undefined if an expression is malformed. */
export function envsubst(
  text: string,
  lookup: VariableLookup,
  budget = newBudget(FLUX_SUBSTITUTION),
): string | undefined {
  const scanner: Scanner = { text, lookup, budget, at: 0, isBroken: false }
  const result = scanUntil(scanner, '', ['$$'], /* depth */ 0)
  return scanner.isBroken ? undefined : result
}
