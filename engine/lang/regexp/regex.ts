/**
 * Regular expressions that a user supplies, in the syntax of each simulated tool. Matching takes linear time. Patterns that
 * need backtracking (back-references, look-around) run under a step limit, so `test` and `exec` may throw a `LimitError`.
 */
import { type Budget, type Limit, newBudget } from '../../std/budget.ts'
import { part } from '../../std/part.ts'

/**
 * `basic` and `extended` are POSIX with the GNU extensions. `egrep` tolerates misplaced operators. `sed-basic`,
 * `sed-extended` and `awk` add escapes such as `\n`. All these find the leftmost-longest match.
 * `perl` is PCRE, and `oniguruma` is the syntax of jq.
 */
export type Syntax = 'basic' | 'extended' | 'egrep' | 'sed-basic' | 'sed-extended' | 'awk' | 'perl' | 'oniguruma'

export interface RegexOptions {
  readonly ignoreCase?: boolean
  /** `^` and `$` also match at line breaks. */
  readonly multiline?: boolean
  /** `.` matches a line break, as it does by default in the POSIX syntaxes. */
  readonly dotAll?: boolean
  /** White space and `#` comments in the pattern are ignored. */
  readonly freeSpacing?: boolean
  /** Prefers the longest match, as the POSIX syntaxes do by default. */
  readonly longest?: boolean
  /** The match must be a whole word or the whole text, or begin at the start of the text. */
  readonly extent?: 'word' | 'whole' | 'prefix'
}

/** Offsets count UTF-16 code units, as `String.prototype.slice` does. */
export interface Span {
  readonly start: number
  readonly end: number
  readonly text: string
}

export interface Match extends Span {
  /** The capture groups, with group 1 at index 0. A group that took no part in the match is undefined. */
  readonly groups: readonly (Span | undefined)[]
}

/** Applies to each search, or to all searches that share a budget. */
export const BACKTRACKING_STEPS: Limit = { what: 'backtracking steps of a regular expression', max: 20_000_000 }

export interface Regex {
  /** One entry for each capture group, with group 1 at index 0. */
  readonly groupNames: readonly (string | undefined)[]
  readonly test: (text: string, budget?: Budget) => boolean
  /** The first match that starts at or after `from`. Anchors and look-behind still see the whole text. */
  readonly exec: (text: string, from?: number, budget?: Budget) => Match | undefined
}

export interface RegexProblem {
  /** The message of the real library, without the name of the program: `Unmatched ( or \(`. */
  readonly problem: string
}

const compiler = part<typeof import('./compile.ts')>('extras')

function literalMatcher(literal: string): Regex {
  const matchAt = (start: number): Match | undefined =>
    start < 0 ? undefined : { start, end: start + literal.length, text: literal, groups: [] }
  return {
    groupNames: [],
    test: (text) => text.includes(literal),
    exec: (text, from) => matchAt(text.indexOf(literal, from)),
  }
}

/** Plain words, the commonest patterns, do not make the browser load the compiler. */
const isLiteral = (source: string, { ignoreCase, freeSpacing, extent }: RegexOptions): boolean =>
  !ignoreCase && !freeSpacing && !extent && !/[.*+?^${}()|[\\]/.test(source)

/** Results are cached, so a caller may compile the same pattern for every line. */
export const compileRegex = (source: string, syntax: Syntax, options: RegexOptions = {}): Regex | RegexProblem =>
  isLiteral(source, options) ? literalMatcher(source) : compiler().compilePattern(source, syntax, options)

/** Escapes text so that it matches itself in every syntax but the two basic ones. */
export const quoteRegex = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')

/**
 * All matches that do not overlap. sed, awk and Go skip an empty match that directly follows another match;
 * Perl and Oniguruma keep it.
 */
export function* matchesOf(
  regex: Regex,
  text: string,
  adjacentEmpty: 'skip' | 'keep' = 'skip',
  budget: Budget = newBudget(BACKTRACKING_STEPS),
): Generator<Match> {
  let previousEnd = -1
  for (let from = 0; from <= text.length; ) {
    const match = regex.exec(text, from, budget)
    if (!match) return
    if (match.end > previousEnd || adjacentEmpty === 'keep') yield match
    previousEnd = match.end
    from = match.end > match.start ? match.end : match.end + ((text.codePointAt(match.end) ?? 0) > 0xffff ? 2 : 1)
  }
}
