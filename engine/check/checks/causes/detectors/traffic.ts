/** Finds why requests failed or were slow, from what the traffic of a run has measured. */

import { titleCode } from '../../../../diagnosis/causes/outages/wording.ts'
import type { IncidentCause } from '../../../../diagnosis/outages/outage.ts'
import type { RequestStage } from '../../../../diagnosis/outages/traffic/stages.ts'
import { counted } from '../../../../std/plural.ts'
import type { Millis } from '../../../../std/time.ts'
import type { Spread } from '../../../findings/checks/failure-spread.ts'
import type { RunCause } from '../../../model/runs/run-cause.ts'
import { workloadOfObject } from '../../run/pod-workload.ts'
import { blockedProxyCause } from '../breaches/blocked-proxy.ts'
import { denialCause } from '../breaches/connections.ts'
import { causeFrom, containerField, fieldOf, likely, setTo } from '../words/causes.ts'
import { causeOfChain, lastingChains } from '../words/diagnosed.ts'
import type { Past } from '../words/model.ts'
import { podsOfWorkloads, servingPods } from '../words/pods.ts'
import { objectsTitled } from '../words/requests.ts'
import { paragraph } from '../words/sentences.ts'
import { excessLossCause } from './losses.ts'
import { outageCause } from './outages.ts'
import { untestedReleaseCause } from './probes.ts'
import { abortedRequestsCause } from './programs.ts'
import { brokenAutoscalerCause, idleAutoscalerCause, unmatchedBudgetCause } from './safeguards.ts'
import { unusedConfigCause } from './unused-config.ts'

export const worstStageOf = (spread: Spread | undefined, until: Millis): RequestStage | undefined =>
  spread?.stages
    .filter((stage): stage is RequestStage => stage.type === 'requests' && stage.at <= until)
    .sort((one, other) => other.failed - one.failed || other.latency - one.latency)[0]

function capacityCause(past: Past, stage: RequestStage | undefined): RunCause | undefined {
  if (!stage?.load || stage.load.rate <= stage.load.capacity || stage.load.capacity <= 0) return undefined
  const { rate, capacity, pods } = stage.load
  const enough = Math.floor((rate / capacity) * pods) + 1
  const title = titleCode(stage.cause.subject)
  const [workload] = objectsTitled(past.start, [stage.cause.subject])
  const away = servingPods(past.start, workload ? [workload] : []).length - pods
  const cause = causeFrom('too-little-capacity', workload && fieldOf(workload, 'spec', 'replicas'), [
    `${title} has too little capacity${away > 0 ? ` with ${counted(away, 'Pod')} unavailable` : ''}: this load needs about ${enough} Pods, and it is served by ${pods}.`,
    away > 0
      ? `Run at least ${enough + away} replicas, so that the remaining Pods can carry the load.`
      : `Run at least ${enough} replicas, or let a HorizontalPodAutoscaler add them.`,
    `${away > 0 ? `失去${away}个Pod后，` : ''}${title}的容量不足：当前负载大约需要${enough}个Pod，实际只有${pods}个。`,
    away > 0
      ? `至少运行${enough + away}个副本，让剩下的Pod也能承受负载。`
      : `至少运行${enough}个副本，或让HorizontalPodAutoscaler自动扩容。`,
  ])
  const deeper = away > 0 ? excessLossCause(past, enough) : brokenAutoscalerCause(past)
  return deeper
    ? { ...deeper, sentence: paragraph(cause.sentence, deeper.sentence) }
    : { ...cause, enoughReplicas: enough + Math.max(0, away) }
}

/** More Pods of a server whose workers wait for another would only send that one more calls. */
function slowDependencyCause({ world }: Past, stage: RequestStage | undefined): RunCause | undefined {
  const awaited = stage?.load?.awaited
  if (!awaited || awaited.subject === stage.cause.subject) return undefined
  const [workload] = objectsTitled(world, [awaited.subject])
  const caller = titleCode(stage.cause.subject)
  const server = titleCode(awaited.subject)
  return causeFrom('slow-dependency', workload && fieldOf(workload), [
    `The workers of ${caller} wait for ${server}, which is slow, so none is left for other requests.`,
    `Give the calls to ${server} a short timeout, or workers of their own.`,
    `${caller}的工作线程都在等待响应缓慢的${server}，无法处理其他请求。`,
    `为对${server}的调用设置较短的超时时间，或使用单独的工作线程。`,
  ])
}

/** Nothing in the cluster delays the requests, but one server needs that long for each. */
export function slowServerCause({ start, world }: Past, spread: Spread | undefined): RunCause | undefined {
  const { reason, subject = '' } = worstStageOf(spread, world.now - start.now)?.cause ?? {}
  if (reason !== 'slow-server') return undefined
  const [workload] = objectsTitled(world, [subject])
  const server = titleCode(subject)
  return causeFrom('slow-server', workload && fieldOf(workload), [
    `${server} takes too long for each request, so more replicas would not help.`,
    `Make ${server} faster, or let its callers do without it after a short timeout.`,
    `${server}处理每个请求的时间太长，增加副本也无济于事。`,
    `加快${server}的处理速度，或让调用方在较短的超时后不再依赖它。`,
  ])
}

/** The run may show more about a cause than the diagnosis of its traffic does. */
function incidentCause(past: Past, found: IncidentCause): RunCause | undefined {
  const { world } = past
  const { type } = found.cause
  const [workload] = objectsTitled(world, [found.subject])
  return (
    (type === 'missing-budget' && workload && unmatchedBudgetCause(world, workload)) ||
    (type === 'autoscaler-idle' && (brokenAutoscalerCause(past) ?? idleAutoscalerCause(world, found))) ||
    outageCause(world, found)
  )
}

export function diagnosedTrafficCause({ world }: Past): RunCause | undefined {
  const blocked = blockedProxyCause(world, world.traffic?.sources.map(({ source }) => source) ?? [])
  if (blocked) return blocked
  const chains = lastingChains(world, { type: 'traffic' })
  return denialCause(world, chains) ?? (chains[0] && causeOfChain(world, chains[0]))
}

/** No lost Pod explains these. */
const ROUTING_REASONS: readonly unknown[] = ['denied', 'no-route', 'unknown-host']

export function trafficCause(past: Past, spread: Spread | undefined): RunCause | undefined {
  const stage = worstStageOf(spread, past.world.now - past.start.now)
  // The causes of a spread are those of the whole run, whose worst part may come after the violation.
  if (!stage && worstStageOf(spread, Number.POSITIVE_INFINITY)) return undefined
  const { reason, subject = '' } = stage?.cause ?? {}
  return (
    spread?.causes.map((found) => incidentCause(past, found)).find(Boolean) ??
    (reason === 'aborted' ? likely(abortedRequestsCause(past)) : undefined) ??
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

const LONG_TIMEOUT_SECONDS = 10

/** Only the traffic shows why a probe failed in a container that had started well. */
export function slowProbeCause({ start, world, workloads }: Past, spread: Spread | undefined): RunCause | undefined {
  const stage = spread?.stages.find(({ type, at }) => type === 'probe-failed' && at <= world.now - start.now)
  if (stage?.type !== 'probe-failed' || !stage.cause) return undefined
  const pod = podsOfWorkloads(world, workloads).find((one) => workloadOfObject(world, one) === stage.workload)
  const container = pod?.spec.containers.find(({ name }) => name === (stage.container ?? name))
  if (!pod || !container) return undefined
  const dependent = spread?.causes.find(({ cause }) => cause.type === 'probe-calls-dependency')
  if (dependent || stage.cause.via?.length || stage.cause.reason !== 'slow-server') return outageCause(world, dependent)
  const probe = `${stage.probe}Probe` as const
  const blamed = containerField(world, pod, container, probe, 'timeoutSeconds')
  const timeout = { container: container.name, probe, seconds: container[probe]?.timeoutSeconds ?? 1 }
  const cause = causeOfChain(world, [{ cause: { type: 'probe-times-out', ...timeout }, ...blamed, evidence: [] }])
  return { ...cause, edits: [...(cause.edits ?? []), [setTo(blamed, LONG_TIMEOUT_SECONDS)]] }
}
