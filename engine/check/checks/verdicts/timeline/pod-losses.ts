/** Finds why Pods went away, and why new ones were not created or scheduled. */

import { controllerOf, isDeleting, keyFor } from '../../../../api/object.ts'
import type { Event, Pod } from '../../../../api/types.generated.ts'
import { podsByWorkload } from '../../../../cluster/pod-workloads.ts'
import { storeOf, type World } from '../../../../cluster/world.ts'
import { disruptionReasonOf, isOfOldRevision, preemptorOf } from '../../../../diagnosis/history/disruption.ts'
import type { PodTermination, WorkloadChange, WorkloadEvent } from '../../../../diagnosis/outages/traffic/stages.ts'
import { parsePodRefusal, parseSchedulerMessage, parseWebhookFailure } from '../../../../diagnosis/reports/symptoms.ts'
import { getObject } from '../../../../etcd/store.ts'
import { conditionOf } from '../../../../kinds/core/pod/pod-state.ts'
import { workloadOfPod } from '../../run/pod-workload.ts'

export const isWorkloadController = (actor: string): boolean =>
  /^(replicaset|statefulset|daemon-set|replication)-controller$/.test(actor)

export function terminationChange(world: World, pod: Pod, actor: string): PodTermination {
  const hasPreStop = pod.spec.containers.some(({ lifecycle }) => lifecycle?.preStop)
  const reason = disruptionReasonOf(pod)
  if (reason) return { type: 'pod-terminated', actor, hasPreStop, reason }
  const isRollout = isWorkloadController(actor) && isOfOldRevision(storeOf(world), pod)
  return { type: 'pod-terminated', actor, hasPreStop, reason: isRollout ? 'Rollout' : undefined }
}

export function unschedulableChange(pod: Pod): WorkloadChange {
  const { aboutNodes } = parseSchedulerMessage(conditionOf(pod, 'PodScheduled')?.message ?? '')
  return { type: 'unschedulable', aboutNodes }
}

/** One event for each Pod on a node that is no longer Ready. */
export const nodeLossEvents = (world: World, node: string): readonly WorkloadEvent[] =>
  [...podsByWorkload(world)].flatMap(([workload, pods]) => {
    const placed = pods.filter((pod) => pod.spec.nodeName && !isDeleting(pod))
    const change = { type: 'node-lost', nodes: [node], total: placed.length } as const
    return placed
      .filter(({ spec }) => spec.nodeName === node)
      .map(({ metadata }) => ({ at: world.now, workload, pod: metadata.name, change }))
  })

/** For a FailedCreate Event. */
export function creationRejectedEvent(world: World, { involvedObject, message = '' }: Event): WorkloadEvent {
  const { kind, namespace, name = '' } = involvedObject
  const replicaSet = kind === 'ReplicaSet' && getObject(storeOf(world), 'replicasets.apps', keyFor(namespace, name))
  const owner = (replicaSet && controllerOf(replicaSet)) || { kind, name }
  return {
    at: world.now,
    workload: `${owner.kind} ${keyFor(namespace, owner.name)}`,
    change: {
      type: 'creation-rejected',
      refusal: parsePodRefusal(message).reason,
      webhook: parseWebhookFailure(message)?.webhook,
    },
  }
}

export function preemptingWorkload(world: World, event: Event): string | undefined {
  const preemptor = preemptorOf(storeOf(world), event)
  return preemptor && workloadOfPod(world, preemptor)
}
