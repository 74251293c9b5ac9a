/** The wording for a CEL condition of a Check that does not compile, or that calls a function with a wrong argument. */

import { suggestionFix } from '../../std/did-you-mean.ts'
import { type CallMistake, describeCallMistake } from './invalid-call.ts'
import { describePartialObjectMistake, type PartialObjectMistake } from './invalid-partial-object.ts'
import { type CheckProblemText, checkProblemText } from './problem-text.ts'

const TRAFFIC_CALL_EXAMPLES = {
  errorRate: "errorRate('shop', '1m')",
  latency: "latency('shop', 0.99, '1m')",
  throughput: "throughput('shop', '1m')",
  failedRequests: "failedRequests('shop')",
} as const

export type TrafficCallMistake =
  | { readonly type: 'invalid-traffic-arguments'; readonly metric: keyof typeof TRAFFIC_CALL_EXAMPLES }
  | { readonly type: 'invalid-window'; readonly metric: string; readonly window: string }
  | { readonly type: 'invalid-quantile'; readonly quantile: number }
  | { readonly type: 'percent-error-rate'; readonly percent: number }
  | { readonly type: 'latency-without-duration' }

export type ConditionMistake =
  | TrafficCallMistake
  | {
      readonly type: 'invalid-cel'
      /** The words of the CEL compiler. */
      readonly compilerError: string
      readonly column: number | undefined
      readonly suggestion: string | undefined
    }
  | { readonly type: 'wrong-result-type'; readonly expected: 'bool' | 'int'; readonly actual: string }
  | { readonly type: 'not-a-list'; readonly actual: string }
  | { readonly type: 'partial-object-for-each' }
  | { readonly type: 'invalid-partial-object'; readonly mistake: PartialObjectMistake }
  | CallMistake

export function describeConditionMistake(mistake: ConditionMistake): CheckProblemText {
  switch (mistake.type) {
    case 'invalid-cel': {
      const position = mistake.column === undefined ? '' : ` at column ${mistake.column}`
      const fix = suggestionFix(mistake.suggestion) ?? 'Correct the expression.'
      return checkProblemText(`invalid CEL expression: ${mistake.compilerError}${position}`, fix)
    }
    case 'wrong-result-type':
      return mistake.expected === 'int'
        ? checkProblemText(`must be an integer, but has the type ${mistake.actual}`, 'Use size() or int().')
        : checkProblemText(`must be true or false, but has the type ${mistake.actual}`, 'Add a comparison.')
    case 'invalid-traffic-arguments':
      return checkProblemText(
        `${mistake.metric}(): wrong arguments`,
        `Write them as literals, as in ${TRAFFIC_CALL_EXAMPLES[mistake.metric]}.`,
      )
    case 'invalid-window':
      return checkProblemText(
        `${mistake.metric}(): invalid window "${mistake.window}"`,
        "Write a duration from '5s' to '1h', such as '1m'.",
      )
    case 'percent-error-rate':
      return checkProblemText(
        `errorRate() is a share from 0 to 1, but is compared with ${mistake.percent}`,
        `Write ${Number((mistake.percent / 100).toPrecision(9))} for ${mistake.percent} %.`,
      )
    case 'latency-without-duration':
      return checkProblemText(
        'latency() can be compared only with a duration',
        "Write the limit as in duration('500ms').",
      )
    case 'invalid-quantile': {
      const { quantile } = mistake
      const percentile = quantile > 1 && quantile < 100 ? quantile : 99
      return checkProblemText(
        `latency(): the quantile must be above 0 and below 1, but is ${quantile}`,
        `Write ${Number((percentile / 100).toPrecision(9))} for p${percentile}.`,
      )
    }
    case 'not-a-list':
      return checkProblemText(
        `expected a list, but the expression has the type ${mistake.actual}`,
        "Write a list such as `deployments.labelled('team=shop')`.",
      )
    case 'partial-object-for-each':
      return checkProblemText(
        'a partial object cannot be used with "forEach"',
        'Write the condition in CEL, as in `object.spec.replicas >= 2`.',
      )
    case 'invalid-partial-object':
      return describePartialObjectMistake(mistake.mistake)
    default:
      return describeCallMistake(mistake)
  }
}
