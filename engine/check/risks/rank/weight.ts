/** The formula by which risks are ranked: how often the trigger happens, times the harm. */
import type { ExperimentResult, Harm } from '../../model/risks/risk-report.ts'

const HOUR_SECONDS = 3600

/** A harm without a length counts as a total outage of this many seconds. What is stuck lasts until a person has found the cause. */
const COSTS = { 'data-loss': 30 * 24 * HOUR_SECONDS, stuck: 4 * HOUR_SECONDS, minor: 1 }

/** Each reason to doubt that users are harmed divides the weight by this. */
const DOUBT_DIVISOR = 10

const costOf = ({ type, share = 1, duration = 0 }: Harm): number =>
  type === 'outage' ? (share * duration) / 1000 : COSTS[type]

/**
 * In seconds of total outage a year.
 * @param isNeeded Whether the requests of users reach the harmed workload.
 */
export function weightOf(
  { operation, timesPerYear, condition }: Pick<ExperimentResult, 'operation' | 'timesPerYear' | 'condition'>,
  harm: Harm,
  isNeeded: boolean,
): number {
  // A blocked drain holds up the whole cluster, and data is as valuable if no request reads it.
  const mattersAnyway = harm.type === 'data-loss' || (harm.type === 'stuck' && operation === 'drain')
  // The doubts are that requests fail only if they lose a race, that no request of users needs the workload, that the
  // risk has a condition, and that the manifests have no evidence for that condition.
  const doubts = [harm.mayFail, !isNeeded && !mattersAnyway, condition, condition && !condition.evidence]
  return (timesPerYear * costOf(harm)) / DOUBT_DIVISOR ** doubts.filter(Boolean).length
}
