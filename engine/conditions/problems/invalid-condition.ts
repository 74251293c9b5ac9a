/** The wording for a CEL condition of a Check that does not compile, or that calls a function with a wrong argument. */

import { suggestionFix } from '../../std/did-you-mean.ts'
import { type CallMistake, describeCallMistake } from './invalid-call.ts'
import { describePartialObjectMistake, type PartialObjectMistake } from './invalid-partial-object.ts'
import { type CheckProblemText, checkProblemText } from './problem-text.ts'
import { describeSchemaMistake, type SchemaMistake } from './schema-mistake.ts'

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

/** What is known about the cause of a compile error. */
export type CelAdvice =
  | SchemaMistake
  | { readonly type: 'syntax' }
  | { readonly type: 'operands' }
  | { readonly type: 'usage'; readonly forms: readonly string[] }
  | { readonly type: 'unknown-function'; readonly name: string; readonly suggestion: string | undefined }
  | {
      readonly type: 'unknown-variable'
      readonly name: string
      readonly suggestion: string | undefined
      /** Those that are in scope, the innermost first. */
      readonly variables: readonly string[]
      /** The lists of objects, such as `pods`, are in scope too. */
      readonly hasLists: boolean
    }

function adviceText(advice: CelAdvice): string | undefined {
  switch (advice.type) {
    case 'syntax':
      return 'Close each quote and bracket, and give each operator its operands, as in `pods.size() >= 1 && ready`.'
    case 'operands':
      return 'Give the operands matching types. Count a list with size(), convert with int() or string(), and end a path that has `.?` with orValue().'
    case 'usage':
      return `Call it as in ${advice.forms.map((form) => `\`${form}\``).join(' or ')}.`
    case 'unknown-function':
      return 'Use a function of CEL, such as size(), all(), exists() or filter(), or one from docs/check-file.md.'
    case 'unknown-variable':
      return advice.hasLists
        ? 'Name a built-in kind in the plural, as in `pods`, or a custom one as in `objects(\'widgets.example.com\')`. Put text in quotes. `object` needs "forEach".'
        : 'Start the path with `object`, and put text in quotes.'
    default:
      return describeSchemaMistake(advice).fix
  }
}

export type ConditionMistake =
  | TrafficCallMistake
  | {
      readonly type: 'invalid-cel'
      /** The words of the CEL compiler. */
      readonly compilerError: string
      readonly column: number | undefined
      /** The name that was probably meant, or the whole corrected expression. */
      readonly suggestion: string | undefined
      readonly advice: CelAdvice
    }
  | {
      readonly type: 'impossible-value'
      readonly source: string
      readonly column: number | undefined
      readonly mistake: SchemaMistake
    }
  | { readonly type: 'wrong-result-type'; readonly expected: 'bool' | 'int'; readonly actual: string }
  /** `name` is undefined if it is not a constant. */
  | { readonly type: 'unknown-step-in-at'; readonly name: string | undefined; readonly suggestion?: string | undefined }
  | { readonly type: 'step-not-begun'; readonly name: string }
  | { readonly type: 'not-a-list'; readonly actual: string }
  | { readonly type: 'partial-object-for-each' }
  | { readonly type: 'invalid-partial-object'; readonly mistake: PartialObjectMistake }
  | CallMistake

function describeArgumentMistake(mistake: TrafficCallMistake | CallMistake): CheckProblemText {
  switch (mistake.type) {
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
    default:
      return describeCallMistake(mistake)
  }
}

export function describeConditionMistake(mistake: ConditionMistake): CheckProblemText {
  switch (mistake.type) {
    case 'invalid-cel': {
      const position = mistake.column === undefined ? '' : ` at column ${mistake.column}`
      const fix = suggestionFix(mistake.suggestion) ?? adviceText(mistake.advice)
      return checkProblemText(`invalid CEL expression: ${mistake.compilerError}${position}`, fix)
    }
    case 'impossible-value': {
      const { message, fix } = describeSchemaMistake(mistake.mistake)
      const subject = mistake.mistake.type === 'unknown-value' ? 'the field' : 'the value'
      return checkProblemText(`in \`${mistake.source}\`, ${subject} ${message}`, fix)
    }
    case 'wrong-result-type':
      return mistake.expected === 'int'
        ? checkProblemText(`must be an integer, but has the type ${mistake.actual}`, 'Use size() or int().')
        : checkProblemText(`must be true or false, but has the type ${mistake.actual}`, 'Add a comparison.')
    case 'unknown-step-in-at':
      return checkProblemText(
        mistake.name === undefined
          ? 'at(): the name of the step must be a constant'
          : `at(): there is no step named "${mistake.name}"`,
        suggestionFix(mistake.suggestion) ?? "Give a step of a Check a name, and write it as in at('upgrade', pods).",
      )
    case 'step-not-begun':
      return checkProblemText(
        `at(): the condition could be met before the step "${mistake.name}" begins`,
        `Write \`after: ${mistake.name}\`, or move a wait behind that step.`,
      )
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
      return describeArgumentMistake(mistake)
  }
}
