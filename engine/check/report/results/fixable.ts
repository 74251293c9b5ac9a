/**
 * Which results the search for verified fixes (`--find-fixes`) takes up, and whether it is cheap enough to run without
 * that flag.
 */
import { sum } from '../../../std/lists.ts'
import { isScenarioRule } from '../../model/findings/scenario-rule.ts'
import type { CheckResult } from '../../model/results/check-result.ts'
import type { ApplicationResult, Report } from '../../model/results/report.ts'

export const hasFailedScenario = ({ findings }: ApplicationResult): boolean =>
  findings.some(({ rule }) => isScenarioRule(rule))

const hasScenarioError = ({ findings }: ApplicationResult): boolean =>
  findings.some(({ rule, severity }) => isScenarioRule(rule) && severity === 'error')

/** A waived Check does not count: the user has accepted that it does not hold. Nor does a generated object, for which there is no remedy. */
export const isBrokenCheck = ({ isWaived, expectations, findings }: CheckResult): boolean =>
  !isWaived &&
  expectations.filter(({ verdict }) => verdict === 'broken').length >
    findings.filter(({ cause }) => cause.type === 'generated-object').length

/** Whether a scenario or a Check makes the run fail. */
export const hasFixableFailure = ({ applications, checks }: Report): boolean =>
  applications.some(hasScenarioError) || checks.some(isBrokenCheck)

/** The files that the tried fixes change. Empty unless every failure has one that needs no decision, as only a Check can without the search. */
export function filesOfTriedFixes({ applications, checks }: Report): readonly string[] {
  const findings = checks.filter(isBrokenCheck).flatMap((check) => check.findings)
  const violations = findings.filter(({ rule }) => rule === 'check-broken')
  if (applications.some(hasScenarioError) || violations.some(({ fixFiles }) => !fixFiles)) return []
  return violations.flatMap(({ fixFiles = [] }) => fixFiles)
}

/**
 * Within these limits, a check with the search took 1.4 to 2.6 times the CPU time of one without. With two workloads and
 * all scenarios, it took 2.9 times. These are medians of three runs of the built command with `--no-cache`, with
 * `--find-fixes` against `--no-find-fixes`, on two busy cores.
 */
const SMALL_INPUT = { objects: 20, nodes: 3, replicasTimesScenarios: 5 }

/**
 * The sum, over the scenarios that ran, of the replicas that each workload had at the start. It estimates the cost of
 * simulating them again.
 */
const replicasTimesScenarios = ({ scenarios }: ApplicationResult): number =>
  sum(scenarios.flatMap(({ availability = [] }) => availability.map(({ points }) => points[0]?.desired ?? 1)))

/**
 * The search loads the input again and simulates an application several times, which only a small one can afford. A
 * small input is one application and no Checks, within `SMALL_INPUT`. `--no-find-fixes` prevents the search.
 */
export function isCheapToFix({ applications, checks }: Report): boolean {
  const [only, ...others] = applications
  if (!only || others.length + checks.length > 0 || !hasScenarioError(only)) return false
  return (
    only.objects.length <= SMALL_INPUT.objects &&
    only.nodes <= SMALL_INPUT.nodes &&
    replicasTimesScenarios(only) <= SMALL_INPUT.replicasTimesScenarios
  )
}
