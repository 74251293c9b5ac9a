/** The matcher that patterns of every syntax compile to. */
import type { Budget, Limit } from '../../std/budget.ts'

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
  /** The real library accepts the pattern, but kubefold lacks a construct or has a lower limit. */
  readonly isNotModelled?: true
}
