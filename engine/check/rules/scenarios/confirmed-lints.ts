/**
 * Avoids reporting one problem twice. A lint predicts a problem, and a scenario, such as a simulated node drain, can demonstrate it. When
 * a scenario does, its finding replaces that of the lint.
 */
import type { DisruptionCause } from '../../../diagnosis/outages/causes.ts'
import type { DeployedWorkload } from '../../deploy/monitor/workload.ts'
import { isCertainOutage } from '../../findings/scenarios/disruption-cause.ts'
import { type Finding, type Place, placeText } from '../../model/findings/finding.ts'
import type { LocatedCause } from './experiment.ts'

export interface ConfirmedLint {
  readonly lint: string
  readonly object: string
  readonly place: Place
}

/** The lint that predicts this root cause, and whose finding the scenario replaces. */
function predictingLint(cause: DisruptionCause): string | undefined {
  switch (cause.type) {
    case 'ready-too-early':
      return 'no-readiness-probe'
    case 'single-replica':
      return 'single-replica'
    case 'overlapping-budgets':
    case 'strict-budget':
      return 'blocked-drain'
    case 'confined-replicas':
    case 'unspread-replicas':
      return 'one-node'
    case 'exclusive-volume':
    case 'quota-exceeded':
      return 'stuck-rollout'
    case 'unschedulable-pod':
      // `surge` is set if the Pod is the extra one of a rolling update, and not the replacement of a lost Pod.
      return cause.surge ? 'stuck-rollout' : undefined
    case 'replicas-reset':
      return 'replicas-and-autoscaler'
    default:
      return undefined
  }
}

/** Optional lints that describe the same cause, and whose findings are kept. */
const RELATED_LINTS: Readonly<Partial<Record<DisruptionCause['type'], string>>> = {
  'single-replica': 'single-min-replica',
  'confined-replicas': 'no-spreading',
  'unspread-replicas': 'no-spreading',
  'recreate-strategy': 'recreate-strategy',
  'webhook-unavailable': 'webhook-deadlock',
}

export const lintsPredicting = (cause: DisruptionCause): readonly string[] =>
  [predictingLint(cause), RELATED_LINTS[cause.type]].filter((lint) => lint !== undefined)

/** Only an error confirms a lint. */
export function lintsConfirmedBy(
  { title }: DeployedWorkload,
  { cause, place }: LocatedCause,
): readonly ConfirmedLint[] {
  const lint = predictingLint(cause)
  return lint && isCertainOutage(cause) ? [{ lint, object: title, place }] : []
}

/** A lint may name another object than the scenario does, such as the PodDisruptionBudget, and then points at the same field. */
export const withoutConfirmed = (
  findings: readonly Finding[],
  confirmed: readonly ConfirmedLint[],
): readonly Finding[] =>
  findings.filter(
    (finding) =>
      !confirmed.some(
        ({ lint, object, place }) =>
          lint === finding.rule && (object === finding.object || placeText(place) === placeText(finding.place)),
      ),
  )
