/**
 * Chooses the cause of a broken run. A detector is a function that recognises one cause, and returns undefined if that does not fit.
 *
 * Several may fit one run. If a Pod was preempted, for example, it is also true that its workload had no spare replica, but that explains
 * less. So this file puts the detectors into groups, asks the most specific group first, and takes the first answer.
 */

import { isDeleting, type KubeObject } from '../../../../api/object.ts'
import { storeOf, type World } from '../../../../cluster/world.ts'
import { reportsReady } from '../../../../conditions/functions/objects.ts'
import { storedObject } from '../../../../diagnosis/refusals/sender.ts'
import { jsonAtPath, jsonEquals } from '../../../../std/json-value.ts'
import type { Millis } from '../../../../std/time.ts'
import type { Spread } from '../../../findings/checks/failure-spread.ts'
import { type DetectedCause, detailOf, detected, followedBy, likely } from '../words/detected-cause.ts'
import { diagnosedCause, observationCause } from '../words/diagnosed.ts'
import type { Breach, Past } from '../words/model.ts'
import { podsOfWorkloads } from '../words/pods.ts'
import { autoscaledCause, endlessChangeCause, loweredReplicasCause } from './controllers.ts'
import { deletedObjectCause, deletedWorkloadCause, missingObjectCause } from './deletions.ts'
import { dependencyCause, faultElsewhereCause } from './dependencies.ts'
import { blockedDrainCause } from './drains.ts'
import { hadHang, lateRestartCause, unrestartedHangCause } from './hangs.ts'
import { recreatedHookCause, regeneratedValueCause } from './helm.ts'
import {
  blockedScheduleCause,
  exhaustedJobCause,
  replacedJobCause,
  startOrderCause,
  undueScheduleCause,
  withRetriesAfterDeadline,
} from './jobs.ts'
import { endedPodCause, lossCause, preemptionCause } from './losses.ts'
import { blockedScaleDownCause, isSurplusOfPoolNodes, taintedPoolCause } from './node-pools.ts'
import {
  changedConfigCause,
  newPodCause,
  overloadedNodeCause,
  registryCause,
  replicaCountCause,
  slowStartCause,
  unevenPlacementCause,
} from './obstacles.ts'
import { lateSchedulingCause, localTrafficCause, strandedPodCause, withStrandedPod } from './placement.ts'
import { changedPortCause, withPortHistory } from './ports.ts'
import {
  dependentProbeCause,
  earlyReadinessCause,
  hastyRolloutCause,
  neededServerCause,
  untestedReleaseCause,
} from './probes.ts'
import {
  earlySurplusCause,
  failedCommandCause,
  hasOnlyInjectedExits,
  idleScriptCause,
  injectedRestartCause,
  killedAtShutdownCause,
  leftoverCause,
  ownControllerCause,
  scriptDeletionCause,
  skippedCommandCause,
} from './programs.ts'
import { readOnlyMountCause } from './read-only-mounts.ts'
import {
  brokenAutoscalerCause,
  foreignEndpointCause,
  intendedAutoscalersOf,
  unreadyEndpointCause,
} from './safeguards.ts'
import { tooManyObjectsCause } from './too-many-objects.ts'
import { diagnosedTrafficCause, slowProbeCause, slowServerCause, trafficCause } from './traffic.ts'
import { unusedConfigCause } from './unused-config.ts'
import { waitCause } from './waits.ts'
import { skippedWebhookCause, webhookDeadlockCause } from './webhooks.ts'

export interface BrokenRun {
  readonly past: Past
  readonly breach: Breach
  /** The objects that the condition was about, at the start or at the violation. */
  readonly involved: readonly KubeObject[]
  /** The expectation allows some time (`within`), and that time has run out. */
  readonly hasDeadline: boolean
  /** The time that the expectation allows, if it has a deadline. */
  readonly within: Millis | undefined
  /** For a run with traffic, how the failure spread from one workload to the next. */
  readonly spread: Spread | undefined
}

type Group = (run: BrokenRun) => DetectedCause | undefined

/**
 * Adds a sentence if a step has changed the blamed field. The report points at the line in the manifest, which may still have the right
 * value.
 */
function withStepChange({ start, world, edits }: Past, cause: DetectedCause): DetectedCause {
  const isSelector = cause.object?.kind === 'Service' && cause.field?.includes('selector')
  if (!cause.object || (cause.type !== 'wrong-field' && !isSelector)) return cause
  const { object, field = [] } = cause
  const objectIn = (state: World) => storedObject(storeOf(state), object)
  const original = objectIn(start)
  const isEdited = edits.some((edit) => edit.object.metadata.uid === original?.metadata.uid)
  if (!isEdited || jsonEquals(jsonAtPath(original, ...field), jsonAtPath(objectIn(world), ...field))) return cause
  return followedBy(cause, detailOf({ type: 'changed-by-step' }))
}

/**
 * For a breach of the type `state`, finds what has written the wrong value: an autoscaler, a command, a Helm upgrade, the manifest
 * itself, or the kubelet when it killed a container.
 */
const writtenCause = (past: Past, breach: Breach): DetectedCause | undefined =>
  breach.type === 'state'
    ? (autoscaledCause(past, breach) ??
      loweredReplicasCause(past, breach) ??
      likely(regeneratedValueCause(past, breach)) ??
      breach.cause ??
      killedAtShutdownCause(past, breach))
    : undefined

/**
 * Explains a wrong field by what has written it, or a workload that is ready too early by the Job that it should wait for. It gives no
 * answer for a missed deadline, because a field that stays wrong may only be waiting for a rollout.
 */
const violatingState: Group = ({ past, breach, hasDeadline }) => {
  if (hasDeadline) return undefined
  const written = writtenCause(past, breach)
  const order = startOrderCause(past, breach)
  // If the Job is only a guess, a known writer of the field is the better answer.
  return (order?.isLikely ? (written ?? order) : order) ?? injectedRestartCause(past, breach) ?? written
}

/** Causes that each need a particular sequence of events. The later groups would see only the end of it, such as a missing Pod. */
const chainReactions: Group = ({ past, breach }) =>
  overloadedNodeCause(past) ??
  preemptionCause(past) ??
  registryCause(past) ??
  exhaustedJobCause(past) ??
  replacedJobCause(past) ??
  webhookDeadlockCause(past) ??
  skippedWebhookCause(past, breach) ??
  scriptDeletionCause(past, breach) ??
  recreatedHookCause(past, breach) ??
  endedPodCause(past, breach) ??
  likely(leftoverCause(past))

/** Causes that explain only one type of breach: failed requests, a cluster that keeps changing, too many objects, or the state of nodes. */
const ofSymptom: Group = ({ past, breach, spread }) => {
  if (breach.type === 'requests')
    return foreignEndpointCause(past) ?? withStrandedPod(past, trafficCause(past, spread) ?? earlyReadinessCause(past))
  if (breach.type === 'unrest') return likely(endlessChangeCause(past))
  const surplus = breach.type === 'surplus' ? tooManyObjectsCause(past, breach) : undefined
  if (surplus || !breach.objects.some(({ kind }) => kind === 'Node')) return surplus
  return (
    blockedDrainCause(past) ??
    likely(observationCause(past.world, past.workloads) ?? unevenPlacementCause(past, breach))
  )
}

/**
 * A probe misjudges a Pod, or the fault lies outside the Pods, as in a DNS outage. This comes before the causes that call for more Pods,
 * because those would fail in the same way.
 */
const misjudgedHealth: Group = ({ past, breach, hasDeadline, within, spread }) =>
  (hasDeadline || breach.type === 'requests' ? unrestartedHangCause(past, hasDeadline) : undefined) ??
  (within === undefined ? undefined : lateRestartCause(past, breach, within)) ??
  (breach.type === 'surplus'
    ? undefined
    : likely(dependentProbeCause(past) ?? slowProbeCause(past, spread) ?? hastyRolloutCause(past))) ??
  likely(dependencyCause(past, breach, hasDeadline))

/** An autoscaler does not work, or a setting holds a change back, such as `paused: true`. */
const heldBackCause = (past: Past): DetectedCause | undefined =>
  likely(
    brokenAutoscalerCause(past) ?? observationCause(past.world, [...past.workloads, ...intendedAutoscalersOf(past)]),
  )

/**
 * Asks the diagnosis what is wrong with the workloads, but ignores Pods that have exited only because of injected crashes. The diagnosis
 * would blame the program for those. The other Pods show whether it also fails by itself.
 */
function uninjectedCause(past: Past, breach: Breach): DetectedCause | undefined {
  const { world, workloads } = past
  const unready = podsOfWorkloads(world, workloads).filter((pod) => !reportsReady(pod))
  const injected = unready.filter((pod) => hasOnlyInjectedExits(past, pod))
  const others = injected.length > 0 ? unready.filter((pod) => !injected.includes(pod) && !isDeleting(pod)) : []
  const cause = diagnosedCause(world, others) ?? diagnosedCause(world, [...workloads, ...breach.objects], injected)
  // A probe is right to time out while its container hangs.
  return cause?.type === 'probe-times-out' && hadHang(past) ? undefined : cause
}

/** Causes that keep Pods from being replaced or from becoming ready, such as a blocked drain or a Pod that fits on no node. */
const obstacles: Group = ({ past, breach, hasDeadline }) => {
  const stuck =
    blockedDrainCause(past) ??
    changedConfigCause(past) ??
    loweredReplicasCause(past, breach) ??
    taintedPoolCause(past) ??
    likely(idleScriptCause(past, breach)) ??
    withRetriesAfterDeadline(past, uninjectedCause(past, breach))
  if (stuck || !hasDeadline) return stuck
  const hadFault = past.actions.some(({ step }) => 'fault' in step)
  return (
    strandedPodCause(past) ??
    lateSchedulingCause(past) ??
    blockedScheduleCause(past) ??
    likely(waitCause(past)) ??
    (hadFault ? undefined : heldBackCause(past))
  )
}

/**
 * Causes that have taken Pods away, such as an eviction, or that keep requests from reaching the Pods that are left. If there is none,
 * the answer is the cause that the breach itself gives.
 */
const losses: Group = ({ past, breach, involved, hasDeadline }) =>
  writtenCause(past, breach) ??
  (breach.type === 'requests'
    ? likely(unreadyEndpointCause(past, breach) ?? localTrafficCause(past, breach))
    : undefined) ??
  likely(ownControllerCause(past, breach) ?? earlySurplusCause(past, breach)) ??
  likely(deletedObjectCause(past, breach, involved)) ??
  (breach.type === 'surplus' ? undefined : (deletedWorkloadCause(past) ?? lossCause(past, breach, hasDeadline))) ??
  breach.cause

/** The weakest causes, such as a Pod that is still starting. They are asked last, because they are also true of many runs that pass. */
const circumstances: Group = ({ past, breach, hasDeadline, spread }) =>
  (breach.type === 'requests' ? slowServerCause(past, spread) : undefined) ??
  heldBackCause(past) ??
  replicaCountCause(past, breach) ??
  likely(
    (breach.type === 'requests'
      ? (changedPortCause(past, breach) ??
        readOnlyMountCause(past) ??
        unusedConfigCause(past) ??
        untestedReleaseCause(past, breach.objects) ??
        diagnosedTrafficCause(past))
      : undefined) ??
      neededServerCause(past) ??
      failedCommandCause(past) ??
      (hasDeadline || breach.type === 'requests' ? faultElsewhereCause(past) : undefined) ??
      (hasDeadline ? skippedCommandCause(past) : undefined) ??
      undueScheduleCause(past, breach) ??
      missingObjectCause(breach) ??
      unevenPlacementCause(past, breach) ??
      (hasDeadline ? slowStartCause(past) : newPodCause(breach)),
  )

const UNKNOWN: DetectedCause = detected({ type: 'no-cause-found' })

/**
 * Returns the first cause that a group finds, or `no-cause-found`. The more a group has to find in a run, the less its answer can be a
 * coincidence, and the earlier it is asked. A breach of the type `rule` has its cause already, and two kinds of breach about nodes have
 * short lists of their own.
 */
export function causeOfRun(run: BrokenRun): DetectedCause {
  const { past, breach, involved, hasDeadline } = run
  if (breach.type === 'rule') return breach.cause ?? UNKNOWN
  // The causes of lost Pods do not explain a lack of nodes.
  if (breach.lackingKind === 'Node' && !involved.some(({ kind }) => kind === 'Pod'))
    return deletedObjectCause(past, breach, involved) ?? overloadedNodeCause(past) ?? blockedDrainCause(past) ?? UNKNOWN
  // Nor does the placement of Pods explain why the autoscaler has kept a node.
  if (hasDeadline && isSurplusOfPoolNodes(past, breach))
    return blockedDrainCause(past) ?? likely(blockedScaleDownCause(past, breach)) ?? UNKNOWN
  // A condition on Pods that must always hold breaks as soon as one is lost, so the losses come first. A deadline is missed because the
  // replacement is held up, so there the obstacles come first, as they do for a wrong state.
  const ofPods = hasDeadline || breach.type === 'state' ? [obstacles, losses] : [losses, obstacles]
  for (const group of [violatingState, chainReactions, ofSymptom, misjudgedHealth, ...ofPods, circumstances]) {
    const cause = group(run)
    if (cause) return withStepChange(past, withPortHistory(past, breach, cause))
  }
  return UNKNOWN
}
