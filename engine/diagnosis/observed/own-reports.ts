/**
 * Finds what an object of a real cluster says about its own failure, in its status and its Events. `fallback.ts` quotes that when the
 * diagnosis has no cause of its own.
 *
 * An example is a cert-manager Certificate, of which kubefold knows nothing, but whose condition `Ready` has been `False` for an hour, with a
 * message. The difficulty is that healthy objects say such things too while they start. So there are three functions, for three degrees of
 * suspicion:
 * - `failureOf` accepts only what certainly is a failure, and is safe to ask of any object.
 * - `podWarningOf` also accepts an unusual Warning of a Pod that is not ready.
 * - `anyComplaintOf` accepts nearly anything, and is for an object that is known to be unhealthy.
 */

import { isDeleting, type KubeObject, type ResourceName } from '../../api/object.ts'
import type { Event, Pod } from '../../api/types.generated.ts'
import type { World } from '../../cluster/world.ts'
import { conditionOf } from '../../kinds/core/pod/pod-state.ts'
import { jsonListAt, jsonTextAt } from '../../std/json-value.ts'
import { killThatEnded } from '../lookup/container-kills.ts'
import { beginningOfStart, isPassingCondition } from '../lookup/passing-errors.ts'
import { latestEventOf, secondsSince } from '../lookup/recorded-events.ts'
import { isPodReady, lastTerminationOf, STARTING_REASONS } from '../readiness/pod-problems.ts'
import { mayAwaitOwnPods } from '../scheduling/freed-room.ts'
import { waitingMessageOf } from '../workloads/pods/observed/pulls.ts'
import { lastingSetupFailures } from '../workloads/pods/observed/setup.ts'
import { hasPassingError, isStoppedSidecar } from '../workloads/pods/observed/starts.ts'
import { type PodContainer, podContainersOf, SETUP_FAILURES, warningsOf } from '../workloads/pods/pod-container.ts'
import { tellingProbeWarning } from '../workloads/pods/probes.ts'

export interface OwnReport {
  readonly reason: string
  readonly message: string
}

/** An object that has not been ready for longer than this is taken to have failed, and not to be starting. */
const MAX_START_SECONDS = 600

const reportOf = (source: unknown): OwnReport => ({
  reason: jsonTextAt(source, 'reason'),
  message: jsonTextAt(source, 'message'),
})

/** After a restart of its node, a container has ended for an unknown reason until the kubelet has given its Pod a new sandbox. */
const isBeingRecreated = ({ world, pod, status }: PodContainer): boolean =>
  status.state?.terminated?.reason === 'Unknown' &&
  pod.spec.restartPolicy !== 'Never' &&
  pod.status?.phase !== 'Failed' &&
  secondsSince(world, beginningOfStart(world, pod)) < MAX_START_SECONDS

/**
 * Why a container has crashed, or why it waits. Undefined if it runs, is starting, or has an error that is expected to go away by itself.
 */
function containerFailure(subject: PodContainer): OwnReport | undefined {
  const { world, pod, status } = subject
  const { waiting, terminated } = status.state ?? {}
  const reason = waiting?.reason ?? ''
  const message = waitingMessageOf(subject)
  if (isStoppedSidecar(subject) || hasPassingError(subject) || isBeingRecreated(subject)) return undefined
  const ended = reason === 'CrashLoopBackOff' || terminated?.exitCode ? lastTerminationOf(status) : undefined
  if (!ended) return waiting && !['', ...STARTING_REASONS].includes(reason) ? { reason, message } : undefined
  // If the kubelet has stopped the container because of a probe, the probe's error says more than the exit code.
  const kill = killThatEnded(world, pod, status.name, ended)?.reason
  const probe = kill && kill !== 'change' && tellingProbeWarning(subject, kill)
  if (probe) return reportOf(probe)
  const end = `container ${status.name} ended with ${ended.reason ?? 'Error'} and exit code ${ended.exitCode}`
  return { reason, message: ended.message ? `${end}: ${ended.message}` : end }
}

function podFailure(world: World, pod: Pod): OwnReport | undefined {
  if (isPodReady(pod)) return undefined
  const scheduled = conditionOf(pod, 'PodScheduled')
  if (scheduled?.status === 'False')
    return isPassingCondition(world, scheduled) || mayAwaitOwnPods(world, pod) ? undefined : reportOf(scheduled)
  if (pod.status?.phase === 'Failed' && pod.status.reason) return reportOf(pod.status)
  return podContainersOf(world, pod).map(containerFailure).find(Boolean)
}

/** The conditions that mean a failure as soon as they appear, each as its type and its status. */
const FAILING_CONDITIONS: ReadonlyMap<string, string> = new Map([
  ['ReplicaFailure', 'True'],
  ['Failed', 'True'],
  ['NamespaceDeletionDiscoveryFailure', 'True'],
  ['NamespaceDeletionContentFailure', 'True'],
  ['Accepted', 'False'],
  ['ResolvedRefs', 'False'],
  ['AbleToScale', 'False'],
])

/** An object that is starting or ending has these conditions too, so they tell of a failure only when they have lasted. */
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

/** The object's conditions that are among `LATE_CONDITIONS`. `ScalingDisabled` only means that an autoscaler's target has 0 replicas. */
const lateConditionsOf = (object: KubeObject): readonly unknown[] =>
  conditionsOf(object).filter((one) => isAmong(LATE_CONDITIONS, one) && reportOf(one).reason !== 'ScalingDisabled')

function conditionFailure(world: World, object: KubeObject): OwnReport | undefined {
  const failing =
    conditionsOf(object).find(
      (one) =>
        (isAmong(FAILING_CONDITIONS, one) && !isPassingCondition(world, one)) ||
        reportOf(one).reason === 'ProgressDeadlineExceeded',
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

/**
 * The failure that the status of an object reports, or for a claim its Events. Undefined if the object is healthy, or may only be starting.
 */
export function failureOf(world: World, resource: ResourceName, object: KubeObject): OwnReport | undefined {
  if (resource === 'pods') return isDeleting(object) ? undefined : podFailure(world, object as Pod)
  return resource === 'persistentvolumeclaims' ? claimFailure(world, object) : conditionFailure(world, object)
}

/** The reasons of Warnings that keep no Pod from running. */
const HARMLESS: readonly unknown[] = ['DNSConfigForming', 'FailedToRetrieveImagePullSecret', 'MissingClusterDNS']

/** The Warnings that may explain a failure, the most telling first. */
const tellingWarningsOf = (world: World, object: KubeObject): readonly Event[] => [
  ...(object.kind === 'Pod' ? lastingSetupFailures(world, object as Pod) : []),
  ...warningsOf(world, object).filter(
    ({ reason = '' }) => !HARMLESS.includes(reason) && !SETUP_FAILURES.includes(reason),
  ),
]

/** The kubelet also records these for a Pod that is only starting or ending. A failure that lasts is in the Pod's status too. */
const isRoutine = ({ reason = '' }: Event): boolean => ['Unhealthy', 'FailedScheduling', 'Failed'].includes(reason)

/** The most telling Warning of a Pod that is not ready, apart from those that a normal start causes too. */
export function podWarningOf(world: World, pod: Pod): OwnReport | undefined {
  const event =
    isPodReady(pod) || isDeleting(pod) ? undefined : tellingWarningsOf(world, pod).find((one) => !isRoutine(one))
  return event && reportOf(event)
}

/** For an object that is known to be unhealthy: its most telling Warning, or else an unmet condition that has a message. */
export function anyComplaintOf(world: World, object: KubeObject): OwnReport | undefined {
  const source = tellingWarningsOf(world, object)[0] ?? lateConditionsOf(object).find((one) => reportOf(one).message)
  return source === undefined ? undefined : reportOf(source)
}
