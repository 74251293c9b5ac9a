/**
 * Computes the overall outcome and the exit code of `kubefold check` from its report. Each expectation of a Check has a
 * verdict, such as `held` or `broken`.
 * The outcome is settled here once. The exit code and every format read that value.
 */

import { EXIT } from '../../../std/exit-codes.ts'
import { isConditionalVerdict, withoutConditionalPass } from '../../findings/checks/check-conditional.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { levelOf } from '../../model/findings/finding-level.ts'
import type { FailureThreshold, Outcome, Report, RunVerdict } from '../../model/results/report.ts'
import { countsAsAdvice } from './advice.ts'
import { coverageProblem } from './coverage-problem.ts'
import { allFindings } from './findings.ts'

export interface ExitOptions extends FailureThreshold {
  /** An inconclusive result exits with 0. */
  readonly allowInconclusive?: boolean
}

function decide(report: Report): RunVerdict {
  const problem = coverageProblem(report)
  const findings = allFindings(report)
  const verdicts = report.checks
    .filter(({ isWaived }) => !isWaived)
    .flatMap(({ expectations }) => expectations.map(({ verdict }) => verdict))
  const fails = findings.some((finding) => levelOf(finding) === 'error') || verdicts.includes('broken')
  if (fails) return { outcome: 'failed', problem }
  const isOpen = findings.some(({ isInconclusive }) => isInconclusive) || verdicts.some((verdict) => verdict !== 'held')
  return { outcome: isOpen || problem ? 'inconclusive' : 'passed', problem }
}

/** The one value from which the exit code and every format take the outcome. */
export const runVerdictOf = (report: Report): RunVerdict => report.verdict ?? decide(report)

export const failsOnAdvice = ({ strict, failOn }: FailureThreshold): boolean => strict === true || failOn === 'advice'

const acceptsNoWarning = (threshold: FailureThreshold): boolean =>
  failsOnAdvice(threshold) || threshold.failOn === 'warning'

const withoutConditionalPasses = (report: Report): Report => ({
  ...report,
  checks: report.checks.map((check) => ({ ...check, findings: check.findings.map(withoutConditionalPass) })),
})

/** Settles the verdict. Call it when nothing more is added to the report, and before a format leaves anything out. */
export function withVerdict(given: Report, threshold?: FailureThreshold): Report {
  const report = threshold && acceptsNoWarning(threshold) ? withoutConditionalPasses(given) : given
  return { ...report, verdict: decide(report), threshold }
}

export function isFailingWarning(finding: Finding, threshold: FailureThreshold): boolean {
  if (finding.severity !== 'warning' || isConditionalVerdict(finding)) return false
  const { failOn, requestedRules = [] } = threshold
  return failsOnAdvice(threshold) || (failOn === 'warning' && !countsAsAdvice(finding, requestedRules))
}

export function outcomeOf(report: Report, threshold: FailureThreshold = {}): Outcome {
  const failsOnWarning = allFindings(report).some((finding) => isFailingWarning(finding, threshold))
  return failsOnWarning ? 'failed' : runVerdictOf(report).outcome
}

export const EXIT_CODES = { passed: EXIT.ok, failed: EXIT.failed, inconclusive: EXIT.inconclusive } as const

export function exitCodeOf(report: Report, options: ExitOptions = {}): number {
  const outcome = outcomeOf(report, options)
  return EXIT_CODES[outcome === 'inconclusive' && options.allowInconclusive ? 'passed' : outcome]
}

/** The outcome of a run that ended with `exit`. It stays inconclusive even if that was allowed. */
export const outcomeAt = (report: Report, exit: number): Outcome =>
  exit === EXIT_CODES.failed ? 'failed' : outcomeOf(report)
