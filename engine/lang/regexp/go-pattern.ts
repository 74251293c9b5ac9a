/**
 * Compiles Go (RE2) regular expressions to JavaScript ones, with Go's error messages.
 *
 * Upstream: regexp/syntax
 * Left out: most Go syntax that JavaScript does not have.
 */
import { memoizeByString } from '../../std/cache.ts'

export interface PatternError {
  readonly problem: string
}

/** JavaScript syntax that Go rejects. Matched after escapes and classes are masked. */
const UNSUPPORTED_SYNTAX: readonly (readonly [RegExp, string])[] = [
  [/\(\?[=!]/, 'invalid or unsupported Perl syntax'],
  [/\(\?<[=!][^)]*\)?/, 'invalid named capture'],
]

const SYNTAX_ERRORS: readonly (readonly [RegExp, string])[] = [
  [/(?<=^|\||\(|\(\?:)(?!(?<=\()\?)[*+?]/, 'missing argument to repetition operator'],
  [/[*+?][*+]+/, 'invalid nested repetition operator'],
  [/\[(?!.*\])[\s\S]*$/, 'missing closing ]'],
  [/\(\?(?:P?<[^>]*$)/, 'invalid named capture'],
  [/\(\?[^:P<][^):]*/, 'invalid or unsupported Perl syntax'],
]

/** Masks escapes and character classes with underscores, preserving offsets. */
const maskLiterals = (source: string): string =>
  source.replace(/\\[\s\S]/g, '__').replace(/\[\^?\]?[^\]]*\]/g, (found) => '_'.repeat(found.length))

const REFERENCE = /(?<!\\)(?:\\\\)*(\\[1-9])/

function firstError(source: string, checks: readonly (readonly [RegExp, string])[]): string | undefined {
  for (const [pattern, reason] of checks) {
    const found = pattern.exec(maskLiterals(source))
    if (found) return `${reason}: \`${source.slice(found.index, found.index + found[0].length)}\``
  }
  return undefined
}

function describeSyntaxError(source: string): string {
  const found = firstError(source, SYNTAX_ERRORS)
  if (found) return found
  if (/(?<!\\)(?:\\\\)*\\$/.test(source)) return 'trailing backslash at end of expression: ``'
  const count = (char: string): number => maskLiterals(source).split(char).length
  if (count('(') !== count(')'))
    return `${count('(') > count(')') ? 'missing closing )' : 'unexpected )'}: \`${source}\``
  const range = /\[[^\]]*?(.-.)[^\]]*\]/.exec(source)
  return range ? `invalid character class range: \`${range[1]}\`` : `invalid escape sequence: \`${source}\``
}

/** Translates a leading flag group such as `(?i)`. */
export const goPattern = memoizeByString((source): RegExp | PatternError => {
  const [, flags = '', rest = source] = /^\(\?([ims]+)\)([\s\S]*)$/.exec(source) ?? []
  const reference = REFERENCE.exec(source)?.[1]
  const unknown = reference ? `invalid escape sequence: \`${reference}\`` : firstError(rest, UNSUPPORTED_SYNTAX)
  if (unknown) return { problem: `error parsing regexp: ${unknown}` }
  try {
    return new RegExp(rest.replaceAll('(?P<', '(?<').replace(/\\z/g, '$').replace(/\\A/g, '^'), `${flags}u`)
  } catch {
    return { problem: `error parsing regexp: ${describeSyntaxError(source)}` }
  }
})
