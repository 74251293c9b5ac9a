/**
 * Masks the values of Secrets in the results of `kubefold check`: once before they leave a worker thread or a CI shard, and once in the
 * whole report.
 *
 * The secrets of a Check's steps and charts join those of the input first, and a snapshot is masked with the same copies. A masked finding
 * keeps only the type of its cause. The errors of Helm and kustomize are masked where they enter, and quoted source by its parsed position.
 */
import { getOwn } from '../../../std/own.ts'
import { parseWarning } from '../../deploy/apply/parse-api-error.ts'
import { maskParserError } from '../../load/secrets/tool-errors.ts'
import type { Executor } from '../../model/executor.ts'
import { baselineIdOf } from '../../model/findings/baseline-id.ts'
import type { Question } from '../../model/findings/doubt.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { Secrets } from '../../model/objects/secrets.ts'

/**
 * Fields that are never masked, because they identify something or programs read them. `shared` holds the data that replays a failed
 * run.
 */
const VERBATIM: ReadonlySet<string> = new Set(
  `place file path config configFile linted outsideFiles base name environment deployedBy object workload rule predictedBy severity verdict
  impact about type topic status tool action acceptedBy scenario shared baselineId fixFiles`.split(/\s+/),
)

/** A lone, short word is a constant of kubefold, such as `changed`, or a value that the plan has masked already. */
const KEYWORD = /^[a-z]{0,9}$/i

const isFinding = (result: object): result is Finding =>
  'severity' in result && 'message' in result && 'place' in result

/** A cause holds values as they are in the input, so only its type is kept. */
function withoutCauseValues(finding: Finding): Finding {
  const { cause } = finding
  return cause && !cause.isMasked ? { ...finding, cause: { type: cause.type, isMasked: true } } : finding
}

/**
 * A report groups similar findings by `foldPattern`. It is cut out of the API server's warning, so it may hold a piece of a secret that
 * masking does not recognise.
 */
const withPatternOfMaskedMessage = (finding: Finding): Finding =>
  finding.foldPattern === undefined ? finding : { ...finding, foldPattern: parseWarning(finding.message).pattern }

/** The `fix` of these rules takes its names from a schema or a chart. Masking one would hide it, and disclose the secret that equals it. */
const RULES_THAT_SUGGEST_KEYS: ReadonlySet<string> = new Set([
  'invalid-manifest',
  'unknown-field',
  'unknown-kind',
  'misspelt-value',
])

/** A step of a Check may have put a secret into the name of an object. */
function withMaskedRoot(finding: Finding, secrets: Secrets): Finding {
  const { rule, rootCause } = finding
  if (rule !== 'check-broken' || !rootCause?.object) return finding
  return { ...finding, rootCause: { ...rootCause, object: secrets.mask(rootCause.object) } }
}

/** A baseline matches a digest of the unmasked message, so a finding whose message changes keeps that digest as `baselineId`. */
function maskFinding(finding: Finding, secrets: Secrets): Finding {
  const { fix, rule } = finding
  // Known secrets go first. The mask of a parser's error may keep the start of one, which would no longer be recognised.
  const whole = maskParserError(maskFields(withoutCauseValues(withMaskedRoot(finding, secrets)), secrets))
  const masked = fix && whole.fix !== fix && RULES_THAT_SUGGEST_KEYS.has(rule) ? { ...whole, fix } : whole
  if (masked.message === finding.message) return masked
  return { ...withPatternOfMaskedMessage(masked), baselineId: baselineIdOf(finding) }
}

/** Shares every part that does not change, and reads no `place`, which may be costly to compute. */
export function maskResult<Result>(result: Result, secrets: Secrets): Result {
  if (typeof result === 'string') return (KEYWORD.test(result) ? result : secrets.mask(result)) as Result
  if (typeof result !== 'object' || result === null) return result
  return isFinding(result) ? (maskFinding(result, secrets) as Result) : maskFields(result, secrets)
}

/** The `config` of a question is text for the user to copy, and may have a value or a URL. */
function maskQuestion(question: Question, secrets: Secrets): Question {
  const masked = maskFields(question, secrets)
  const config = question.config && secrets.mask(question.config)
  return config && config !== question.config ? { ...masked, config } : masked
}

function maskFields<Result extends object>(result: Result, secrets: Secrets): Result {
  const changed = Object.keys(result).flatMap((key) => {
    if (VERBATIM.has(key)) return []
    const value = getOwn(result as Record<string, unknown>, key)
    const masked = key === 'question' && value ? maskQuestion(value as Question, secrets) : maskResult(value, secrets)
    return Object.is(masked, value) ? [] : [[key, masked] as const]
  })
  if (changed.length === 0) return result
  return Object.assign(Array.isArray(result) ? [...result] : { ...result }, Object.fromEntries(changed)) as Result
}

/** `hasHiddenText` tells whether any of its texts held one of the secrets. */
export function maskResultAndTell<Result>(
  given: Result,
  secrets: Secrets,
): { readonly result: Result; readonly hasHiddenText: boolean } {
  let hasHiddenText = false
  const mask = (text: string): string => {
    const masked = secrets.mask(text)
    hasHiddenText ||= masked !== text
    return masked
  }
  const result = maskResult(given, { ...secrets, mask })
  return { result, hasHiddenText }
}

export const maskingExecutor = (executor: Executor, secrets: Secrets): Executor => ({
  ...executor,
  results: (batch) => executor.results({ ...batch, compute: (index) => maskResult(batch.compute(index), secrets) }),
})
