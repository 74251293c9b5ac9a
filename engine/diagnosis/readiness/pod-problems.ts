/** Explains why Pods are not ready, from their conditions, container states, logs and Events. */

import type { KubeObject } from '../../api/object.ts'
import type { ContainerState, ContainerStatus, Event, Pod } from '../../api/types.generated.ts'
import type { World } from '../../cluster/world.ts'
import { lenientStore, listObjects } from '../../etcd/store.ts'
import { conditionOf } from '../../kinds/core/pod/pod-state.ts'
import { readContainerLog } from '../../node/log.ts'
import { memoize } from '../../std/cache.ts'
import { groupBy } from '../../std/group-by.ts'
import { unique } from '../../std/lists.ts'
import { getSorted } from '../../std/sorted.ts'
import { type Symptom, symptomsIn } from '../reports/symptoms.ts'

export interface Explanation {
  /** The evidence for reports, one line each. */
  readonly because: readonly string[]
  /** What Kubernetes reports in that evidence. Logic reads these, never the lines. */
  readonly symptoms: ReadonlySet<Symptom>
  /** Something is known to be wrong. Otherwise the object may only need more time. */
  readonly isStuck: boolean
  /** The Pods that the explanation is about. */
  readonly pods: readonly Pod[]
}

/** Why the kubelet evicted the Pod. If its containers then exit with code 0, only a condition says so. */
export function evictionMessageOf(pod: Pod): string | undefined {
  if (pod.status?.reason === 'Evicted') return pod.status.message ?? ''
  const disruption = conditionOf(pod, 'DisruptionTarget')
  return disruption?.reason === 'TerminationByKubelet' ? disruption.message : undefined
}

export const isPodReady = (pod: Pod): boolean =>
  (pod.status?.phase === 'Succeeded' && evictionMessageOf(pod) === undefined) ||
  conditionOf(pod, 'Ready')?.status === 'True'

export const statusesOf = ({ status }: Pod): readonly ContainerStatus[] => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
]

/** How the container ended: now, or before its last restart. */
export const lastTerminationOf = ({ state, lastState }: ContainerStatus): ContainerState['terminated'] =>
  state?.terminated ?? lastState?.terminated

export const hasExitedWithError = (status: ContainerStatus): boolean => Boolean(lastTerminationOf(status)?.exitCode)

/** One line of an explanation. */
interface Evidence {
  readonly line: string
  /** The part of it that Kubernetes or the container wrote: a message, or `Reason: message`. */
  readonly reported: string
}

const verbatimEvidence = (reported: string): Evidence => ({ line: reported, reported })

export const warningEventsByUid = memoize((world: World) =>
  groupBy(
    (listObjects(lenientStore(world.server.store), 'events') as readonly Event[]).filter(
      ({ type }) => type === 'Warning',
    ),
    ({ involvedObject }) => involvedObject.uid ?? '',
  ),
)

/** The Warning Events of these objects, the latest first. */
const warningEventsAbout = (world: World, objects: readonly KubeObject[]): readonly Event[] =>
  objects
    .flatMap(({ metadata }) => warningEventsByUid(world).get(metadata.uid) ?? [])
    // kubefold itself records these, about features that it does not simulate.
    .filter(({ reason }) => reason !== 'NotModelled')
    // The Pod starts anyway, so this is not why it is unready.
    .filter(({ reason }) => reason !== 'DNSConfigForming')
    .sort((first, second) => Number(second.metadata.resourceVersion) - Number(first.metadata.resourceVersion))

/** Undefined if the container runs or has completed. */
function stateEvidence({ waiting, terminated }: ContainerState): Evidence | undefined {
  if (waiting) return verbatimEvidence([waiting.reason, waiting.message].filter(Boolean).join(': '))
  if (!terminated || terminated.exitCode === 0) return undefined
  const { reason = 'Error', exitCode, message } = terminated
  const detail = message ? `: ${message}` : ''
  return { line: `${reason}, exit code ${exitCode}${detail}`, reported: reason + detail }
}

/** Every container waits for these reasons while it starts. */
export const STARTING_REASONS: readonly string[] = ['ContainerCreating', 'PodInitializing']

const hasCompleted = ({ terminated }: ContainerState): boolean => terminated?.exitCode === 0

function containerFailures({ name, state = {}, lastState = {}, ready }: ContainerStatus): readonly Evidence[] {
  const failures: Evidence[] = []
  const current = stateEvidence(state)
  if (current?.line && !STARTING_REASONS.includes(state.waiting?.reason ?? ''))
    failures.push({ ...current, line: `container "${name}": ${current.line}` })
  const previous = stateEvidence(lastState)
  if (previous?.line) failures.push({ ...previous, line: `container "${name}" last terminated with ${previous.line}` })
  if (!ready && (hasCompleted(state) || (state.waiting && hasCompleted(lastState))))
    failures.push({ line: `container "${name}" exited with code 0`, reported: '' })
  return failures
}

/** Also names a container that is not ready yet. Without an Event about a failed probe, it may only need more time. */
function containerEvidence(status: ContainerStatus): readonly Evidence[] {
  const failures = containerFailures(status)
  const isStarting = failures.length === 0 && !status.ready && status.state?.running
  return isStarting ? [{ line: `container "${status.name}" is running but not ready`, reported: '' }] : failures
}

function podStatusEvidence(
  pod: Pod,
  ofContainer: (status: ContainerStatus) => readonly Evidence[],
): readonly Evidence[] {
  const { initContainerStatuses = [], containerStatuses = [], reason, message } = pod.status ?? {}
  const scheduled = conditionOf(pod, 'PodScheduled')
  const evicted = evictionMessageOf(pod)
  if (evicted !== undefined) return [verbatimEvidence(`Evicted: ${evicted}`)]
  const unfinished = initContainerStatuses.filter(({ state = {} }) => !hasCompleted(state))
  return [
    ...(scheduled?.status === 'False' ? [verbatimEvidence(`${scheduled.reason}: ${scheduled.message}`)] : []),
    ...(reason ? [verbatimEvidence(`${reason}: ${message ?? ''}`)] : []),
    ...[...unfinished, ...containerStatuses].flatMap(ofContainer),
  ]
}

/** Problems that differ only in the Pod they name are listed once. */
function statusEvidence(pods: readonly Pod[]): readonly Evidence[] {
  const all = pods.flatMap((pod) =>
    podStatusEvidence(pod, containerEvidence).map((evidence) => ({ ...evidence, pod: pod.metadata })),
  )
  const groups = groupBy(all, ({ line, pod }) => line.replaceAll(pod.name, '').replaceAll(pod.uid, ''))
  return [...groups.values()].map((group) => {
    const { line, reported, pod } = group[0]!
    const others = group.length > 1 ? ` and ${group.length - 1} more` : ''
    return { line: `Pod ${pod.name}${others}: ${line}`, reported }
  })
}

const LOG_LINES = 3

/** The end of the log of a container that failed. */
function logEvidence(world: World, pod: Pod): readonly Evidence[] {
  const machine = getSorted(world.machines, pod.spec.nodeName ?? '')
  const failed = statusesOf(pod).find(hasExitedWithError)
  if (!machine || !failed) return []
  const log = readContainerLog(machine, pod.metadata.uid, failed.name, { tailLines: LOG_LINES })
  if ('problem' in log || log.text === '') return []
  const lines = log.text.trimEnd().split('\n')
  return lines.map((reported) => ({ line: `log: ${reported}`, reported }))
}

const MAX_EVENTS = 3

/** The reasons of Events that repeat the state of a container. */
const REPEATS_STATE = ['Failed', 'BackOff']

/**
 * @param owners Objects whose Events may explain the failure, such as a ReplicaSet that cannot create Pods.
 * @param conditions The messages of conditions that are already known.
 */
export function explainPods(
  world: World,
  pods: readonly Pod[],
  owners: readonly KubeObject[] = [],
  conditions: readonly string[] = [],
): Explanation {
  const fromStatus = statusEvidence(pods)
  const known = [...conditions.map(verbatimEvidence), ...fromStatus]
  const isRedundant = ({ reason = '', message: eventText = '' }: Event): boolean =>
    (fromStatus.length > 0 && REPEATS_STATE.includes(reason)) ||
    (conditions.length > 0 && reason.startsWith('FailedCreate')) ||
    known.some(({ reported }) => reported.includes(eventText))
  const firstPod = pods.slice(0, 1)
  const events = warningEventsAbout(world, [...owners, ...firstPod]).filter((event) => !isRedundant(event))
  // The Events about too little memory differ only in a generated name.
  const maxEvents = symptomsIn(events[0]?.message ?? '').has('runtime-out-of-memory') ? 1 : MAX_EVENTS
  const eventLines = unique(events.map(({ reason, message }) => `${reason}: ${message}`)).slice(0, maxEvents)
  const evidence = [
    ...known,
    ...firstPod.flatMap((pod) => logEvidence(world, pod)),
    ...eventLines.map(verbatimEvidence),
  ]
  // A status may only say that a container is still starting. A condition, the log of a crash or a Warning Event shows a real problem.
  const hasOtherEvidence = evidence.length > fromStatus.length
  return {
    because: evidence.map(({ line }) => line),
    symptoms: symptomsIn(...evidence.map(({ reported }) => reported)),
    isStuck: hasOtherEvidence || pods.some((pod) => podStatusEvidence(pod, containerFailures).length > 0),
    pods,
  }
}
