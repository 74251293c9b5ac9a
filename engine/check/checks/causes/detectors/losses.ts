/**
 * Finds why a workload had too few Pods, or why its requests failed, from the last thing that took one of its Pods.
 *
 * Suppose that a node crashes, and both Pods of `web` were on it. `pod-losses.ts` reports that as an outage whose last loss has the type
 * `node`. For that type, this file looks at the placement, and blames the missing topology spread constraints. If no such setting is to
 * blame, the cause is that the workload has no spare replica.
 */

import { controllerOf, isDeleting, type KubeObject, keyOf } from '../../../../api/object.ts'
import { AUTOSCALERS, findAutoscaler } from '../../../../api/scale-target.ts'
import type { Deployment } from '../../../../api/types.generated.ts'
import { allPods, storeOf } from '../../../../cluster/world.ts'
import { maxUnavailable } from '../../../../controllers/deployment/deployment.ts'
import { clusterNodes, eligibleNodes, zoneOf } from '../../../../diagnosis/lookup/cluster-state.ts'
import { topWorkloadOf, workloadReference } from '../../../../diagnosis/model/pod-owner.ts'
import { budgetsOf } from '../../../../diagnosis/outages/evictions.ts'
import { listObjects } from '../../../../etcd/store.ts'
import { gracePeriodOf, preStopSleepSeconds } from '../../../../kinds/core/pod/lifecycle.ts'
import { isPodActive } from '../../../../kinds/core/pod/pod-state.ts'
import { unique } from '../../../../std/lists.ts'
import { seconds } from '../../../../std/time.ts'
import { containerField, fieldOf, nameOf, podField, setTo } from '../words/causes.ts'
import { type DetectedCause, detected, likely } from '../words/detected-cause.ts'
import { diagnosedCause } from '../words/diagnosed.ts'
import type { Breach, Past } from '../words/model.ts'
import { servingPods } from '../words/pods.ts'
import { settingText } from '../words/sentences.ts'
import { autoscalerRangeCause } from './controllers.ts'
import { hangCause } from './hangs.ts'
import { knownCause, symptomCause, unspreadCause } from './outages.ts'
import { type Loss, lastOutage, lossesIn, type Outage } from './pod-losses.ts'
import { unmatchedBudgetCause } from './safeguards.ts'
import { tolerationsToStay, withSlowFailover } from './tolerations.ts'

/** Blames the number of replicas. If the required number of Pods is known, it proposes enough replicas to have survived these losses. */
function headroomCause({ workload, losses, replicas, needed, past }: Outage): DetectedCause | undefined {
  const lost = unique(losses.map(({ pod }) => pod.metadata.uid)).length
  if (!['Deployment', 'StatefulSet', 'ReplicaSet'].includes(workload.kind)) return undefined
  if (replicas === 1) return symptomCause(past, losses[0]!.before, workload, () => ({ type: 'down-with-pod' }))
  const enoughReplicas = needed > 0 ? Math.max(replicas + 1, needed + lost) : undefined
  const hasRollout = losses.some(({ type }) => type === 'rollout')
  const cause = detected(
    { type: 'no-spare-replica', workload: nameOf(workload), replicas, lost, hasRollout, enoughReplicas },
    fieldOf(workload, 'spec', 'replicas'),
  )
  return { ...cause, enoughReplicas }
}

/**
 * Explains the loss of Pods with one node, or with the nodes of one zone. It first asks why that would take the whole workload down.
 * Failing that, it blames the placement, if more Pods were lost than an even spread would have put there.
 */
function nodeLossCause({ past, workload, losses, replicas }: Outage): DetectedCause | undefined {
  const { before, pod: first } = losses[0]!
  const nodes = unique(losses.map(({ pod }) => pod.spec.nodeName ?? ''))
  const zones = unique(
    clusterNodes(before)
      .filter(({ metadata }) => nodes.includes(metadata.name))
      .map(zoneOf),
  )
  const isZone = nodes.length > 1 && zones.length === 1 && zones[0] !== undefined
  if (nodes.length > 1 && !isZone) return undefined
  const domain = { type: isZone ? 'zone' : 'node', name: isZone ? zones[0]! : nodes[0]!, nodes } as const
  const ofAll = symptomCause(past, before, workload, () => ({ type: 'down-with-domain', domain }))
  const lost = unique(losses.map(({ pod }) => keyOf(pod))).length
  const eligible = eligibleNodes(before, { spec: { ...first.spec, nodeName: '' } })
  const domains = isZone ? unique(eligible.map(zoneOf)) : eligible
  const isEven = lost <= Math.ceil(replicas / domains.length)
  return ofAll || isEven ? ofAll : unspreadCause(before, first, { replicas, domain, sharing: lost })
}

/**
 * Blames the PodDisruptionBudget, which is missing, selects no Pod, or protects fewer Pods than are needed. Undefined if only one Pod was
 * lost or there is no spare replica, because a budget cannot help then.
 */
function evictionCause({
  last: { before, pod },
  workload,
  replicas,
  needed,
  losses,
}: Outage): DetectedCause | undefined {
  if (replicas <= Math.max(1, needed) || losses.length === 1) return undefined
  const [budget] = budgetsOf(before, pod)
  if (!budget)
    return (
      unmatchedBudgetCause(before, workload) ??
      knownCause(before, { type: 'missing-budget' }, fieldOf(workload, 'spec', 'replicas'))
    )
  const limit = budget.spec.minAvailable === undefined ? 'maxUnavailable' : 'minAvailable'
  const setting = settingText(before, budget, ['spec', limit])
  if (!setting || (budget.status?.desiredHealthy ?? 0) >= needed) return undefined
  return detected(
    { type: 'lax-budget', budget: nameOf(budget), limit, setting, replicas, needed },
    fieldOf(budget, 'spec', limit),
  )
}

/** Blames the update strategy, which lets a rollout stop Pods before their replacements are ready. */
function rolloutCause({ past, workload, last, replicas }: Outage): DetectedCause | undefined {
  const ofAll = symptomCause(past, last.before, workload, () => ({ type: 'down-in-rollout' }))
  if (ofAll || workload.kind !== 'Deployment' || maxUnavailable(workload as never) === 0) return ofAll
  const cause = {
    type: 'all-may-be-unavailable',
    replicas,
    maxUnavailable: undefined,
    isExpected: false,
    keepsSome: true,
  } as const
  return knownCause(last.before, cause, fieldOf(workload, 'spec', 'strategy', 'rollingUpdate', 'maxUnavailable'))
}

/** Blames the last scale-down of the workload: `minReplicas` if its autoscaler made it, and otherwise whatever has set `replicas`. */
function scaleDownCause({ past: { writes, world }, workload, needed }: Outage): DetectedCause | undefined {
  const write = writes.findLast(
    ({ object, detail }) =>
      object.metadata.uid === workload.metadata.uid && detail.type === 'scaled' && detail.to < detail.from,
  )
  if (write?.detail.type !== 'scaled') return undefined
  const autoscaler = findAutoscaler(
    listObjects(storeOf(world), AUTOSCALERS, workload.metadata.namespace),
    workloadReference(workload),
  )
  if (!autoscaler || write.actor !== 'horizontal-pod-autoscaler')
    return knownCause(
      world,
      { ...write.detail, type: 'scaled-down', isAutoscaled: autoscaler !== undefined },
      fieldOf(workload, 'spec', 'replicas'),
    )
  return autoscalerRangeCause(autoscaler, 'minReplicas', needed)
}

/**
 * Blames the priority class, if the last Pod that was lost was preempted and its replacement is not ready. The fix gives the workload the
 * class of a pending Pod with a higher priority.
 */
export function preemptionCause(past: Past): DetectedCause | undefined {
  const { world } = past
  const outage = lastOutage(past, 0)
  if (outage?.last.type !== 'preemption' || servingPods(world, [outage.workload]).length >= outage.replicas)
    return undefined
  const { before, pod } = outage.last
  const blamed = podField(world, pod, 'priorityClassName')
  const cause = knownCause(world, { type: 'preempted' }, blamed)
  const preemptor = allPods(before).find(
    ({ spec }) => !spec.nodeName && (spec.priority ?? 0) > (pod.spec.priority ?? 0),
  )
  const name = preemptor?.spec.priorityClassName
  // A `system-` class is not proposed, because those are for the components of the cluster.
  return cause && { ...cause, edits: name && !name.startsWith('system-') ? [[setTo(blamed, name)]] : [] }
}

/** Finds the setting that the type of the last loss points to, such as the budget for an eviction, or the memory limit for an OOM kill. */
function specificCause(outage: Outage): DetectedCause | undefined {
  const { past, workload, last, losses } = outage
  const { world } = past
  const { containers } = last.pod.spec
  const stopped = containers.find(({ name }) => name === last.container) ?? containers[0]!
  const container = last.container ?? stopped.name
  switch (last.type) {
    case 'node':
      return nodeLossCause(outage)
    case 'eviction':
      return evictionCause(outage)
    case 'scale-down':
      return scaleDownCause(outage)
    case 'taint':
      return detected(
        { type: 'evicted-by-taint', workload: nameOf(workload), tolerationsToStay: tolerationsToStay(outage) },
        podField(world, last.pod, 'tolerations'),
      )

    case 'memory':
      return (
        diagnosedCause(world, [last.pod]) ??
        knownCause(
          world,
          { type: 'out-of-memory', container },
          containerField(world, last.pod, stopped, 'resources', 'limits', 'memory'),
        )
      )
    case 'probe':
      return diagnosedCause(world, [last.pod]) ?? symptomCause(past, world, workload, () => ({ type: 'restarted' }))
    case 'pressure':
      return diagnosedCause(world, [last.pod])
    case 'hang':
      return hangCause(past, last.pod, false)
    default:
      if (!losses.some(({ type }) => type === 'rollout')) return undefined
      return (outage.replicas < outage.needed ? scaleDownCause(outage) : undefined) ?? rolloutCause(outage)
  }
}

const UNNOTICED_FAILURE: DetectedCause = detected({ type: 'unnoticed-failure' })

/**
 * Explains why requests go to a lost Pod although others could serve them. After a crash of the container or of its node, Kubernetes has
 * not noticed the failure yet. For a Pod that is terminating, the cause lies in how it shuts down.
 */
function misroutedCause({ past, workload, last }: Outage): DetectedCause | undefined {
  if (servingPods(past.world, [workload]).every((pod) => keyOf(pod) === keyOf(last.pod))) return undefined
  if (last.type === 'rollout' && (workload as Deployment).spec.strategy?.type === 'Recreate') return undefined
  if (last.type === 'node' || last.type === 'crash') return UNNOTICED_FAILURE
  if (!isDeleting(last.pod)) return undefined
  const cause = symptomCause(past, last.before, workload, ({ port }) => ({
    type: 'stopped',
    port,
    mayNeedSidecar: true,
  }))
  return cause?.type === 'sidecar-exits-first' ? likely(cause) : cause
}

const neverRestarted = (pod: KubeObject): DetectedCause =>
  detected({ type: 'never-restarted', pod: nameOf(pod) }, fieldOf(pod, 'spec', 'restartPolicy'))

/**
 * Blames `restartPolicy: Never`, if a fault has ended a Pod that has no controller. This is asked early, so that a mere consequence, such
 * as a Service without endpoints, is not taken for the cause.
 */
export function endedPodCause(past: Past, { type }: Breach): DetectedCause | undefined {
  const last = ['requests', 'shortage'].includes(type) ? lossesIn(past).at(-1) : undefined
  if (!last || !['crash', 'hang'].includes(last.type)) return undefined
  const pod = allPods(past.world).find(({ metadata }) => metadata.uid === last.pod.metadata.uid)
  const hasEnded = pod?.spec.restartPolicy === 'Never' && !controllerOf(pod) && !isDeleting(pod) && !isPodActive(pod)
  return hasEnded ? neverRestarted(pod) : undefined
}

/** Blames a Pod that has no controller, because nothing replaces it. */
function unmanagedCause({ workload, last }: Outage): DetectedCause | undefined {
  if (workload.kind !== 'Pod' || controllerOf(workload)) return undefined
  if (last.type === 'crash' && last.pod.spec.restartPolicy === 'Never') return neverRestarted(workload)
  return detected({ type: 'unmanaged-pod', pod: nameOf(workload) }, fieldOf(workload))
}

/** The Pod is in its preStop sleep and others serve beside it, so its loss has cost no request yet. */
function isStillServing({ world }: Past, { pod, before }: Loss): boolean {
  if (!isDeleting(pod)) return false
  const sleep = Math.min(gracePeriodOf(pod), ...pod.spec.containers.map(preStopSleepSeconds))
  const others = servingPods(world, [topWorkloadOf(before, pod)]).filter((one) => keyOf(one) !== keyOf(pod))
  return world.now - before.now < seconds(sleep) && others.length > 0
}

/**
 * Finds the setting, other than the number of replicas, that has left a workload with fewer than `needed` Pods. It looks for one only if
 * the workload has replicas to spare, or if a rollout or a scale-down took the Pod.
 */
export function excessLossCause(past: Past, needed: number): DetectedCause | undefined {
  const outage = lastOutage(past, needed)
  return outage && (outage.replicas > needed || ['rollout', 'scale-down'].includes(outage.last.type))
    ? specificCause(outage)
    : undefined
}

/**
 * Explains a breach by the last loss of a Pod. It takes the first of these that fits:
 *
 * 1. Requests still go to the lost Pod.
 * 2. A setting has allowed this type of loss.
 * 3. The Pod has no controller.
 * 4. The workload has no spare replica.
 *
 * For a missed deadline, it adds how long Kubernetes waits for a failed node (`tolerations.ts`).
 */
export function lossCause(past: Past, breach: Breach, hasDeadline: boolean): DetectedCause | undefined {
  const losses = lossesIn(past).filter((loss) => breach.type !== 'requests' || !isStillServing(past, loss))
  // Unless the condition gives a number, requests need one Pod, and anything else needs none.
  const outage = lastOutage(past, breach.needed ?? Number(breach.type === 'requests'), losses)
  if (!outage) return undefined
  const { last, workload } = outage
  // If a rollout is late, the old Pods that it has stopped are not the cause, because it is meant to stop them.
  if (hasDeadline && outage.needed === 0 && last.type === 'rollout') return undefined
  const isOwnFault = ['hang', 'probe', 'memory', 'pressure', 'taint'].includes(last.type)
  // More replicas would not repair a condition that is not about their number.
  if (breach.type === 'state') return isOwnFault ? specificCause(outage) : undefined
  const cause =
    (breach.type === 'requests' ? misroutedCause(outage) : undefined) ??
    (workload.kind === 'Pod' && !isOwnFault ? undefined : specificCause(outage)) ??
    unmanagedCause(outage) ??
    headroomCause(outage)
  return hasDeadline ? withSlowFailover(outage, cause) : cause
}
