/** Finds what a fact does to the capacity of workloads: failed probes, lost Pods, Pods that cannot start, and scaling. */

import { isDeleting, type KubeObject, keyOf } from '../../../../api/object.ts'
import { allContainers } from '../../../../api/pod-template.ts'
import type { ContainerStatus, Deployment, Pod, Probe } from '../../../../api/types.generated.ts'
import type { Fact } from '../../../../cluster/fact.ts'
import { storeOf, type World } from '../../../../cluster/world.ts'
import { allContainerStatuses, reportsReady, statusCondition } from '../../../../conditions/functions/objects.ts'
import type { WorkloadChange, WorkloadEvent } from '../../../../diagnosis/outages/traffic/stages.ts'
import { objectChangesSince } from '../../../../etcd/store.ts'
import { isInvalidReference, parseImage } from '../../../../images/registry/image-reference.ts'
import { registryOutageError } from '../../../../node/active-faults.ts'
import { recordIn } from '../../../../node/kubelet/compact-pod.ts'
import type { PodRecord } from '../../../../node/kubelet/pod-record.ts'
import { timeoutOf } from '../../../../node/kubelet/prober/results.ts'
import { probeKey, probeOf } from '../../../../node/kubelet/prober/worker.ts'
import { pathProbedBy } from '../../../../node/programs/stand-in/probed-request.ts'
import { statusContainerId } from '../../../../node/runtime/cri.ts'
import { getSorted } from '../../../../std/sorted.ts'
import type { Millis } from '../../../../std/time.ts'
import type { TrafficCause } from '../../../../traffic/graph.ts'
import { pathKeyFor } from '../../../../traffic/paths.ts'
import { handlerResponseOf, newEvaluation } from '../../../../traffic/responses.ts'
import { workloadOfPod } from '../../run/pod-workload.ts'
import { actorOf } from './actor.ts'
import { nodeLossEvents, terminationChange, unschedulableChange } from './pod-losses.ts'

/** The commonest reason why a request like the probe's fails or takes too long now. */
function probeFailureCause({ traffic }: World, containerId: string, probe: Probe): TrafficCause | undefined {
  const probed = pathProbedBy(probe)
  if (!traffic || probed === undefined) return undefined
  const handlers = Object.entries(traffic.graph.handlers).filter(([, { server }]) => server === containerId)
  const key = pathKeyFor(
    handlers.flatMap(([, { path }]) => path ?? []),
    probed,
  )
  const [id] = handlers.find(([, { path }]) => path === key) ?? []
  if (id === undefined) return undefined
  const { outcome } = handlerResponseOf(newEvaluation(traffic), id)
  const failures = outcome.filter(({ isFailed, time }) => isFailed || time > timeoutOf(probe))
  return failures.sort((one, other) => other.share - one.share)[0]?.cause ?? undefined
}

function podRecordFor(world: World, fact: Fact): PodRecord | undefined {
  if (!('machine' in fact && 'pod' in fact) || typeof fact.pod !== 'string') return undefined
  const machine = getSorted(world.machines, fact.machine)
  return machine && recordIn(machine, fact.pod)
}

/** The probes of running containers that reach their failure threshold. */
export function probeEvents(before: World, after: World, fact: Fact): readonly WorkloadEvent[] {
  const previous = podRecordFor(before, fact)
  const record = podRecordFor(after, fact)
  if (!previous || !record || previous.probes === record.probes || isDeleting(record.pod)) return []
  const { pod } = record
  const events: WorkloadEvent[] = []
  for (const container of allContainers(pod)) {
    const running = previous.runtime.containers.find(
      ({ name, state }) => name === container.name && state === 'running',
    )
    for (const probe of ['startup', 'liveness', 'readiness'] as const) {
      const old = previous.probes[probeKey(probe, container.name)]
      const worker = record.probes[probeKey(probe, container.name)]
      if (!running || worker?.result !== 'failure' || worker.containerId !== statusContainerId(running)) continue
      // A readiness probe starts as a failure for each new container.
      const hasFailed = old?.containerId === worker.containerId ? old.result !== 'failure' : probe !== 'readiness'
      if (!hasFailed) continue
      const cause = probeFailureCause(before, running.id, probeOf(container, probe)!)
      const change = { type: 'probe-failed', probe, cause } as const
      events.push({
        at: after.now,
        workload: workloadOfPod(after, pod),
        pod: pod.metadata.name,
        podUid: pod.metadata.uid,
        container: container.name,
        change,
      })
    }
  }
  return events
}

const hasPullFailed = ({ state }: ContainerStatus): boolean => state?.waiting?.reason === 'ErrImagePull'

const wasOomKilled = ({ state, lastState }: ContainerStatus): boolean =>
  (state?.terminated ?? lastState?.terminated)?.reason === 'OOMKilled'

/** The registry of the image that the Pod could not pull, if it has an outage. */
function downRegistryOf({ faults }: World, pod: Pod): string | undefined {
  const { name } = allContainerStatuses(pod).find(hasPullFailed)!
  const container = allContainers(pod).find((one) => one.name === name)
  const image = parseImage(container?.image ?? '')
  return !isInvalidReference(image) && registryOutageError(faults, image) ? image.registry : undefined
}

const POD_STATES = [
  ['pod-terminated', (pod: Pod) => isDeleting(pod) || pod.status?.phase === 'Failed'],
  ['unschedulable', (pod: Pod) => statusCondition(pod, 'PodScheduled')?.status === 'False'],
  ['image-pull-failed', (pod: Pod) => allContainerStatuses(pod).some(hasPullFailed)],
  ['oom-killed', (pod: Pod) => allContainerStatuses(pod).some(wasOomKilled)],
  [
    'container-crashed',
    (pod: Pod) =>
      !isDeleting(pod) &&
      allContainerStatuses(pod).some(
        ({ state, lastState }) => (state?.terminated ?? lastState?.terminated)?.reason === 'Error',
      ),
  ],
] as const

const EXIT_REASONS = new Map([
  ['oom-killed', 'OOMKilled'],
  ['container-crashed', 'Error'],
])

/** The status reports the exit of a container only after the requests that it made fail, and rounds its time. */
function containerExitTime(world: World, { spec, metadata }: Pod, exitReason: string): Millis {
  const machine = getSorted(world.machines, spec.nodeName ?? '')
  const record = machine && recordIn(machine, metadata.uid)
  return record?.runtime.containers.find(({ reason }) => reason === exitReason)?.finishedAt ?? world.now
}

function podStateChange(world: World, pod: Pod, type: (typeof POD_STATES)[number][0], actor: string): WorkloadChange {
  if (type === 'pod-terminated') return terminationChange(world, pod, actor)
  if (type === 'oom-killed') return { type, container: allContainerStatuses(pod).find(wasOomKilled)!.name }
  if (type === 'image-pull-failed') return { type, downRegistry: downRegistryOf(world, pod) }
  return type === 'unschedulable' ? unschedulableChange(pod) : { type }
}

function writeEvents(world: World, before: KubeObject, after: KubeObject, fact: Fact): readonly WorkloadEvent[] {
  const at = world.now
  if (after.kind === 'Node')
    return reportsReady(before) && !reportsReady(after) ? nodeLossEvents(world, after.metadata.name) : []
  if (after.kind === 'Pod') {
    const pod = after as Pod
    const entered = POD_STATES.filter(([, applies]) => applies(pod) && !applies(before as Pod))
    return entered.map(([type]) => ({
      at: EXIT_REASONS.has(type) ? containerExitTime(world, pod, EXIT_REASONS.get(type)!) : at,
      workload: workloadOfPod(world, pod),
      pod: pod.metadata.name,
      podUid: pod.metadata.uid,
      change: podStateChange(world, pod, type, actorOf(world, fact)),
    }))
  }
  const from = (before as Deployment).spec?.replicas ?? 0
  const to = (after as Deployment).spec?.replicas ?? 0
  if (to === from) return []
  const type = to > from ? 'scaled-up' : 'scaled-down'
  return [{ at, workload: `${after.kind} ${keyOf(after)}`, change: { type, from, to, actor: actorOf(world, fact) } }]
}

export function workloadEventsOf(before: World, after: World, fact: Fact): readonly WorkloadEvent[] {
  const writes = objectChangesSince(storeOf(after), storeOf(before).revision) ?? []
  return [
    ...probeEvents(before, after, fact),
    ...writes.flatMap((write) =>
      write.before && write.after ? writeEvents(after, write.before, write.after, fact) : [],
    ),
  ]
}
