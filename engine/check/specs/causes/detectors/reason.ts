/** Chooses the cause of a violation among those that its state, its history and its traffic point to. */

import { reportsReady } from '../../../../conditions/functions/objects.ts'
import type { IncidentCause } from '../../../../diagnosis/outages/traffic/causes.ts'
import type { RequestStage } from '../../../../diagnosis/outages/traffic/stages.ts'
import { counted } from '../../../../std/plural.ts'
import type { Millis } from '../../../../std/time.ts'
import type { Spread } from '../../../findings/checks/failure-spread.ts'
import { diagnosedReason, observedReason } from '../words/diagnosed.ts'
import type { Breach, Past, Reason } from '../words/model.ts'
import { fieldEdit } from '../words/patch.ts'
import { podsOfWorkloads, servingPods } from '../words/pods.ts'
import { objectsTitled, titleCode } from '../words/requests.ts'
import { paragraph } from '../words/sentences.ts'
import { dependencyReason } from './dependencies.ts'
import { lastEditReason } from './edits.ts'
import { earlyReadinessReason, excessLossReason, lossReason } from './losses.ts'
import {
  blockedDrainReason,
  changedConfigReason,
  exhaustedJobReason,
  overloadedNodeReason,
  registryReason,
  replacedJobReason,
  replicaCountReason,
  slowStartReason,
  startOrderReason,
  unevenPlacementReason,
  webhookDeadlockReason,
} from './obstacles.ts'
import { likely, outageReason, reasonFrom } from './outage-texts.ts'
import { lateSchedulingReason, localTrafficReason, strandedPodReason } from './placement.ts'
import { dependentProbeReason, hastyRolloutReason, neededServerReason, untestedReleaseReason } from './probes.ts'
import {
  abortedRequestsReason,
  failedCommandReason,
  hasOnlyInjectedExits,
  injectedRestartReason,
  leftoverReason,
  ownControllerReason,
  unrestartedHangReason,
} from './programs.ts'
import {
  autoscalersOf,
  brokenAutoscalerReason,
  idleAutoscalerReason,
  unmatchedBudgetReason,
  unreadyEndpointReason,
  withSurgeDeadlock,
} from './safeguards.ts'
import { surplusReason, unrestReason } from './surplus.ts'
import { waitReason } from './waits.ts'

export const worstStageOf = (spread: Spread | undefined, until: Millis): RequestStage | undefined =>
  spread?.stages
    .filter((stage): stage is RequestStage => stage.type === 'requests' && stage.at <= until)
    .sort((one, other) => other.failed - one.failed || other.latency - one.latency)[0]

function capacityReason(past: Past, stage: RequestStage | undefined): Reason | undefined {
  if (!stage?.load || stage.load.rate <= stage.load.capacity || stage.load.capacity <= 0) return undefined
  const { rate, capacity, pods } = stage.load
  const enough = Math.floor((rate / capacity) * pods) + 1
  const title = titleCode(stage.cause.subject)
  const away = servingPods(past.start, objectsTitled(past.start, [stage.cause.subject])).length - pods
  const reason = reasonFrom([
    `${title} has too little capacity${away > 0 ? ` with ${counted(away, 'Pod')} unavailable` : ''}: this load needs about ${enough} Pods, and it is served by ${pods}.`,
    away > 0
      ? `Run at least ${enough + away} replicas, so that the remaining Pods can carry the load.`
      : `Run at least ${enough} replicas, or let a HorizontalPodAutoscaler add them.`,
    `${away > 0 ? `失去${away}个Pod后，` : ''}${title}的容量不足：当前负载大约需要${enough}个Pod，实际只有${pods}个。`,
    away > 0
      ? `至少运行${enough + away}个副本，让剩下的Pod也能承受负载。`
      : `至少运行${enough}个副本，或让HorizontalPodAutoscaler自动扩容。`,
  ])
  const scalable = autoscalersOf(past).length > 0 ? [] : objectsTitled(past.start, [stage.cause.subject])
  const patch = scalable.map((one) => fieldEdit(one, ['spec', 'replicas'], enough + Math.max(0, away)))
  const deeper = away > 0 ? excessLossReason(past, enough) : brokenAutoscalerReason(past)
  return deeper ? { ...deeper, cause: paragraph(reason.cause, deeper.cause) } : { ...reason, patch }
}

/** The run may show more about a cause than the diagnosis of its traffic does. */
function incidentReason(past: Past, found: IncidentCause): Reason | undefined {
  const { world } = past
  const { type } = found.cause
  const [workload] = objectsTitled(world, [found.subject])
  return (
    (type === 'missing-budget' && workload && unmatchedBudgetReason(world, workload)) ||
    (type === 'undetected-hang' && unrestartedHangReason(past, false)) ||
    (type === 'autoscaler-idle' && (brokenAutoscalerReason(past) ?? idleAutoscalerReason(world, found))) ||
    outageReason(world, found)
  )
}

export function reasonOf(
  past: Past,
  breach: Breach,
  hasDeadline: boolean,
  spread: Spread | undefined,
): Reason | undefined {
  const { world, start, workloads } = past
  const { type } = breach
  if (type === 'rule') return breach.reason ?? likely(lastEditReason(past))
  const stage = type === 'requests' ? worstStageOf(spread, world.now - start.now) : undefined
  const isInjected = podsOfWorkloads(world, workloads).some(
    (pod) => !reportsReady(pod) && hasOnlyInjectedExits(past, pod),
  )
  const stuck = (): Reason | undefined =>
    blockedDrainReason(past) ??
    changedConfigReason(past) ??
    (isInjected ? undefined : withSurgeDeadlock(past, diagnosedReason(world, [...workloads, ...breach.objects])))
  const blocking = (): Reason | undefined =>
    likely(brokenAutoscalerReason(past) ?? observedReason(world, [...workloads, ...autoscalersOf(past)]))
  const candidates: readonly (() => Reason | false | undefined)[] = [
    // A field that is wrong from one instant to the next was written that way. One that stays wrong may be waiting for a rollout.
    () => type === 'state' && !hasDeadline && breach.reason,
    () => overloadedNodeReason(past) ?? registryReason(past) ?? exhaustedJobReason(past),
    () => replacedJobReason(past) ?? webhookDeadlockReason(past) ?? likely(leftoverReason(past)),
    () => type === 'requests' && spread?.causes.map((cause) => incidentReason(past, cause)).find(Boolean),
    () => stage?.cause.reason === 'aborted' && likely(abortedRequestsReason(past)),
    () => type === 'requests' && (capacityReason(past, stage) ?? earlyReadinessReason(past)),
    () => (hasDeadline || type === 'requests') && unrestartedHangReason(past, hasDeadline),
    () => type !== 'surplus' && likely(dependentProbeReason(past) ?? hastyRolloutReason(past)),
    () => likely(dependencyReason(past, breach, hasDeadline)),
    () => injectedRestartReason(past, breach),
    () => type === 'unrest' && likely(unrestReason(past)),
    () => type === 'surplus' && surplusReason(past, breach),
    () => type === 'state' && likely(startOrderReason(past, breach)),
    () => breach.objects.some(({ kind }) => kind === 'Node') && likely(observedReason(world, workloads)),
    () => likely(unevenPlacementReason(past, breach)),
    // What takes a Pod away breaks a condition at once. What keeps it away misses a deadline.
    () => (hasDeadline || type === 'state') && stuck(),
    () => hasDeadline && (strandedPodReason(past) ?? lateSchedulingReason(past) ?? likely(waitReason(past))),
    () => type === 'requests' && likely(unreadyEndpointReason(past, breach) ?? localTrafficReason(past, breach)),
    () => hasDeadline && !past.actions.some(({ step }) => 'fault' in step) && blocking(),
    () => type === 'state' && breach.reason,
    () => likely(ownControllerReason(past, breach)),
    () => type !== 'surplus' && lossReason(past, breach, hasDeadline),
    () => breach.reason ?? stuck() ?? blocking() ?? replicaCountReason(past, breach),
    () => type === 'requests' && likely(untestedReleaseReason(past, breach)),
    () => likely(neededServerReason(past) ?? failedCommandReason(past)),
    () => hasDeadline && likely(slowStartReason(past)),
    () => likely(lastEditReason(past)),
  ]
  for (const candidate of candidates) {
    const reason = candidate()
    if (reason) return reason
  }
  return undefined
}
