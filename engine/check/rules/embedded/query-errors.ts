/**
 * Judges a query that may have placeholders, or be in a dialect of PromQL. Brackets and quotes must be balanced in all of them.
 *
 * Of types, only the use of range vectors is checked. LogQL is skipped.
 */
import { memoizeByString } from '../../../std/cache.ts'
import { promqlError, QUERY_DEPTH, type QueryError } from './parsers/promql.ts'
import { type Unparsed, withinLimits } from './parsers/syntax-error.ts'
import type { EmbeddedQuery } from './queries.ts'
import { hasPlaceholderSyntax } from './templates.ts'

/** The group is a string that is not closed, with the rest of the query. */
const STRING_OR_COMMENT = /"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`[^`]*`|#[^\n]*|(["'`].*)/gs

/** Offsets stay the same. A closed string becomes a backslash, which is valid nowhere else, and spaces. */
const withoutStrings = (query: string): string =>
  query.replace(STRING_OR_COMMENT, (text, unclosed) => unclosed ?? (text[0] === '#' ? '' : '\\').padEnd(text.length))

function balanceError(code: string): QueryError | undefined {
  const open: number[] = []
  for (const { 0: sign, index: offset } of code.matchAll(/[()[\]{}"'`]/g)) {
    if ('"\'`'.includes(sign)) return { type: 'unclosed-string', offset }
    if ('([{'.includes(sign)) {
      open.push(offset)
      continue
    }
    const start = open.pop()
    if (start === undefined) return { type: 'unmatched-bracket', offset }
    if (!['()', '[]', '{}'].includes(code[start] + sign)) return { type: 'unclosed-bracket', offset: start }
  }
  return open.length > 0 ? { type: 'unclosed-bracket', offset: open.at(-1)! } : undefined
}

/** A pipeline or a line filter after a selector, or a function that only Loki has. */
const LOGQL = /[}\]]\s*(\|(?!\|)|![=~>]\s*\\)|\bbytes_(rate|over_time)\b/

/** Grafana's `[$__rate_interval]` and the like. */
const RANGE_VARIABLE = /(?<=\[)\$(?:\w+|\{\w+\})(?=[\]:])/g

/** Overlays and revisions repeat most queries. */
const parsedQuery = memoizeByString((text) => ({ error: withinLimits(() => promqlError(text), QUERY_DEPTH) }))

/** @param mayBeMetricsQl Is asked only about a query that is not PromQL. */
export function queryErrorOf(query: EmbeddedQuery, mayBeMetricsQl: () => boolean): QueryError | Unparsed | undefined {
  const text = query.text.replace(RANGE_VARIABLE, (variable) => '1m'.padEnd(variable.length))
  const code = withoutStrings(text)
  // The branches of a template need not be balanced.
  if (/\{[{%]/.test(code) && hasPlaceholderSyntax(code)) return undefined
  if (LOGQL.test(code)) return undefined
  const unbalanced = balanceError(code)
  if (unbalanced) return unbalanced
  if (!query.isForPrometheus || hasPlaceholderSyntax(code) || /\[\[|\{\{/.test(text)) return undefined
  const { error } = parsedQuery(text)
  return error && !mayBeMetricsQl() ? error : undefined
}
