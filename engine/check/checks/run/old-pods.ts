/**
 * Finds the Pods that are on their way out and may still serve. A run must not end before they have stopped, because that is when
 * requests are lost.
 *
 * For example, a Pod with `terminationGracePeriodSeconds: 900` that ignores SIGTERM keeps its connections for 15 minutes after its
 * rollout has finished, and is then killed with requests in flight.
 */
import { controllerOf, isDeleting, type KubeObject } from '../../../api/object.ts'
import type { Deployment, Pod } from '../../../api/types.generated.ts'
import { allPods, type World } from '../../../cluster/world.ts'
import { allWorkloads, pendingRollout } from '../../../conditions/functions/objects.ts'
import { isPodTerminal } from '../../../kinds/core/pod/pod-state.ts'
import { REACTION_TIME } from '../../../search/reaction.ts'
import { hours, instantOf, type Millis, seconds } from '../../../std/time.ts'
import { type CheckFile, type Expectation, START_POINTS, type Wait } from '../file/check-file.ts'
import type { CheckRun } from './check-run.ts'
import { workloadOfObject, workloadOfPod } from './pod-workload.ts'
import { dependsOnRunningPods, observesRequests } from './unknown-effects.ts'

/** The longest time for which a run is prolonged for old Pods. */
export const MAX_WAIT_FOR_OLD_PODS: Millis = hours(2)

const DEFAULT_PROGRESS_DEADLINE_SECONDS = 600

/** The kubelet reports the end of a Pod a little after its grace period. */
const KILL_TIME: Millis = seconds(5)

/**
 * Whether the Pod is terminating and still within its grace period. One that outlives that period is stuck, on a lost
 * node or behind a finalizer, and waiting changes nothing about that. The Pods of Jobs do not count.
 */
function isStopping(pod: Pod, now: Millis): boolean {
  if (!isDeleting(pod) || isPodTerminal(pod) || controllerOf(pod)?.kind === 'Job') return false
  return now <= instantOf(pod.metadata.deletionTimestamp!)! + KILL_TIME
}

/**
 * Whether the workload is in a rollout that will still stop old Pods. A rollout is taken to be stuck if it has created
 * no Pod for as long as its progress deadline.
 */
function isProgressing(world: World, workload: KubeObject): boolean {
  const { spec, status } = workload as Deployment
  const { updatedReplicas = 0, replicas = 0 } = status ?? {}
  const hasOldPods = workload.kind === 'DaemonSet' || updatedReplicas < replicas
  if (!hasOldPods || spec?.paused || !pendingRollout(workload)) return false
  const { progressDeadlineSeconds = DEFAULT_PROGRESS_DEADLINE_SECONDS, minReadySeconds = 0 } = spec ?? {}
  const since = world.now - seconds(progressDeadlineSeconds + minReadySeconds)
  const title = workloadOfObject(world, workload)
  return allPods(world).some(
    (pod) => instantOf(pod.metadata.creationTimestamp!)! > since && workloadOfPod(world, pod) === title,
  )
}

/**
 * Returns a workload, such as `Deployment shop/web`, that has a terminating Pod or an unfinished rollout in this state.
 * In a run with generated faults, only Pods with a long grace period count, because the search itself makes time for
 * the usual effects of a fault.
 */
export function workloadWithOldPods({ injected }: CheckRun, world: World): string | undefined {
  const isSearching = injected.length > 0
  const stopping = allPods(world).find(
    (pod) =>
      isStopping(pod, world.now) &&
      (!isSearching || seconds(pod.metadata.deletionGracePeriodSeconds ?? 0) >= REACTION_TIME),
  )
  if (stopping) return workloadOfPod(world, stopping)
  const rolling = isSearching ? undefined : allWorkloads({ world }).find((one) => isProgressing(world, one))
  return rolling && workloadOfObject(world, rolling)
}

/** An `eventually` at the end of the run that asks how many requests have failed in all. */
export const countsAllFailures = (expectation: Expectation): expectation is Wait['wait'] =>
  expectation.is === 'eventually' &&
  expectation.appliesFrom === START_POINTS.end &&
  /\bfailedRequests\(/.test(expectation.text)

/**
 * Whether the run must wait for old Pods before this expectation can hold. If the Check has a `duration`, that says for
 * how long the API objects are judged, so only expectations about requests wait. No `duration` makes a lost request
 * harmless.
 */
export function dependsOnOldPods({ duration }: CheckFile, expectation: Expectation): boolean {
  if (expectation.is === 'eventually') return countsAllFailures(expectation)
  if (expectation.is === 'sometimes') return false
  return duration === undefined ? dependsOnRunningPods(expectation) : observesRequests(expectation)
}
