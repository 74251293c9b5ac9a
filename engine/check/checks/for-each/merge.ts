/**
 * Makes one result from those of a Check's values, such as its zones.
 *
 * The report says for which values each expectation held or was broken, and shows the run of the first value that broke
 * it. A value that does not reach an expectation, such as a zone without Pods, is listed as `not reached`, and the
 * others decide the verdict.
 */
import { distinctBy, sum } from '../../../std/lists.ts'
import { checkBrokenRule } from '../../findings/checks/check-broken.ts'
import { checkInconclusiveRule } from '../../findings/checks/check-inconclusive.ts'
import { checkStepFailedRule } from '../../findings/checks/check-step-failed.ts'
import { type Finding, placeText } from '../../model/findings/finding.ts'
import type { CheckOutcome, Verdict } from '../../model/results/check-result.ts'
import type { CheckFile } from '../file/check-file.ts'
import type { LocateInCheck } from '../file/locate.ts'
import { worstTrafficResults } from '../verdicts/metrics/traffic-measurements.ts'

/** What the runs of one value have shown. A thread returns it and a shard records it. */
export interface ValueSummary extends Pick<CheckOutcome, 'runs' | 'traffic'> {
  readonly verdicts: readonly Verdict[]
  /** Equal for two values that have the same steps to report as failed. */
  readonly failedSteps: string
}

export const summarizeValue = ({
  runs,
  traffic,
  expectations,
  findings,
  toleratedFailures = [],
}: CheckOutcome): ValueSummary => ({
  runs,
  ...(traffic && { traffic }),
  verdicts: expectations.map(({ verdict }) => verdict),
  failedSteps: JSON.stringify([
    findings.filter(({ rule }) => rule === checkStepFailedRule.name).map(({ place }) => place.line),
    toleratedFailures.map(({ step }) => step),
  ]),
})

export interface TriedValue extends ValueSummary {
  readonly title: string
  /** May repeat the runs, so it is called only for the values that the report describes. */
  readonly outcome: () => CheckOutcome
}

/** As in one search, an expectation holds if some runs have tested it, and no run has broken it or left a doubt. */
const VERDICT_PRECEDENCE: readonly Verdict[] = ['broken', 'undecided', 'held', 'not reached']

const decisiveValue = (values: readonly TriedValue[], expectation: number): TriedValue =>
  VERDICT_PRECEDENCE.flatMap((verdict) => values.find(({ verdicts }) => verdicts[expectation] === verdict) ?? [])[0]!

const RULES_ABOUT_RUNS: readonly string[] = [checkBrokenRule.name, checkStepFailedRule.name, checkInconclusiveRule.name]

const withValueTitle = (finding: Finding, title: string): Finding =>
  RULES_ABOUT_RUNS.includes(finding.rule)
    ? {
        ...finding,
        because: [`For ${title}:`, ...(finding.because ?? [])],
        ...(finding.brief && { brief: [`For ${title}:`, ...finding.brief] }),
      }
    : finding

/** Each expectation gets the details of the first value that has its verdict. `values` is not empty. */
export function mergeValues({ expect }: CheckFile, values: readonly TriedValue[], locate: LocateInCheck): CheckOutcome {
  const decisive = expect.map((_, index) => decisiveValue(values, index))
  const withFailedSteps = distinctBy([...decisive, ...values], ({ failedSteps }) => failedSteps)
  // In this order, the first finding of a violation belongs to the first counterexample.
  const described = values.filter((value) => decisive.includes(value) || withFailedSteps.includes(value))
  const outcomes = described.map(({ outcome }) => outcome())
  const deciderAt = new Map(expect.map(({ path }, index) => [placeText(locate(path).place), decisive[index]]))
  const findings = described.flatMap((value) =>
    value
      .outcome()
      .findings.filter(({ place }) => (deciderAt.get(placeText(place)) ?? value) === value)
      .map((finding) => withValueTitle(finding, value.title)),
  )
  const failed = outcomes.find(({ counterexample }) => counterexample) ?? outcomes.find(({ shared }) => shared)
  const playbacks = described.flatMap((value) =>
    (value.outcome().playbacks ?? []).filter(({ plan }) => decisive[plan.expectation!] === value),
  )
  const measured = values.flatMap(({ traffic }) => (traffic ? [traffic] : []))
  const tolerated = outcomes.flatMap(({ toleratedFailures = [] }) => toleratedFailures)
  return {
    ...(failed ?? outcomes[0]!),
    ...(!failed &&
      measured.length > 0 && { traffic: measured.reduce((worst, one) => worstTrafficResults(worst, one)) }),
    ...(tolerated.length > 0 && { toleratedFailures: distinctBy(tolerated, ({ step }) => String(step)) }),
    ...(playbacks.length > 0 && { playbacks }),
    runs: sum(values.map(({ runs }) => runs)),
    expectations: decisive.map(({ outcome }, index) => ({
      ...outcome().expectations[index]!,
      values: values.map(({ title, verdicts }) => ({ value: title, verdict: verdicts[index]! })),
    })),
    findings: distinctBy(findings, ({ place, object, message }) => `${placeText(place)} ${object} ${message}`),
    assumptions: distinctBy(
      outcomes.flatMap(({ assumptions }) => assumptions),
      ({ subject, message }) => `${subject} ${message}`,
    ),
  }
}
