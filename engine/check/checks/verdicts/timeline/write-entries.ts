/** Records the API writes of a run for its timeline, each with the cause that the object itself does not show. */

import type { KubeObject } from '../../../../api/object.ts'
import type { Event, Pod } from '../../../../api/types.generated.ts'
import type { Fact } from '../../../../cluster/fact.ts'
import { storeOf, type World } from '../../../../cluster/world.ts'
import { allContainerStatuses } from '../../../../conditions/functions/objects.ts'
import { preemptorOf } from '../../../../diagnosis/history/disruption.ts'
import type { PodTermination, WorkloadEvent } from '../../../../diagnosis/outages/traffic/stages.ts'
import { changesSince, objectChangesSince } from '../../../../etcd/store.ts'
import type { Millis } from '../../../../std/time.ts'
import type { TimelineEntry } from '../../../model/results/check-result.ts'
import { actorOf } from './actor.ts'
import { type ChangeDetail, changeOf, type FailedProbe, podTerminationChange } from './changes.ts'
import { terminationChange } from './pod-losses.ts'
import { probeEvents } from './workload-events.ts'

export interface RecordedEntry extends TimelineEntry {
  /** Undefined for steps, faults and decisions. */
  readonly object?: KubeObject
  readonly detail?: ChangeDetail
  /** Set for a decision of the node autoscaler or of a node upgrade. */
  readonly isDecision?: true
  /** Set unless the write is routine. The text is the same for the same problem of different objects. */
  readonly problem?: string | undefined
}

const SCALING_CONTROLLERS = ['replicaset-controller', 'statefulset-controller']

function terminationOf(world: World, pod: Pod, actor: string): PodTermination {
  const termination = terminationChange(world, pod, actor)
  const isSurplus = !termination.reason && SCALING_CONTROLLERS.includes(actor) && pod.status?.phase !== 'Failed'
  return isSurplus ? { ...termination, reason: 'ScaleDown' } : termination
}

/** The Preempted Event, which names the preemptor, can arrive after the deletion of the victim. */
function addPreemptor(
  entries: RecordedEntry[],
  world: World,
  uid: string | undefined,
  preemptorPod: string | undefined,
): void {
  const index = entries.findLastIndex(({ object, actor }) => actor === 'kube-scheduler' && object?.metadata.uid === uid)
  const entry = entries[index]
  if (!entry?.object?.metadata.deletionTimestamp) return
  const victim = entry.object as Pod
  const termination = { ...terminationChange(world, victim, entry.actor), preemptorPod }
  entries[index] = { ...entry, ...podTerminationChange(victim, termination) }
}

/** By the UID of the Pod and the name of the container, until that container has been restarted. */
type FailedProbes = Map<string, FailedProbe>

function rememberFailedProbes(failedProbes: FailedProbes, events: readonly WorkloadEvent[]): void {
  for (const { podUid, container, change } of events)
    if (change.type === 'probe-failed' && change.probe !== 'readiness')
      failedProbes.set(`${podUid} ${container}`, change.probe)
}

function forgetRestarted(failedProbes: FailedProbes, before: Pod, after: Pod): void {
  for (const [index, { name, restartCount }] of allContainerStatuses(after).entries())
    if (restartCount > (allContainerStatuses(before)[index]?.restartCount ?? 0))
      failedProbes.delete(`${after.metadata.uid} ${name}`)
}

const preemptedEventsSince = (before: World, after: World): readonly Event[] =>
  (changesSince(storeOf(after), storeOf(before).revision) ?? [])
    .flatMap((write) => (write.resource === 'events' && write.after ? (write.after as Event) : []))
    .filter(({ reason }) => reason === 'Preempted')

/** The returned function appends to `entries`. Times are counted from `start`. */
export function writeRecorder(
  entries: RecordedEntry[],
  start: Millis,
): (before: World, after: World, fact: Fact) => void {
  const failedProbes: FailedProbes = new Map()
  const preemptors = new Map<string | undefined, string | undefined>()
  return (before, after, fact) => {
    rememberFailedProbes(failedProbes, probeEvents(before, after, fact))
    for (const event of preemptedEventsSince(before, after)) {
      const victim = event.involvedObject.uid
      preemptors.set(victim, preemptorOf(storeOf(after), event)?.metadata.name)
      addPreemptor(entries, after, victim, preemptors.get(victim))
    }
    for (const write of objectChangesSince(storeOf(after), storeOf(before).revision) ?? []) {
      const object = (write.after ?? write.before)!
      const { uid } = object.metadata
      const change = changeOf(write.before, write.after, {
        terminationOf: (pod) => ({
          ...terminationOf(after, pod, actorOf(after, fact)),
          preemptorPod: preemptors.get(uid),
        }),
        failedProbeOf: (container) => failedProbes.get(`${uid} ${container}`),
      })
      if (change) entries.push({ at: after.now - start, actor: actorOf(after, fact), object, ...change })
      if (object.kind === 'Pod' && write.before) forgetRestarted(failedProbes, write.before as Pod, object as Pod)
    }
  }
}
