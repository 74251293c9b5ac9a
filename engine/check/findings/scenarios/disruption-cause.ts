/**
 * The causes that the rules of the scenarios share, and their text. One root cause, such as a single replica, can show in several
 * scenarios.
 */

import type { DisruptionCause } from '../../../diagnosis/causes/outages/catalogue.ts'
import { scenarioReportOf } from '../../../diagnosis/causes/outages/catalogue.ts'
import { IN_ONE_DOMAIN } from '../../../diagnosis/causes/outages/domains.ts'
import { plainOutageText } from '../../../diagnosis/causes/outages/wording.ts'
import type { OptionalDoubt } from '../../model/findings/doubt.ts'
import type { Severity } from '../../model/findings/finding.ts'
import { severityOf } from '../../model/findings/grade.ts'
import { durationText } from '../../model/runs/simulated-time.ts'
import type { FindingText } from '../rule.ts'
import { assumptionNoteOf, doubtOf } from './assessment.ts'

/** A root cause, with how the scenarios showed it. */
export type ScenarioCause = DisruptionCause & {
  readonly timeline: readonly string[]
  /** The other scenarios that found the same root cause. */
  readonly alsoFoundBy: readonly string[]
  /** Requests fail only if they lose a race with kube-proxy. */
  readonly mayFail?: boolean
}

export interface DisruptionText {
  readonly summary: string
  readonly severity: Severity
  readonly doubt?: OptionalDoubt
  readonly message: string
  readonly fix: string
  /** Further evidence, and the assumptions on which the result depends. */
  readonly notes?: readonly string[]
}

/** Adds what the scenario saw. Baselines hold digests of these messages, so two of them keep a sentence of their own. */
function scenarioMessage(cause: DisruptionCause, reason: string, result: string): string {
  switch (cause.type) {
    case 'missing-budget':
      return 'loses its last ready replica while the replacements of the others are still starting, because no PodDisruptionBudget makes the next drain wait'
    case 'unspread-replicas':
      return `the scheduler placed all ${cause.replicas} replicas ${IN_ONE_DOMAIN[cause.domain.type]} (${cause.domain.name}), and no rule requires it to spread them`
    case 'killed-by-probe': {
      const needed = cause.startup ? `the ${durationText(cause.startup)} that it needs to start` : 'its start-up'
      return `${reason}, less than ${needed}${result} before it can serve`
    }
    case 'exclusive-volume':
      return cause.isRollout ? `the rolling update never finishes: ${reason}` : reason
    default:
      return `${'surge' in cause && cause.surge ? 'the rollout never finishes: ' : ''}${reason}${result}`
  }
}

export function describeDisruptionCause(cause: DisruptionCause): Required<DisruptionText> {
  const report = scenarioReportOf(cause)
  const { summary, isWarning, evidence = [] } = report
  const { reason, result, fix } = plainOutageText(cause, 'it', '')
  const waiting =
    cause.waitingBudget &&
    `The drain never finishes: PodDisruptionBudget "${cause.waitingBudget.name}" allows no further eviction until the evicted Pod has been replaced.`
  return {
    summary,
    severity: isWarning || cause.isOnlyDegraded ? 'warning' : 'error',
    doubt: doubtOf(report),
    message: scenarioMessage(cause, reason, result),
    fix,
    notes: [waiting, ...evidence, assumptionNoteOf(cause)].filter((note) => note !== undefined),
  }
}

/** Whether the finding for this cause is an error. */
export function isCertainOutage(cause: DisruptionCause): boolean {
  const { severity, doubt } = describeDisruptionCause(cause)
  return severityOf(severity, doubt ? [doubt] : []) === 'error'
}

const RACE_NOTE =
  'Requests may fail: they fail only if the container stops before kube-proxy has updated its rules, so real runs differ.'

export function describeScenarioCause(cause: ScenarioCause): FindingText {
  const { severity, doubt, message, fix, notes } = describeDisruptionCause(cause)
  const because = [...cause.timeline, ...(cause.mayFail ? [RACE_NOTE] : []), ...notes]
  if (cause.alsoFoundBy.length > 0) because.push(`Also found by: ${cause.alsoFoundBy.join(', ')}.`)
  return { severity, doubt, message, because, fix }
}
