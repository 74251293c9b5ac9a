/** The rule `invalid-promql`. */
import type { FindingText, Rule } from '../rule.ts'

const REASONS = {
  'unclosed-bracket': 'a bracket is not closed',
  'unmatched-bracket': 'a closing bracket has no matching opening bracket',
  'unclosed-string': 'a string is not closed',
  'unexpected-end': 'it ends too early',
  'unexpected-text': 'unexpected text',
  'unknown-function': 'unknown function',
  'unknown-escape': 'unknown escape sequence in a string; write a backslash as two',
  'invalid-regexp': 'invalid regular expression',
  'missing-range': 'the function needs a range vector, such as metric[5m]',
  'unexpected-range': 'a range vector is used where an instant vector is needed',
  'misplaced-range': 'a range can only follow a selector; a subquery needs a colon',
  'argument-count': 'wrong number of arguments',
} as const

export type QueryErrorType = keyof typeof REASONS

export interface InvalidPromqlCause {
  readonly type: QueryErrorType
  readonly owner: 'alert' | 'recording rule' | 'panel'
  /** Absent in a Secret. */
  readonly name: string | undefined
  /** The key of the ConfigMap or Secret. */
  readonly key: string | undefined
  /** Within the query, counted from one. */
  readonly line: number
  readonly column: number
}

/** `the query of alert "Down" in key "rules.yaml"` */
export function querySubject({ owner, name, key }: Pick<InvalidPromqlCause, 'owner' | 'name' | 'key'>): string {
  const namedOwner = name ? `${owner} "${name}"` : `one ${owner}`
  const inKey = key === undefined ? '' : ` in key "${key}"`
  return `the query of ${namedOwner}${inKey}`
}

function describeInvalidQuery(cause: InvalidPromqlCause): FindingText {
  const { type, owner, line, column } = cause
  const position = `line ${line}, column ${column} of the query`
  return {
    message: `${querySubject(cause)} does not parse as PromQL: ${REASONS[type]} (${position})`,
    because: [
      owner === 'panel'
        ? 'The panel shows an error instead of data.'
        : 'One invalid query keeps all rules of its file or PrometheusRule from being loaded.',
    ],
    fix: 'Correct the query in "expr".',
  }
}

export const invalidPromqlRule: Rule<InvalidPromqlCause> = {
  name: 'invalid-promql',
  severity: 'warning',
  description: 'A query in a PrometheusRule, a rule file or a Grafana dashboard does not parse.',
  why: 'If the query is in a rule, Prometheus loads none of the rules of that file, so their alerts never fire. If it is in a dashboard, the panel shows an error instead of data.',
  fix: 'Correct the query.',
  describe: describeInvalidQuery,
}
