/** Gives a lead for each cause that the diagnosis has found in an outage. */
import { definitionOf } from '../../../diagnosis/causes/outages/catalogue.ts'
import { plainOutageText } from '../../../diagnosis/causes/outages/wording.ts'
import type { IncidentCause } from '../../../diagnosis/outages/outage.ts'
import { unique } from '../../../std/lists.ts'
import type { TrafficReason } from '../../../traffic/graph.ts'
import type { Spread } from '../../findings/checks/failure-spread.ts'
import { remediesFor, skippedRemediesFor } from './catalogue.ts'
import { demandOf } from './demand.ts'
import type { Lead } from './lead.ts'
import { type Target, titleOfTarget } from './remedy.ts'
import { isResetByStep } from './replicas.ts'
import { addresses, REPLICA_COMPANIONS, remedyNamesFor, remedyNamesOf, treatmentOf } from './treatments.ts'

type Incident = Pick<Spread, 'stages' | 'causes'>

function leadOf({ cause, subject }: IncidentCause, spread: Incident, target: Target | undefined): Lead {
  // A step that omits `spec.replicas` did not ask for the scale-down, so the advice is about how the field is removed.
  if (cause.type === 'scaled-down' && target && isResetByStep(target))
    return {
      suggestion: `A step applies ${subject} without the spec.replicas that it had, which resets them to 1. Before that step, remove the field from the last applied configuration with \`kubectl apply edit-last-applied\`.`,
    }
  const { adjustments, remedies } = treatmentOf(cause, demandOf(subject, spread))
  // These leads also name what the catalogue withholds, so that the advice can say why.
  if (cause.type === 'single-replica') return { remedies: remedyNamesOf([...remedies, ...REPLICA_COMPANIONS]) }
  const { fix: suggestion } = plainOutageText(cause, subject)
  const all = { adjustments, remedies: remedyNamesOf(remedies) }
  if (definitionOf(cause.type).hasFurtherAdvice) return { ...all, suggestion }
  if (adjustments.length > 0) return all
  const offered = target
    ? [...remediesFor(target), ...skippedRemediesFor(target)].filter((remedy) => addresses(remedy, cause))
    : []
  return offered.length > 0 ? { remedies: remedyNamesOf(offered) } : { suggestion }
}

/** The reasons for which a request fails if one container of its Pod stops too early. */
const SHUTDOWN_REASONS: readonly TrafficReason[] = ['aborted', 'refused', 'proxy-down']

/** The diagnosis names no cause if a sidecar exits first, or if requests outlast the grace period. A trial can still find the remedy. */
function shutdownLeads({ stages }: Incident): readonly Lead[] {
  const failing = stages.flatMap((stage) =>
    stage.type === 'requests' && SHUTDOWN_REASONS.includes(stage.cause.reason) ? stage.cause.subject : [],
  )
  const terminated = stages.flatMap((stage) => (stage.type === 'pod-terminated' ? stage.workload : []))
  const workloads = unique(terminated.filter((workload) => failing.includes(workload)))
  return workloads.length > 0 ? [{ workloads, remedies: remedyNamesFor({ type: 'early-shutdown' }) }] : []
}

export function spreadLeads(spread: Incident, targets: readonly Target[]): readonly Lead[] {
  if (spread.causes.length === 0) return shutdownLeads(spread)
  return spread.causes.map((cause) => {
    const target = targets.find((one) => titleOfTarget(one) === cause.subject)
    return { workloads: [cause.subject], ...leadOf(cause, spread, target) }
  })
}
