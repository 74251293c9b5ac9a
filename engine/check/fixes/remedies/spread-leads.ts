/** Gives a lead for each cause that the diagnosis has found in an incident with traffic. */
import type { DisruptionCause } from '../../../diagnosis/outages/causes.ts'
import type { IncidentCause } from '../../../diagnosis/outages/traffic/causes.ts'
import { unique } from '../../../std/lists.ts'
import type { TrafficReason } from '../../../traffic/graph.ts'
import type { Spread } from '../../findings/checks/failure-spread.ts'
import { podCauseFix } from '../../findings/cluster/root-cause.ts'
import { describeDisruptionCause } from '../../findings/scenarios/disruption-cause.ts'
import { remediesFor } from './catalogue.ts'
import type { Adjustment, Lead } from './lead.ts'
import { type Target, titleOfTarget } from './remedy.ts'
import { isResetByStep } from './replicas.ts'

/** A server that runs at its capacity still queues requests. */
const HEADROOM = 1.25

/** How much longer than the load balancer's delay a preStop sleep lasts. */
const SLEEP_MARGIN_SECONDS = 5

/** How many Pods would have served the load of a workload. It is 0 if that is not known. */
function podsFor(subject: string, { stages }: Spread): number {
  const loads = stages.flatMap(
    (stage) => (stage.type === 'requests' && stage.cause.subject === subject && stage.load) || [],
  )
  const needs = loads
    .filter(({ capacity }) => capacity > 0)
    .map(({ pods, rate, capacity }) => (HEADROOM * rate * pods) / capacity)
  return Math.ceil(Math.max(0, ...needs))
}

/** More Pods of a server whose workers wait for another would only send that one more calls. */
function moreCapacityFor(subject: string, spread: Spread): readonly Adjustment[] {
  const waits = spread.stages.some(
    (stage) => stage.type === 'requests' && stage.cause.subject === subject && stage.load?.awaited,
  )
  return waits ? [] : [{ type: 'replicas', pods: podsFor(subject, spread) }]
}

/** A step that omits `spec.replicas` did not ask for the scale-down, so the advice is about how the field is removed. */
function scaleDownLead(subject: string, to: number, target: Target | undefined): Lead {
  if (target && isResetByStep(target))
    return {
      suggestion: `A step applies ${subject} without the spec.replicas that it had, which resets them to 1. Before that step, remove the field from the last applied configuration with \`kubectl apply edit-last-applied\`.`,
    }
  return { remedies: ['autoscaled-replicas'], suggestion: `Do not scale ${subject} down to ${to} under this load.` }
}

/** For a cause that a scenario can have too, the catalogue knows which remedies address it. */
function disruptionLead(cause: DisruptionCause, subject: string, target: Target | undefined): Lead {
  switch (cause.type) {
    case 'webhook-unavailable':
      return {
        suggestion: `Keep webhook "${cause.webhook}" reachable: it needs replicas on nodes that do not fail together, and must not intercept its own Pods. Or set failurePolicy: Ignore.`,
      }
    case 'quota-exceeded':
      return { suggestion: podCauseFix({ type: 'resource-quota' }) }
    case 'unschedulable-pod':
      return {
        suggestion:
          cause.obstacle === 'capacity'
            ? `Make room for the Pending Pods of ${subject}: add nodes, let a node pool grow earlier or further (autoscale), or lower the requests.`
            : `Keep a node available that the Pods of ${subject} may run on, or relax their scheduling constraints.`,
      }
    case 'single-replica':
      return { remedies: ['replicas', 'budget', 'spreading'] }
  }
  if (cause.type === 'early-shutdown' && cause.endpointDelay) {
    const seconds = Math.ceil(cause.endpointDelay / 1000) + SLEEP_MARGIN_SECONDS
    return { adjustments: [{ type: 'pre-stop-sleep', seconds }], remedies: ['pre-stop-sleep'] }
  }
  const addressing = target ? remediesFor(target).filter(({ addresses }) => addresses(cause)) : []
  if (addressing.length > 0) return { remedies: unique(addressing.map(({ remedy }) => remedy)) }
  // The finding of a scenario is about one workload. That of a Check is not, so its advice names the workload.
  const { message, fix } = describeDisruptionCause(cause)
  return { suggestion: `In ${subject}, ${message}. ${fix}` }
}

/** The lead of a cause that a change of the workload's resources or probes may remove. */
function adjustingLead({ cause, subject }: IncidentCause, spread: Spread): Lead | undefined {
  const capacity = moreCapacityFor(subject, spread)
  switch (cause.type) {
    case 'out-of-memory':
      return {
        adjustments: [{ type: 'memory-limit', container: cause.container }],
        suggestion: `Let container "${cause.container}" of ${subject} use less memory, for example with fewer requests at a time (concurrency) or a shorter queue.`,
      }
    case 'probe-calls-dependency':
      return {
        adjustments: [{ type: 'shallow-liveness-probe' }],
        suggestion: `The liveness probe of ${subject} depends on ${cause.dependency}. Probe a path that calls nothing.`,
      }
    case 'probe-waits-for-workers':
      return {
        adjustments: capacity,
        suggestion: `The ${cause.probe} probe of ${subject} waits for the same workers as its requests. Serve it separately (bypassesQueue), or add workers.`,
      }
    case 'autoscaler-at-maximum':
      return { adjustments: [{ type: 'max-replicas', pods: podsFor(subject, spread) }] }
    case 'cpu-limit':
    case 'cpu-request':
      return { adjustments: [{ type: cause.type }] }
    case 'scaled-up-late':
      return { adjustments: capacity, suggestion: `Scale ${subject} up earlier, or let its Pods start faster.` }
    case 'warming-up':
      return {
        adjustments: [...capacity, { type: 'cpu-limit' }],
        suggestion: `Replace fewer Pods of ${subject} at a time (maxSurge, maxUnavailable and minReadySeconds), so that each has time for its warm-up.`,
      }
    case 'overloaded-dependency': {
      const lacksCpu = cause.lacks === 'cpu'
      const action = lacksCpu ? `Send ${subject}` : `Give ${subject} more workers, or send it`
      return {
        adjustments: lacksCpu ? [{ type: 'cpu-limit' }, ...capacity] : capacity,
        suggestion: `${action} fewer requests: ${cause.caller} waits for it.`,
      }
    }
    case 'retry-storm':
      return {
        adjustments: capacity,
        suggestion: `Retry less, or let ${subject} reject the requests that it cannot answer within the timeout (queue).`,
      }
    default:
      return undefined
  }
}

/** The advice for a cause that lies in the clients, the nodes or a decision that kubefold cannot make. */
function suggestionFor({ cause, subject }: IncidentCause): string | undefined {
  switch (cause.type) {
    case 'local-traffic-policy':
      return `Set spec.${cause.policy} of ${subject} to Cluster, or keep a ready Pod on every node that receives its connections. A DaemonSet does that in a rollout with maxSurge: 1 and maxUnavailable: 0.`
    case 'pods-refused':
      return cause.fault ? podCauseFix({ type: cause.fault }) : `Make the Pods of ${subject} pass admission.`
    case 'preempted':
      return `Give ${subject} a priority at least as high as that of the Pods that preempted it, or add nodes.`
    case 'image-not-pulled':
      return cause.downRegistry
        ? `Pull the images of ${subject} from a registry that stays available when ${cause.downRegistry} is down, such as a mirror. With imagePullPolicy: IfNotPresent, only nodes that already have them can do without it.`
        : `Check the image names of ${subject}, and keep its images on the nodes or in a registry mirror.`
    case 'autoscaler-inactive':
      return `Provide the metrics of ${cause.autoscaler}. A utilization target needs a resource request in every container.`
    case 'autoscaler-idle':
      return `Let ${cause.autoscaler} scale on a metric that rises with this load, such as requests per second, or lower its target.`
    case 'too-many-connections':
      return `Keep the connections of all client Pods, surge Pods included, within the maxConnections of ${subject}: use smaller pools (keepAlive.connections), fewer Pods or a connection pooler, or raise the limit.`
    case 'optional-call-hangs':
      return `Give the optional calls to ${subject} a timeout well below the time that users wait.`
    case 'sticky-connections':
      return `Give the connections to ${subject} a maximum age (keepAlive.maxAge), so that they spread over its Pods.`
    default:
      return undefined
  }
}

function leadOf(incidentCause: IncidentCause, spread: Spread, target: Target | undefined): Lead {
  const { cause, subject } = incidentCause
  if (cause.type === 'scaled-down') return scaleDownLead(subject, cause.to, target)
  const suggestion = suggestionFor(incidentCause)
  if (suggestion) return { suggestion }
  return adjustingLead(incidentCause, spread) ?? disruptionLead(cause as DisruptionCause, subject, target)
}

/** The reasons for which a request fails if one container of its Pod stops too early. */
const SHUTDOWN_REASONS: readonly TrafficReason[] = ['aborted', 'refused', 'proxy-down']

/** The diagnosis names no cause if a sidecar exits first, or if requests outlast the grace period. A trial can still find the remedy. */
function shutdownLeads({ stages }: Spread): readonly Lead[] {
  const failing = stages.flatMap((stage) =>
    stage.type === 'requests' && SHUTDOWN_REASONS.includes(stage.cause.reason) ? stage.cause.subject : [],
  )
  const terminated = stages.flatMap((stage) => (stage.type === 'pod-terminated' ? stage.workload : []))
  const workloads = unique(terminated.filter((workload) => failing.includes(workload)))
  return workloads.length > 0 ? [{ workloads, remedies: ['pre-stop-sleep', 'grace-period'] }] : []
}

export function spreadLeads(spread: Spread, targets: readonly Target[]): readonly Lead[] {
  if (spread.causes.length === 0) return shutdownLeads(spread)
  return spread.causes.map((cause) => {
    const target = targets.find((one) => titleOfTarget(one) === cause.subject)
    return { workloads: [cause.subject], ...leadOf(cause, spread, target) }
  })
}
