/** Finds why requests failed or were slow, from what the traffic of a run has measured. */

import { titleCode } from '../../../../diagnosis/outages/text/texts.ts'
import type { IncidentCause } from '../../../../diagnosis/outages/traffic/causes.ts'
import type { RequestStage } from '../../../../diagnosis/outages/traffic/stages.ts'
import { counted } from '../../../../std/plural.ts'
import type { Millis } from '../../../../std/time.ts'
import type { Spread } from '../../../findings/checks/failure-spread.ts'
import type { RunCause } from '../../../model/run-cause.ts'
import { causeFrom, fieldOf, likely } from '../words/causes.ts'
import type { Past } from '../words/model.ts'
import { servingPods } from '../words/pods.ts'
import { objectsTitled } from '../words/requests.ts'
import { paragraph } from '../words/sentences.ts'
import { excessLossCause } from './losses.ts'
import { outageCause } from './outages.ts'
import { abortedRequestsCause, unrestartedHangCause } from './programs.ts'
import { brokenAutoscalerCause, idleAutoscalerCause, unmatchedBudgetCause } from './safeguards.ts'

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

/** The run may show more about a cause than the diagnosis of its traffic does. */
function incidentCause(past: Past, found: IncidentCause): RunCause | undefined {
  const { world } = past
  const { type } = found.cause
  const [workload] = objectsTitled(world, [found.subject])
  return (
    (type === 'missing-budget' && workload && unmatchedBudgetCause(world, workload)) ||
    (type === 'undetected-hang' && unrestartedHangCause(past, false)) ||
    (type === 'autoscaler-idle' && (brokenAutoscalerCause(past) ?? idleAutoscalerCause(world, found))) ||
    outageCause(world, found)
  )
}

export function trafficCause(past: Past, spread: Spread | undefined): RunCause | undefined {
  const stage = worstStageOf(spread, past.world.now - past.start.now)
  return (
    spread?.causes.map((found) => incidentCause(past, found)).find(Boolean) ??
    (stage?.cause.reason === 'aborted' ? likely(abortedRequestsCause(past)) : undefined) ??
    capacityCause(past, stage)
  )
}
