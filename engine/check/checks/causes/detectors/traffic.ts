/**
 * Finds why requests failed or were slow, from what the traffic of a run has measured. For example, if two Pods can serve 100 requests
 * per second together and get 120, the cause is `too-little-capacity`, and three Pods are needed.
 *
 * The measurements come as a `Spread`, which tells how the failure spread through the application. Each of its stages is one event, such
 * as requests that fail for one reason, or a probe that fails. Their times count from the start of the run.
 */

import type { IncidentCause } from '../../../../diagnosis/outages/outage.ts'
import type { RequestStage, WorkloadStage } from '../../../../diagnosis/outages/traffic/stages.ts'
import type { Millis } from '../../../../std/time.ts'
import type { Spread } from '../../../findings/checks/failure-spread.ts'
import { workloadOfObject } from '../../run/pod-workload.ts'
import { blockedProxyCause } from '../breaches/blocked-proxy.ts'
import { denialCause } from '../breaches/connections.ts'
import { containerField, fieldOf, type ObjectField } from '../words/causes.ts'
import { type DetectedCause, detected, likely, precededBy, reasonsOfBoth } from '../words/detected-cause.ts'
import { causeOfChain, lastingChains } from '../words/diagnosed.ts'
import type { Past } from '../words/model.ts'
import { podsOfWorkloads, servingPods } from '../words/pods.ts'
import { objectsTitled } from '../words/requests.ts'
import { excessLossCause } from './losses.ts'
import { knownCause, outageCause } from './outages.ts'
import { untestedReleaseCause } from './probes.ts'
import { abortedRequestsCause } from './programs.ts'
import { brokenAutoscalerCause, idleAutoscalerCause, unmatchedBudgetCause } from './safeguards.ts'
import { unusedConfigCause } from './unused-config.ts'

/** Of the stages of requests that have begun by `until`, returns the one with the most failures, or else with the highest latency. */
export const worstStageOf = (spread: Spread | undefined, until: Millis): RequestStage | undefined =>
  spread?.stages
    .filter((stage): stage is RequestStage => stage.type === 'requests' && stage.at <= until)
    .sort((one, other) => other.failed - one.failed || other.latency - one.latency)[0]

/**
 * Explains a server that gets more requests than its Pods can serve. If it has lost Pods, or its autoscaler does not work, that becomes
 * the main cause. Otherwise it proposes enough replicas.
 */
function capacityCause(past: Past, stage: RequestStage | undefined): DetectedCause | undefined {
  if (!stage?.load || stage.load.rate <= stage.load.capacity || stage.load.capacity <= 0) return undefined
  const { rate, capacity, pods } = stage.load
  const enough = Math.floor((rate / capacity) * pods) + 1
  const [workload] = objectsTitled(past.start, [stage.cause.subject])
  const away = servingPods(past.start, workload ? [workload] : []).length - pods
  const cause = detected(
    {
      type: 'too-little-capacity',
      server: stage.cause.subject,
      servingPods: pods,
      neededPods: enough,
      unavailablePods: away,
    },
    workload && fieldOf(workload, 'spec', 'replicas'),
  )
  const deeper = away > 0 ? excessLossCause(past, enough) : brokenAutoscalerCause(past)
  return deeper ? precededBy(deeper, cause) : { ...cause, enoughReplicas: enough + Math.max(0, away) }
}

/**
 * Blames the server for which the workers of an overloaded workload were waiting. More Pods of that workload would only send the server
 * more calls.
 */
function slowDependencyCause({ world }: Past, stage: RequestStage | undefined): DetectedCause | undefined {
  const awaited = stage?.load?.awaited
  if (!awaited || awaited.subject === stage.cause.subject) return undefined
  const [workload] = objectsTitled(world, [awaited.subject])
  return detected(
    { type: 'slow-dependency', caller: stage.cause.subject, server: awaited.subject },
    workload && fieldOf(workload),
  )
}

/** Nothing in the cluster delays the requests, but one server needs that long for each. */
export function slowServerCause({ start, world }: Past, spread: Spread | undefined): DetectedCause | undefined {
  const { reason, subject = '' } = worstStageOf(spread, world.now - start.now)?.cause ?? {}
  if (reason !== 'slow-server') return undefined
  const [workload] = objectsTitled(world, [subject])
  return detected({ type: 'slow-server', server: subject }, workload && fieldOf(workload))
}

/**
 * Turns one of the causes of a spread into the result. For a missing budget or an idle autoscaler, it first looks for the mistake behind
 * that, such as a wrong selector.
 */
function incidentCause(past: Past, found: IncidentCause): DetectedCause | undefined {
  const { world } = past
  const { type } = found.cause
  const [workload] = objectsTitled(world, [found.subject])
  return (
    (type === 'missing-budget' && workload && unmatchedBudgetCause(world, workload)) ||
    (type === 'autoscaler-idle' && (brokenAutoscalerCause(past) ?? idleAutoscalerCause(world, found))) ||
    outageCause(world, found)
  )
}

/** Asks the diagnosis why the traffic fails at this instant. A NetworkPolicy that blocks it is preferred to any other answer. */
export function diagnosedTrafficCause({ world }: Past): DetectedCause | undefined {
  const blocked = blockedProxyCause(world, world.traffic?.sources.map(({ source }) => source) ?? [])
  if (blocked) return blocked
  const chains = lastingChains(world, { type: 'traffic' })
  return denialCause(world, chains) ?? (chains[0] && causeOfChain(world, chains[0]))
}

/** Whether the spread has stages of requests, but only of outages that began after `time`. */
function beginsAfter(spread: Spread | undefined, time: Millis): boolean {
  const stages = spread?.stages.filter((stage) => stage.type === 'requests') ?? []
  return stages.length > 0 && stages.every(({ at, failingSince = at }) => failingSince > time)
}

/** A request that fails for one of these reasons has gone astray, which no lost Pod explains. */
const ROUTING_REASONS: readonly unknown[] = ['denied', 'no-route', 'unknown-host']

/**
 * Explains the requests that had failed or were slow by the time of the violation. It takes the first cause that the spread names.
 * Failing that, it goes by the reason of the worst stage, and finally looks for an overload.
 */
export function trafficCause(past: Past, spread: Spread | undefined): DetectedCause | undefined {
  const violatedAt = past.world.now - past.start.now
  // If requests went wrong only after the violation, the causes of the spread are about that later time, and do not apply.
  if (beginsAfter(spread, violatedAt)) return undefined
  const stage = worstStageOf(spread, violatedAt)
  const { reason, subject = '' } = stage?.cause ?? {}
  return (
    spread?.causes.map((found) => incidentCause(past, found)).find(Boolean) ??
    (reason === 'aborted' ? likely(abortedRequestsCause(past, past.start.now + stage!.at)) : undefined) ??
    (reason === 'status'
      ? likely(
          unusedConfigCause(past) ??
            untestedReleaseCause(past, servingPods(past.world, objectsTitled(past.world, [subject]))),
        )
      : undefined) ??
    (ROUTING_REASONS.includes(reason) ? diagnosedTrafficCause(past) : undefined) ??
    slowDependencyCause(past, stage) ??
    capacityCause(past, stage)
  )
}

type ProbeStage = Extract<WorkloadStage, { readonly type: 'probe-failed' }>

/**
 * Explains a probe that waited behind the requests of its own server, because all workers were busy. If those workers were themselves
 * waiting for another server, that is said first.
 */
function queuedProbeCause(
  past: Past,
  spread: Spread,
  stage: ProbeStage,
  blamed: ObjectField,
): DetectedCause | undefined {
  const { probe, container } = stage
  const queued = knownCause(past.world, { type: 'probe-waits-for-workers', probe, container }, blamed)
  const overload = spread.stages
    .filter((other) => other.type === 'requests')
    .find(({ cause }) => cause.reason === 'workers-busy' && cause.subject === stage.workload)
  const dependency = slowDependencyCause(past, overload)
  return queued && { ...queued, ...reasonsOfBoth(dependency, queued) }
}

/**
 * Explains a probe that failed in a container which had started well. Only the traffic shows why: the probe calls another server, its own
 * server is overloaded, or that server was too slow for the probe's `timeoutSeconds`. Under load, several probes fail within seconds, in an
 * order that depends on the seed. One that restarts the container does more harm than the readiness probe, and so gets the blame.
 */
export function slowProbeCause(past: Past, spread: Spread | undefined): DetectedCause | undefined {
  const { start, world, workloads } = past
  const failedProbes = (spread?.stages ?? [])
    .filter((one) => one.type === 'probe-failed')
    .filter(({ at }) => at <= world.now - start.now)
  const stage = failedProbes.find(({ probe }) => probe !== 'readiness') ?? failedProbes[0]
  if (!spread || !stage?.cause) return undefined
  const pod = podsOfWorkloads(world, workloads).find((one) => workloadOfObject(world, one) === stage.workload)
  const container = pod?.spec.containers.find(({ name }) => name === (stage.container ?? name))
  if (!pod || !container) return undefined
  const dependent = spread.causes.find(({ cause }) => cause.type === 'probe-calls-dependency')
  if (dependent || stage.cause.via?.length) return outageCause(world, dependent)
  const probe = `${stage.probe}Probe` as const
  switch (stage.cause.reason) {
    case 'workers-busy':
      return queuedProbeCause(past, spread, stage, containerField(world, pod, container, probe))
    case 'cpu-saturated':
      return trafficCause(past, spread)
    case 'slow-server': {
      const blamed = containerField(world, pod, container, probe, 'timeoutSeconds')
      const timeout = { container: container.name, probe, seconds: container[probe]?.timeoutSeconds ?? 1 }
      return causeOfChain(world, [{ cause: { type: 'probe-times-out', ...timeout }, ...blamed, evidence: [] }])
    }
    default:
      return undefined
  }
}
