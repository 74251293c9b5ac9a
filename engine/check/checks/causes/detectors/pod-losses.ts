/**
 * Reads from a run which Pods the workloads have lost, and how. Suppose that a drain evicts `web-1`, and the node of `web-2` crashes before
 * the replacement is ready. Those are two losses, of the types `eviction` and `node`. Together they are one `Outage`, because `web` did not
 * have all its Pods between them. `losses.ts` finds the setting that allowed it.
 */

import { isDeleting, type KubeObject, keyOf } from '../../../../api/object.ts'
import type { Deployment, Pod } from '../../../../api/types.generated.ts'
import type { World } from '../../../../cluster/world.ts'
import { reportsReady, shortTitle } from '../../../../conditions/functions/objects.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import type { FaultKind } from '../../../../search/faults/kinds.ts'
import { getOwn } from '../../../../std/own.ts'
import type { Past, PastWrite } from '../words/model.ts'
import { isOnLostNode, podsHitBy, podsOfWorkloads, servingPods } from '../words/pods.ts'

/**
 * How a Pod was lost. `memory` is an OOM kill, and `probe` a restart after a failed probe. `pressure` is an eviction by the kubelet, and
 * `taint` one because of a `NoExecute` taint.
 */
type LossType =
  | 'rollout'
  | 'eviction'
  | 'preemption'
  | 'scale-down'
  | 'deletion'
  | 'node'
  | 'crash'
  | 'hang'
  | 'memory'
  | 'probe'
  | 'pressure'
  | 'taint'

export interface Loss {
  readonly type: LossType
  readonly pod: Pod
  readonly before: World
  readonly container?: string
}

const FAULT_LOSSES: Readonly<Partial<Record<FaultKind, LossType>>> = {
  NodeCrash: 'node',
  NodeIsolation: 'node',
  KubeletCrash: 'node',
  InstanceDeletion: 'node',
  NetworkPartition: 'node',
  ContainerCrash: 'crash',
  ContainerHang: 'hang',
}

const TERMINATION_LOSSES: Readonly<Record<string, LossType>> = {
  Rollout: 'rollout',
  EvictionByEvictionAPI: 'eviction',
  PreemptionByScheduler: 'preemption',
  ScaleDown: 'scale-down',
  DeletionByTaintManager: 'taint',
}

/** The loss that a write to a Pod shows, if any. A Pod on a node that is not ready was lost with that node, and is not counted again. */
function writtenLoss({ detail, object, before }: PastWrite): readonly Loss[] {
  const about = { pod: object as Pod, before }
  if (object.kind !== 'Pod' || isOnLostNode(before, about.pod)) return []
  if (detail.type === 'pod-terminated')
    return [{ ...about, type: getOwn(TERMINATION_LOSSES, detail.reason ?? '') ?? 'deletion' }]
  if (detail.type === 'pod-failed' && detail.reason === 'Evicted') return [{ ...about, type: 'pressure' }]
  if (detail.type !== 'container-stopped' || !detail.killedFor) return []
  return [{ ...about, type: detail.killedFor === 'memory' ? 'memory' : 'probe', container: detail.container }]
}

/** Returns the losses in the order in which they happened: those by injected faults, and those that the writes to the Pods show. */
export function lossesIn({ actions, writes, workloads }: Past): readonly Loss[] {
  const ofFaults = actions.flatMap((action) => {
    const type = 'fault' in action.step && FAULT_LOSSES[action.step.fault]
    return type ? podsHitBy(action, workloads).map((pod) => ({ type, pod, before: action.before })) : []
  })
  // If a probe restarts a container that hangs, that is a repair, and no further loss.
  const isRepair = ({ type, pod }: Loss): boolean =>
    type === 'probe' && ofFaults.some((one) => one.type === 'hang' && keyOf(one.pod) === keyOf(pod))
  const written = writes.flatMap(writtenLoss).filter((loss) => !isRepair(loss))
  return [...ofFaults, ...written].sort((one, other) => one.before.factCount - other.before.factCount)
}

export interface Outage {
  readonly past: Past
  readonly workload: KubeObject
  readonly last: Loss
  /** The losses since the workload last had all its Pods, including `last`. */
  readonly losses: readonly Loss[]
  readonly replicas: number
  /** How many ready Pods the condition requires. It is 0 if the condition gives no number. */
  readonly needed: number
}

/** Returns the outage to which the last loss belongs. Undefined if no Pod was lost. */
export function lastOutage(past: Past, needed: number, all = lossesIn(past)): Outage | undefined {
  const last = all.at(-1)
  if (!last) return undefined
  const workload = topWorkloadOf(last.before, last.pod)
  const replicas = (workload as Deployment).spec.replicas ?? 1
  const own = all.filter(({ before, pod }) => shortTitle(topWorkloadOf(before, pod)) === shortTitle(workload))
  const lastWhole = own.findLast(({ before }) => servingPods(before, [workload]).length >= replicas) ?? own[0]!
  // An earlier loss counts too if its Pod is still not ready. The status of a Pod shows a fault only after some time, so the workload may
  // have looked complete when the next fault came.
  const isAway = ({ pod }: Loss): boolean =>
    !isDeleting(pod) &&
    podsOfWorkloads(past.world, [workload]).some((one) => keyOf(one) === keyOf(pod) && !reportsReady(one))
  const losses = own.filter((loss) => loss.before.now >= lastWhole.before.now || isAway(loss))
  return { past, workload, last, losses, replicas, needed }
}
