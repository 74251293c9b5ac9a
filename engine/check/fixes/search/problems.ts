/**
 * What is wrong in one trial, in a form in which two trials can be compared: by rule or root cause, and by object. A
 * trial simulates an application or a Check with some remedies, which are changes that may fix it.
 */
import { unique } from '../../../std/lists.ts'
import { describeDisruptionCause, type ScenarioCause } from '../../findings/scenarios/disruption-cause.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { LEVELS, type Level, levelOf } from '../../model/findings/finding-level.ts'
import { isScenarioRule } from '../../model/findings/scenario-rule.ts'
import type { CheckResult } from '../../model/results/check-result.ts'
import type { ApplicationResult } from '../../model/results/report.ts'
import type { ScenarioResult } from '../../model/runs/scenario-result.ts'
import type { Symptom } from '../remedies/treatments.ts'

export interface Problem {
  readonly key: string
  readonly object: string | undefined
  readonly level: Level
  /** How a message names it. */
  readonly name: string
  readonly symptom?: Symptom
  /** A scenario or an expectation does not pass. The other problems are findings beside that. */
  readonly isFailure: boolean
}

/** The rule of a scenario's finding is the first scenario that shows its cause, so the cause identifies it. */
export const problemKeyOf = ({ rule, object, cause }: Finding): string =>
  `${isScenarioRule(rule) ? `scenario ${cause.type}` : rule} ${object}`

/** The cause of a finding in a report is masked, so that only its type is left. */
export const causeSummaryOf = ({ cause }: Finding): string =>
  cause.isMasked ? cause.type : describeDisruptionCause(cause as ScenarioCause).summary

export function problemOfFinding(finding: Finding): Problem {
  const { rule, object, cause, isLint } = finding
  const isFailure = isScenarioRule(rule)
  const problem = { key: problemKeyOf(finding), object, level: levelOf(finding), name: rule, isFailure }
  const symptom = cause as ScenarioCause
  if (isFailure) return { ...problem, symptom, name: `${rule} (${causeSummaryOf(finding)})` }
  return isLint ? { ...problem, symptom: { type: 'lint', lint: rule } } : problem
}

/** An outcome that is not judged is a problem too, so that a remedy cannot pass by keeping a scenario from testing a workload. */
const problemsOfScenario = ({ scenario, workloads }: ScenarioResult): readonly Problem[] =>
  workloads.flatMap(({ workload, staysAvailable, finishes }) => {
    const problem = (aspect: string, isFailure: boolean): Problem => ({
      key: `${scenario} ${aspect} ${workload}`,
      object: workload,
      level: 'error',
      name: scenario,
      isFailure,
    })
    return [
      ...(staysAvailable === false ? [problem('unavailable', true)] : []),
      ...(staysAvailable === undefined ? [problem('not judged', false)] : []),
      ...(finishes === false ? [problem('unfinished', true)] : []),
    ]
  })

export const problemsOfApplication = ({ findings, scenarios }: ApplicationResult): readonly Problem[] => [
  ...findings.map(problemOfFinding),
  ...scenarios.flatMap(problemsOfScenario),
]

/** The scenarios that the workload fails, or that any does. If no outcome shows a failure, the rules of the findings. */
export function failedScenariosOf({ findings, scenarios }: ApplicationResult, workload?: string): readonly string[] {
  const isOfWorkload = ({ object }: Problem | Finding): boolean => workload === undefined || object === workload
  const outcomes = scenarios.flatMap(problemsOfScenario).filter((one) => one.isFailure && isOfWorkload(one))
  const rules = findings.filter((one) => isScenarioRule(one.rule) && isOfWorkload(one))
  return unique(outcomes.length > 0 ? outcomes.map(({ name }) => name) : rules.map(({ rule }) => rule))
}

export const brokenExpectationsOf = ({ expectations }: CheckResult): readonly string[] =>
  expectations.filter(({ verdict }) => verdict === 'broken').map(({ name, says }) => name ?? says)

/** A search ends at the first violation, so all verdicts but `held` are one problem. */
export function problemsOfCheck({ name, findings, expectations }: CheckResult): readonly Problem[] {
  const object = `Check ${name}`
  const holds = expectations.length > 0 && expectations.every(({ verdict }) => verdict === 'held')
  const failure: Problem = { key: object, object, level: 'error', name: 'check-broken', isFailure: true }
  return [...findings.map(problemOfFinding), ...(holds ? [] : [failure])]
}

/** The problems that `known` does not have, or has only at a lower level. */
export const newProblems = (problems: readonly Problem[], known: readonly Problem[]): readonly Problem[] =>
  problems.filter(
    ({ key, level }) => !known.some((one) => one.key === key && LEVELS.indexOf(one.level) <= LEVELS.indexOf(level)),
  )

export const problemText = ({ name, object }: Problem): string => (object ? `${name} for ${object}` : name)
