/**
 * Finds the causes of an incident with traffic in its stages. `worst` is the request stage with the most failures, and `stages` is what
 * happened to the workloads at which they begin. Each `…Causes` function recognises some patterns, and lists the most likely first.
 */

import { distinctBy } from '../../../std/lists.ts'
import { type Millis, minutes } from '../../../std/time.ts'
import type { TrafficReason } from '../../../traffic/graph.ts'
import { isSameCause } from '../../../traffic/outcome.ts'
import type { TrafficOutageCause } from '../../causes/outages/catalogue.ts'
import { symptomsIn } from '../../reports/symptoms.ts'
import type { IncidentCause } from '../outage.ts'
import { blame, explainAt, type Incident } from './blame.ts'
import { isOnlyThrottled, type RequestStage, type WorkloadStage } from './stages.ts'

type Causes = readonly IncidentCause[]

interface Failure {
  readonly incident: Incident
  readonly worst: RequestStage
  readonly stages: readonly WorkloadStage[]
}

const lastStageOfType = <Type extends WorkloadStage['type']>(stages: readonly WorkloadStage[], type: Type) =>
  stages.findLast((stage): stage is WorkloadStage & { type: Type } => stage.type === type)

const blameSubject = (
  incident: Incident,
  { at, cause: { subject } }: RequestStage,
  cause: TrafficOutageCause,
): IncidentCause => blame(incident, { at, workload: subject }, cause)

/** Pods that are rejected, preempted, unschedulable or without their image. Scaling does not help while new Pods cannot run. */
function blockedPodCauses(incident: Incident, stages: readonly WorkloadStage[]): Causes {
  const causes: IncidentCause[] = []
  const rejected = lastStageOfType(stages, 'creation-rejected')
  if (rejected) {
    const [known] = explainAt(incident, rejected, () => ({ type: 'creation-refused', message: rejected.refusal }))
    const symptoms = symptomsIn(rejected.refusal)
    const fault = (['resource-quota', 'pod-security', 'limit-range'] as const).find((one) => symptoms.has(one))
    causes.push(known ?? blame(incident, rejected, { type: 'pods-refused', fault }))
  }
  const preempted = stages.find((stage) => stage.type === 'pod-terminated' && stage.reason === 'PreemptionByScheduler')
  if (preempted) causes.push(blame(incident, preempted, { type: 'preempted' }))
  const pending = lastStageOfType(stages, 'unschedulable')
  if (pending)
    causes.push(...explainAt(incident, pending, () => ({ type: 'unschedulable', message: pending.aboutNodes })))
  const unpulled = lastStageOfType(stages, 'image-pull-failed')
  if (unpulled)
    causes.push(blame(incident, unpulled, { type: 'image-not-pulled', downRegistry: unpulled.downRegistry }))
  return causes
}

function autoscalerCauses({ incident, stages }: Failure): Causes {
  const idle = lastStageOfType(stages, 'autoscaler-idle')
  const missesLoad =
    idle?.utilizations.length &&
    idle.utilizations.every(({ highest, target, tolerance }) => highest <= target || tolerance)
  return [
    lastStageOfType(stages, 'autoscaler-inactive'),
    missesLoad ? idle : undefined,
    lastStageOfType(stages, 'autoscaler-at-maximum'),
  ].flatMap((limit) => (limit ? blame(incident, limit, limit) : []))
}

/** A stage counts as the trigger of a failure only if it began at most this long before the failure. */
const TRIGGER_WINDOW: Millis = minutes(1)

/** The stages that may have set off the failures. */
const recentStages = ({ worst, stages }: Failure): readonly WorkloadStage[] =>
  stages.filter(({ at }) => at <= worst.at && at >= worst.at - TRIGGER_WINDOW)

const lastLossOf = (failure: Failure): WorkloadStage | undefined =>
  recentStages(failure).findLast(({ type }) => type !== 'scaled-up')

/** A scale-down by kubectl, if it left no Pod, or if the earlier replicas would have served the load. */
function scaleDownCauses(failure: Failure): Causes {
  const { load } = failure.worst
  const lowered = lastStageOfType(recentStages(failure), 'scaled-down')
  if (lowered?.actor !== 'kubectl') return []
  const { from, to } = lowered
  const hadEnoughReplicas = load !== undefined && load.rate <= (load.capacity / load.pods) * from
  if (to > 0 && !hadEnoughReplicas) return []
  const isAutoscaled = failure.stages.some((stage) => 'actor' in stage && stage.actor === 'horizontal-pod-autoscaler')
  return [blame(failure.incident, lowered, { type: 'scaled-down', from, to, isAutoscaled })]
}

/** Why the last thing that happened to the Pods left their Service without endpoints. */
function lastEndpointCauses(failure: Failure): Causes {
  const { incident, worst } = failure
  const last = lastLossOf(failure)
  if (worst.cause.reason !== 'no-endpoints' || worst.cause.localPolicy) return []
  if (last?.type === 'probe-failed' && last.cause?.reason === 'workers-busy' && last.cause.subject === last.workload)
    return [blame(incident, last, { type: 'probe-waits-for-workers', probe: last.probe, container: last.container })]
  if (last?.type !== 'pod-terminated') return []
  if (last.reason === 'EvictionByEvictionAPI')
    return explainAt(incident, last, () => ({ type: 'down-after-evictions' }))
  return explainAt(incident, last, () => ({ type: last.reason === 'Rollout' ? 'down-in-rollout' : 'down-with-pod' }))
}

/** What took Pods away just before requests began to fail. */
function triggerCauses(failure: Failure): Causes {
  const killed = lastStageOfType(recentStages(failure), 'oom-killed')
  return [
    ...scaleDownCauses(failure),
    ...(killed ? [blame(failure.incident, killed, { type: 'out-of-memory', container: killed.container })] : []),
    ...lastEndpointCauses(failure),
  ]
}

const busyNodeCauses = (incident: Incident, stage: RequestStage): Causes =>
  stage.load?.nodeShare ? [blameSubject(incident, stage, { type: 'cpu-request' })] : []

/** The shortage of CPU that made a probe fail. */
function starvedProbeCauses({ incident, stages }: Failure): Causes {
  const causes = stages.flatMap((stage) => (stage.type === 'probe-failed' && stage.cause) || [])
  return incident.stages
    .filter((stage) => stage.type === 'requests')
    .filter(({ cause }) => causes.some((other) => isSameCause(cause, other)))
    .flatMap((stage) => busyNodeCauses(incident, stage))
}

/** A server that is too slow or too busy. */
function overloadCauses(failure: Failure): Causes {
  const { incident, worst, stages } = failure
  const { at, load } = worst
  if (!load) return []
  const ofSubject = (applies: boolean, cause: TrafficOutageCause): Causes =>
    applies ? [blameSubject(incident, worst, cause)] : []
  const causes = [...ofSubject(isOnlyThrottled(load), { type: 'cpu-limit' })]
  const { awaited } = load
  if (awaited?.reason === 'cpu-saturated' || awaited?.reason === 'workers-busy') {
    const lacks = awaited.reason === 'cpu-saturated' ? 'cpu' : 'workers'
    const cause = { type: 'overloaded-dependency', caller: worst.cause.subject, lacks } as const
    causes.push(blame(incident, { at, workload: awaited.subject }, cause))
  }
  // Without more requests than the Pods can serve, only a busy node is left as an explanation.
  if (load.rate <= load.capacity) return [...causes, ...busyNodeCauses(incident, worst)]
  const scaled = lastStageOfType(stages, 'scaled-up')
  return [
    ...causes,
    ...ofSubject(load.otherPods > 0 && load.hasKeepAlive, { type: 'sticky-connections' }),
    ...blockedPodCauses(incident, stages),
    ...triggerCauses(failure),
    ...autoscalerCauses(failure),
    ...busyNodeCauses(incident, worst),
    ...ofSubject(load.hasRetries, { type: 'retry-storm' }),
    // The new Pods became Ready only after the failures began, or never.
    ...ofSubject(scaled !== undefined && (scaled.readyAt ?? Infinity) > at, { type: 'scaled-up-late' }),
    ...ofSubject(load.warmingPods > 0, { type: 'warming-up' }),
  ]
}

/** Requests that reach a Pod which no longer listens, or does not yet. */
function refusingPodCauses(failure: Failure, terminated: WorkloadStage | undefined): Causes {
  const { incident, worst } = failure
  const { endpointDelay, cause } = worst
  const last = lastLossOf(failure)
  const stopsAtOnce = cause.reason !== 'no-backend-nodes' && last?.type === 'pod-terminated' && !last.hasPreStop
  const stopped = endpointDelay ? terminated : stopsAtOnce && last
  const started = recentStages(failure).findLast(({ type }) => type === 'pod-terminated' || type === 'scaled-up')
  const whyStopped = stopped
    ? explainAt(incident, stopped, ({ port }) => ({ type: 'stopped', port, endpointDelay }))
    : []
  if (cause.reason !== 'refused' || !started) return whyStopped
  const whyNotListening = explainAt(incident, started, ({ port, container, rule }) => {
    const isReadyAtOnce = !container.readinessProbe && !container.startupProbe
    return port !== undefined && isReadyAtOnce && rule?.startup ? { type: 'not-listening', port } : undefined
  })
  return [...whyStopped, ...whyNotListening]
}

/** The reasons for which a request fails when its Pod is gone. */
const LOST_POD_REASONS: readonly TrafficReason[] = [
  'no-endpoints',
  'no-backend-nodes',
  'refused',
  'unreachable',
  'dns-unavailable',
]

function lostPodCauses(failure: Failure): Causes {
  const { incident, worst, stages } = failure
  const { reason, localPolicy: policy } = worst.cause
  const lost = lastStageOfType(stages, 'node-lost')
  const causes = policy ? [blameSubject(incident, worst, { type: 'local-traffic-policy', policy })] : []
  if (lost && lost.count >= lost.total && lost.nodes.length === 1) {
    const domain = { type: 'node', name: lost.nodes[0]!, nodes: lost.nodes } as const
    causes.push(...explainAt(incident, lost, () => ({ type: 'down-with-domain', domain })))
  }
  const triggers = triggerCauses(failure)
  if (reason === 'no-endpoints' || reason === 'dns-unavailable')
    return [...causes, ...blockedPodCauses(incident, stages), ...triggers]
  if (lost) return [...causes, ...triggers]
  const terminated = lastStageOfType(stages, 'pod-terminated') ?? lastStageOfType(stages, 'scaled-down')
  const refusing = refusingPodCauses(failure, terminated)
  // A slow load balancer loses requests whenever a Pod terminates, whatever the reason.
  return worst.endpointDelay ? [...causes, ...refusing, ...triggers] : [...causes, ...triggers, ...refusing]
}

function requestCauses(incident: Incident, worst: RequestStage): Causes {
  const { reason, subject } = worst.cause
  if (reason === 'too-many-connections') return [blameSubject(incident, worst, { type: reason })]
  if (worst.isOptional) return [blameSubject(incident, worst, { type: 'optional-call-hangs' })]
  const stages = incident.stages
    .filter((stage) => stage.type !== 'requests')
    .filter(({ at, workload }) => at <= worst.until && (workload === subject || worst.backends?.includes(workload)))
  const failure = { incident, worst, stages }
  if (reason === 'aborted') return triggerCauses(failure)
  return LOST_POD_REASONS.includes(reason)
    ? [...lostPodCauses(failure), ...starvedProbeCauses(failure)]
    : overloadCauses(failure)
}

/** The most likely cause comes first, and each has one entry. A pattern that turns a small failure into a large one precedes that failure. */
export function explainIncident(incident: Incident): readonly IncidentCause[] {
  const ofWorkloads = incident.stages.filter((stage) => stage.type !== 'requests')
  const dependentProbes = ofWorkloads.flatMap((stage) => {
    // With `via`, the probe failed because of a server that the container calls.
    if (stage.type !== 'probe-failed' || stage.probe !== 'liveness' || !stage.cause?.via?.length) return []
    const { probe, container, cause } = stage
    return blame(incident, stage, { type: 'probe-calls-dependency', probe, container, dependency: cause.subject })
  })
  const ofRequests = incident.stages
    .filter((stage) => stage.type === 'requests')
    .sort((one, other) => other.failed - one.failed || other.latency - one.latency)
  const [worst] = ofRequests
  const causes = worst ? requestCauses(incident, worst) : blockedPodCauses(incident, ofWorkloads)
  return distinctBy([...dependentProbes, ...causes], ({ cause, object, field }) =>
    JSON.stringify([cause.type, object, field]),
  )
}
