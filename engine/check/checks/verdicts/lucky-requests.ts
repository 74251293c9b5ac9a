/**
 * Makes a verdict conditional if no request failed only by luck. For example, a release with a preStop hook loses no simulated request,
 * but a real server can close a kept connection just as a request is sent on it (`run/races.ts`).
 */
import { canOneFailureViolate } from '../../../conditions/failure-bans.ts'
import { type ChanceDependentVerdict, chanceClause } from '../../findings/checks/chance-wording.ts'
import { checkConditionalRule } from '../../findings/checks/check-conditional.ts'
import { createFinding } from '../../findings/rule.ts'
import type { CheckOutcome } from '../../model/results/check-result.ts'
import { appliesThroughout, type CheckFile, type Expectation } from '../file/check-file.ts'
import type { LocateInCheck } from '../file/locate.ts'
import type { CheckRun } from '../run/check-run.ts'
import { trafficResultsOf } from './metrics/traffic-measurements.ts'

/** Finds a source of traffic whose real requests may fail by chance, if a single failure would violate the expectation. */
function chanceInTraffic(
  expectation: Expectation,
  check: CheckFile,
  traffic: CheckOutcome['traffic'],
): ChanceDependentVerdict | undefined {
  if (!appliesThroughout(expectation)) return undefined
  const { is, condition } = expectation
  const { name, mayFail } =
    traffic?.find((source) => source.mayFail && canOneFailureViolate(condition, is === 'always', source)) ?? {}
  if (!name || !mayFail) return undefined
  return {
    type: 'depends-on-chance',
    expectationName: expectation.name,
    expectationText: expectation.text,
    source: name,
    chance: mayFail,
    keepsConnections: check.traffic!.some((source) => source.name === name && source.keepAlive),
  }
}

/**
 * Returns the luck that a verdict `held` has needed. Undefined if it needed none, or already has a condition.
 * @param position The index of the expectation in the Check.
 */
export function chanceBehindVerdict(
  outcome: Pick<CheckOutcome, 'expectations' | 'traffic'>,
  check: CheckFile,
  position: number,
): ChanceDependentVerdict | undefined {
  const { verdict, onlyIf } = outcome.expectations[position]!
  // The fix for a condition on a program usually ends the race too, so one condition is enough.
  return verdict === 'held' && !onlyIf ? chanceInTraffic(check.expect[position]!, check, outcome.traffic) : undefined
}

/** The luck that a run has needed to pass, for the first of its judged expectations that has needed any. */
export function chanceInRun(run: CheckRun): ChanceDependentVerdict | undefined {
  const { check } = run
  const traffic = trafficResultsOf(run)
  return check.expect
    .filter((expectation) => !check.alreadyBroken?.includes(expectation))
    .map((expectation) => chanceInTraffic(expectation, check, traffic))
    .find(Boolean)
}

/** Adds "only if …" to each verdict that has needed luck, and a finding that explains it. */
export function withLuckyRequests(outcome: CheckOutcome, check: CheckFile, locate: LocateInCheck): CheckOutcome {
  const chances = check.expect.map((_expectation, position) => chanceBehindVerdict(outcome, check, position))
  const findings = chances.flatMap((chance, position) =>
    chance ? createFinding(checkConditionalRule, locate(check.expect[position]!.path), chance) : [],
  )
  const expectations = outcome.expectations.map((one, position) => {
    const chance = chances[position]
    return chance ? { ...one, onlyIf: [chanceClause(chance)] } : one
  })
  return { ...outcome, expectations, findings: [...outcome.findings, ...findings] }
}
