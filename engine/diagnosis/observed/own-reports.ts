/** What an object of a real cluster says about its own failure, in its status and its Events. */

import { isDeleting, type KubeObject, type ResourceName } from '../../api/object.ts'
import type { ContainerStatus, Event, Pod } from '../../api/types.generated.ts'
import type { World } from '../../cluster/world.ts'
import { conditionOf } from '../../kinds/core/pod/pod-state.ts'
import { jsonListAt, jsonTextAt } from '../../std/json-value.ts'
import { latestEventOf, secondsSince } from '../lookup/recorded-events.ts'
import { isPodReady, lastTerminationOf, STARTING_REASONS, statusesOf } from '../readiness/pod-problems.ts'
import { warningsOf } from '../workloads/pods/pod-container.ts'

export interface OwnReport {
  readonly reason: string
  readonly message: string
}

/** A state that has lasted longer than this is no longer a start. */
const MAX_START_SECONDS = 600

const reportOf = (source: unknown): OwnReport => ({
  reason: jsonTextAt(source, 'reason'),
  message: jsonTextAt(source, 'message'),
})

function containerFailure(status: ContainerStatus): OwnReport | undefined {
  const { waiting, terminated } = status.state ?? {}
  const { reason = '', message = '' } = waiting ?? {}
  const ended = reason === 'CrashLoopBackOff' || terminated?.exitCode ? lastTerminationOf(status) : undefined
  if (!ended) return waiting && !['', ...STARTING_REASONS].includes(reason) ? { reason, message } : undefined
  const end = `container ${status.name} ended with ${ended.reason ?? 'Error'} and exit code ${ended.exitCode}`
  return { reason, message: ended.message ? `${end}: ${ended.message}` : end }
}

function podFailure(pod: Pod): OwnReport | undefined {
  if (isPodReady(pod)) return undefined
  const scheduled = conditionOf(pod, 'PodScheduled')
  if (scheduled?.status === 'False') return reportOf(scheduled)
  if (pod.status?.phase === 'Failed' && pod.status.reason) return reportOf(pod.status)
  return statusesOf(pod).map(containerFailure).find(Boolean)
}

/** The status with which each type of condition tells of a failure at once. */
const FAILING_CONDITIONS: ReadonlyMap<string, string> = new Map([
  ['ReplicaFailure', 'True'],
  ['Failed', 'True'],
  ['NamespaceDeletionDiscoveryFailure', 'True'],
  ['NamespaceDeletionContentFailure', 'True'],
  ['Accepted', 'False'],
  ['ResolvedRefs', 'False'],
  ['AbleToScale', 'False'],
])

/** These are also the states of something that is starting or ending. */
const LATE_CONDITIONS: ReadonlyMap<string, string> = new Map([
  ['Ready', 'False'],
  ['Available', 'False'],
  ['Programmed', 'False'],
  ['ScalingActive', 'False'],
  ['NamespaceFinalizersRemaining', 'True'],
])

/** A route has conditions for each of its Gateways, and a Gateway for each of its listeners. */
const conditionsOf = (object: KubeObject): readonly unknown[] => [
  ...jsonListAt(object, 'status', 'conditions'),
  ...['parents', 'listeners'].flatMap((list) =>
    jsonListAt(object, 'status', list).flatMap((item) => jsonListAt(item, 'conditions')),
  ),
]

const isAmong = (states: ReadonlyMap<string, string>, condition: unknown): boolean =>
  states.get(jsonTextAt(condition, 'type')) === jsonTextAt(condition, 'status')

const lateConditionsOf = (object: KubeObject): readonly unknown[] =>
  conditionsOf(object).filter((one) => isAmong(LATE_CONDITIONS, one) && reportOf(one).reason !== 'ScalingDisabled')

function conditionFailure(world: World, object: KubeObject): OwnReport | undefined {
  const failing =
    conditionsOf(object).find(
      (one) => isAmong(FAILING_CONDITIONS, one) || reportOf(one).reason === 'ProgressDeadlineExceeded',
    ) ??
    lateConditionsOf(object).find(
      (one) => secondsSince(world, jsonTextAt(one, 'lastTransitionTime')) > MAX_START_SECONDS,
    )
  return failing === undefined ? undefined : reportOf(failing)
}

function claimFailure(world: World, claim: KubeObject): OwnReport | undefined {
  const phase = jsonTextAt(claim, 'status', 'phase')
  if (phase !== 'Pending') return phase === 'Lost' ? { reason: phase, message: '' } : undefined
  const event = latestEventOf(world, claim, 'ProvisioningFailed') ?? latestEventOf(world, claim, 'FailedBinding')
  return event && reportOf(event)
}

/** Undefined if the object is healthy, or may only be starting. */
export function failureOf(world: World, resource: ResourceName, object: KubeObject): OwnReport | undefined {
  if (resource === 'pods') return isDeleting(object) ? undefined : podFailure(object as Pod)
  return resource === 'persistentvolumeclaims' ? claimFailure(world, object) : conditionFailure(world, object)
}

/** The kubelet also records these for a Pod that is only starting or ending. */
const isRoutine = ({ reason }: Event): boolean => reason === 'Unhealthy' || reason === 'FailedScheduling'

/** The latest Warning of a Pod that is not ready. */
export function podWarningOf(world: World, pod: Pod): OwnReport | undefined {
  const event = isPodReady(pod) || isDeleting(pod) ? undefined : warningsOf(world, pod).find((one) => !isRoutine(one))
  return event && reportOf(event)
}

/** For an object that is known to be unhealthy: anything that it says. */
export function lastWordsOf(world: World, object: KubeObject): OwnReport | undefined {
  const source = warningsOf(world, object)[0] ?? lateConditionsOf(object).find((one) => reportOf(one).message)
  return source === undefined ? undefined : reportOf(source)
}
