/**
 * The wording for the limit of a Check. With `spec.vary`, the Check is run at several values of one number, such as the replicas. `written`
 * is the value that the user's files have. Every format of the report uses this wording.
 */
import { groupBy } from '../../../std/group-by.ts'
import { counted } from '../../../std/plural.ts'
import { joinWords } from '../../../std/sentences.ts'
import { onlyIfText } from '../../model/results/check-result.ts'
import {
  failsToHold,
  holds,
  type Limit,
  type LimitTrial,
  type ProgramTrial,
  type Variation,
  type VariedSubject,
} from '../../model/results/limit.ts'
import { exactTimeText } from './fault-coverage-text.ts'

/** A value as it is written in a Check: `4`, `20s`, `620/s`. Ten digits drop the floating-point noise of a rate. */
export function variedValueText({ unit }: Variation, value: number): string {
  if (unit === 'rate') return `${Number(value.toPrecision(10))}/s`
  return unit === 'duration' ? exactTimeText(value) : String(value)
}

/** With its noun: `4 replicas`, `620 requests a second`. */
function amountOf(limit: Limit, value: number): string {
  if (limit.unit === 'rate') return `${counted(Number(value.toPrecision(10)), 'request')} a second`
  return limit.subject.type === 'replicas' ? counted(value, 'replica') : variedValueText(limit, value)
}

function subjectText({ type, name, field }: VariedSubject): string {
  if (type === 'replicas') return `the replicas of ${name}`
  if (type === 'value') return `the Helm value ${name}`
  if (type === 'startup') return `the start-up time of ${name}`
  return type === 'rate' ? `the rate of ${name}` : `${field} of ${name}`
}

/** `1, 4 to 6 and 9`, where a span is a run of neighbouring trials. */
function spansText(limit: Limit, isIncluded: (trial: LimitTrial) => boolean): string {
  const spans: string[][] = []
  for (const [index, trial] of limit.trials.entries()) {
    if (!isIncluded(trial)) continue
    if (index === 0 || !isIncluded(limit.trials[index - 1]!)) spans.push([])
    spans.at(-1)!.push(variedValueText(limit, trial.value))
  }
  const texts = spans.map((span) => (span.length > 1 ? `${span[0]} to ${span.at(-1)}` : span[0]!))
  return joinWords(texts, 'and')
}

/** `holds at 1 to 3, but not at 4` */
function decidedText(limit: Limit): string {
  const holding = spansText(limit, holds)
  const failing = spansText(limit, failsToHold)
  if (holding) return `holds at ${holding}${failing && `, but not at ${failing}`}`
  return failing ? `does not hold at ${failing}` : 'is undecided at every value tried'
}

function boundaryText(limit: Limit): string {
  const { boundary, trials } = limit
  const tried = limit.isEveryValueTried ? 'value' : 'value tried'
  const range = spansText(limit, () => true)
  if (trials.length === 0) return 'was not run at any value'
  switch (boundary.type) {
    case 'from':
      return `holds from ${amountOf(limit, boundary.value)} on`
    case 'up-to':
      return `holds up to ${amountOf(limit, boundary.value)}`
    case 'everywhere':
      return `holds at every ${tried} (${range})`
    case 'nowhere':
      return `holds at no ${tried} (${range})`
    case 'not-monotonic':
      return `${decidedText(limit)}, so the result is not monotonic`
    case 'partly-decided':
      return decidedText(limit)
  }
}

function triedText(limit: Limit): string {
  const { from, to, step, trials, unit } = limit
  const text = (value: number): string => variedValueText(limit, value)
  const stepText = unit === 'integer' && step === 1 ? '' : ` in steps of ${text(step)}`
  const range = `from ${text(from)} to ${text(to)}${stepText}`
  if (limit.isEveryValueTried)
    return `Every value ${range} was tried${limit.isOutOfTime ? ', with only the runs that the time budget allowed' : ''}.`
  const late = limit.isOutOfTime ? ' The time budget ended before the search did.' : ''
  const values = trials.map(({ value }) => text(value)).join(', ') || 'none'
  return `Values tried, ${range}: ${values}. The result may differ at the others.${late}`
}

/** One line for each verdict other than `held` and `broken`, with its values and the reason of the first of them. */
function exceptionLines(limit: Limit): readonly string[] {
  const exceptions = limit.trials.filter(({ verdict }) => verdict !== 'held' && verdict !== 'broken')
  return [...groupBy(exceptions, ({ verdict }) => verdict)].map(([verdict, [first, ...others]]) => {
    const values = spansText(limit, (trial) => trial.verdict === verdict)
    const hasOtherReasons = others.some(({ reason }) => reason !== first!.reason)
    const example = hasOtherReasons ? `. At ${variedValueText(limit, first!.value)}` : ''
    return `${verdict === 'undecided' ? 'Undecided' : 'It cannot hold'} at ${values}${example}: ${first!.reason}`
  })
}

const KEEP_FIELD =
  'To keep it, change only other fields in steps, as `kubectl set image` does, and not with `kubectl apply` or `helm upgrade`.'

const ADVICE_IF_REPLACED: Readonly<Record<VariedSubject['type'], string>> = {
  replicas: KEEP_FIELD,
  field: KEEP_FIELD,
  value: 'To keep it, add --reuse-values to `helm upgrade`, and do not set it there.',
  startup: 'To keep it, remove "startup" from the step that changes the image rule.',
  rate: 'To vary the later rate, name the step that sets it, and write that name in "vary".',
}

function replacedLines(limit: Limit): readonly string[] {
  const values = spansText(limit, ({ isReplaced }) => isReplaced === true)
  if (!values) return []
  const advice = ADVICE_IF_REPLACED[limit.subject.type]
  return [`At ${values}, the value is replaced during the run, so the result covers it only until then. ${advice}`]
}

function programTrialText({ verdict, reason, onlyIf }: ProgramTrial): string {
  if (verdict === 'undecided') return `slower programs were not judged: ${reason}`
  if (verdict !== 'held') return `the runs with slower programs found a failure: ${reason}`
  return onlyIf ? `the Check holds ${onlyIfText(onlyIf)}.` : 'the Check also holds with every ordinary program.'
}

const PLAIN_PROGRAMS =
  'Where no image rule says otherwise, these results are for programs that start at once, call nothing and use almost no CPU.'

function programLines(limit: Limit): readonly string[] {
  const { programTrials } = limit
  if (!programTrials) return []
  const lines = [...groupBy(programTrials, programTrialText)].map(([text, alike]) => {
    const amounts = alike.map(({ value }) => amountOf(limit, value))
    return `At ${joinWords(amounts, 'and')}, ${text}`
  })
  return [PLAIN_PROGRAMS, ...lines]
}

/** The boundary, the values that were tried, why some have no plain verdict, and for which programs the boundary is true. */
export function limitLines(limit: Limit | undefined): readonly string[] {
  if (!limit) return []
  const written = limit.written === undefined ? '' : ` The files have ${variedValueText(limit, limit.written)}.`
  const headline = `Limit of ${subjectText(limit.subject)}: the Check ${boundaryText(limit)}.${written}`
  return [headline, triedText(limit), ...exceptionLines(limit), ...replacedLines(limit), ...programLines(limit)]
}

/**
 * A heading and the details of the failure just beyond the boundary. Empty if that is at the written value, for which a
 * finding already has the details.
 */
export function limitFailureLines(limit: Limit | undefined): readonly string[] {
  const failure = limit?.failure
  if (!failure || failure.value === limit.written || failure.details.length === 0) return []
  return [`At ${amountOf(limit, failure.value)}: ${failure.message}`, ...failure.details]
}
