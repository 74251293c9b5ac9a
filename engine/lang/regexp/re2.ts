/**
 * Regular expressions with Go's syntax and error messages. Matching takes linear time, so patterns from manifests are safe to run.
 *
 * Upstream: Go's regexp package, through re2js
 * Left out: long names of Unicode categories (`\p{Letter}` for `\p{L}`).
 */
import { RE2JS, RE2JSSyntaxException } from 're2js'
import { memoizeByString } from '../../std/cache.ts'

export interface Re2 {
  /** Whether the pattern matches anywhere in the text. */
  readonly test: (text: string) => boolean
  /** The leftmost match, or undefined. */
  readonly find: (text: string) => string | undefined
  /** All matches that do not overlap, as Go's FindAllString returns them. */
  readonly findAll: (text: string) => readonly string[]
}

export interface Re2Problem {
  /** Go's text: "error parsing regexp: missing closing ): `(a`". */
  readonly problem: string
}

function findAll(pattern: RE2JS, text: string): readonly string[] {
  const matcher = pattern.matcher(text)
  const matches: string[] = []
  for (let previousEnd = -1; matcher.find(); previousEnd = matcher.end())
    // Go drops an empty match that directly follows another match.
    if (matcher.end() > previousEnd) matches.push(matcher.group() ?? '')
  return matches
}

function find(pattern: RE2JS, text: string): string | undefined {
  const matcher = pattern.matcher(text)
  return matcher.find() ? (matcher.group() ?? '') : undefined
}

export const compileRe2 = memoizeByString((source): Re2 | Re2Problem => {
  try {
    const pattern = RE2JS.compile(source)
    return {
      test: (text) => pattern.test(text),
      find: (text) => find(pattern, text),
      findAll: (text) => findAll(pattern, text),
    }
  } catch (error) {
    if (!(error instanceof RE2JSSyntaxException)) throw error
    return { problem: `error parsing regexp: ${error.getDescription()}: \`${error.getPattern() ?? ''}\`` }
  }
})
