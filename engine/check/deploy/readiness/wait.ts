/** Runs a simulated cluster until a set of objects is ready, and then on, to see whether their containers keep running. */

import { keyOf } from '../../../api/object.ts'
import type { Pod, Probe } from '../../../api/types.generated.ts'
import type { World } from '../../../cluster/world.ts'
import type { KnownWorkload } from '../../../diagnosis/lookup/stored-workload.ts'
import {
  evictionMessageOf,
  explainPods,
  hasExitedWithError,
  statusesOf,
} from '../../../diagnosis/readiness/pod-problems.ts'
import { podsOf, readinessIn, type StoreAddress } from '../../../diagnosis/readiness/readiness.ts'
import { getObject } from '../../../etcd/store.ts'
import { gracePeriodOf } from '../../../kinds/core/pod/lifecycle.ts'
import { type Millis, minutes, seconds } from '../../../std/time.ts'
import { AUTOSCALER_DELAY, isWithinAutoscalerRange } from './autoscalers.ts'
import { createPacer, type Pacer } from './pacing.ts'

const READINESS_POLL_INTERVAL = seconds(1)

/** Everything must stay ready for this long. */
const STABLE_FOR = seconds(10)

export interface WaitResult {
  readonly world: World
  /** Since when every object has been ready; undefined if some object is not. */
  readonly readySince: Millis | undefined
  /** By the key of a Job, the last moment that shows why its Pods fail. A Job that gives up deletes the Pods that still run. */
  readonly failedJobSnapshots: ReadonlyMap<string, World>
}

/** How much the Pods of a Job tell about its failure. A higher level tells more. */
export const JOB_DETAIL = { none: 0, unfinishedPods: 1, crashedContainer: 2 } as const

export function jobFailureDetailLevel(world: World, key: string): number {
  const job = getObject(world.server.store, 'jobs.batch', key)
  const unfinished = (job ? podsOf(world, job) : []).filter(
    ({ metadata, status }) => status?.phase !== 'Succeeded' && !metadata.deletionTimestamp,
  )
  if (unfinished.length === 0) return JOB_DETAIL.none
  return unfinished.flatMap(statusesOf).some(hasExitedWithError)
    ? JOB_DETAIL.crashedContainer
    : JOB_DETAIL.unfinishedPods
}

/**
 * @param scalable The workloads whose autoscalers get the time to bring the replicas into their range.
 * @param startup For how long programs may still be starting once their Pods are ready.
 */
export function waitUntilReady(
  start: World,
  objects: readonly StoreAddress[],
  timeout: Millis,
  onProgress?: (elapsed: Millis) => void,
  pacer: Pacer = createPacer({ skipsLoops: false }),
  scalable: readonly KnownWorkload[] = [],
  startup: Millis = 0,
): WaitResult {
  let world = start
  let readySince: Millis | undefined
  let unready: StoreAddress | undefined
  let judgedStoreRevision = -1
  const jobs = objects.filter(({ resource }) => resource === 'jobs.batch')
  const failedJobSnapshots = new Map<string, World>()
  const detailLevels = new Map<string, number>()
  const snapshotJob = ({ key }: StoreAddress): void => {
    const level = jobFailureDetailLevel(world, key)
    if (level < (detailLevels.get(key) ?? JOB_DETAIL.unfinishedPods)) return
    detailLevels.set(key, level)
    failedJobSnapshots.set(key, world)
  }
  const isUnready = ({ resource, key }: StoreAddress): boolean =>
    readinessIn(world, resource, key).status === 'not ready'
  const isSettledAfter = (readyFor: Millis): boolean =>
    readyFor >= startup &&
    (readyFor >= AUTOSCALER_DELAY ||
      (readyFor >= STABLE_FOR && scalable.every((one) => isWithinAutoscalerRange(world, one))))
  while (world.now - start.now < timeout && (readySince === undefined || !isSettledAfter(world.now - readySince))) {
    world = pacer.run(world, world.now + READINESS_POLL_INTERVAL)
    onProgress?.(world.now - start.now)
    if (world.server.store.revision === judgedStoreRevision) continue
    judgedStoreRevision = world.server.store.revision
    jobs.forEach(snapshotJob)
    // The object that was not ready last time probably still is not, which saves judging the others.
    unready = unready && isUnready(unready) ? unready : objects.find(isUnready)
    readySince = unready ? undefined : (readySince ?? world.now)
  }
  return { world, readySince, failedJobSnapshots }
}

function timeToFail({ initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 }: Probe): Millis {
  return seconds(initialDelaySeconds + periodSeconds * (failureThreshold + 1))
}

/** Long enough for every liveness probe to fail, and for the kubelet to restart the container. */
function observationTime({ spec }: Pod): Millis {
  const probes = spec.containers.flatMap(({ livenessProbe }) => livenessProbe ?? [])
  return Math.max(minutes(1), ...probes.map(timeToFail)) + seconds(gracePeriodOf({ spec })) + seconds(5)
}

const totalRestarts = (pod: Pod): number => statusesOf(pod).reduce((sum, { restartCount }) => sum + restartCount, 0)

/** A container that exits with code 0 on its own, such as `sleep 60`, is restarted without having failed. */
const wasRestartedForFailure = (world: World, pod: Pod): boolean =>
  statusesOf(pod).some(({ lastState }) => lastState?.terminated?.exitCode) ||
  explainPods(world, [pod]).symptoms.has('liveness-probe')

/** A Pod can be ready for a while and then fail. Runs on, and returns those of the Pods that were restarted for that, or evicted. */
export function observeRestarts(
  start: World,
  pods: readonly Pod[],
  limit: Millis,
  pacer: Pacer = createPacer({ skipsLoops: false }),
): { readonly world: World; readonly restarted: readonly Pod[] } {
  const duration = pods.reduce((longest, pod) => Math.max(longest, observationTime(pod)), 0)
  const world = pacer.run(start, start.now + Math.min(duration, limit))
  const restarted = pods.flatMap((before) => {
    const pod = getObject(world.server.store, 'pods', keyOf(before)) as Pod | undefined
    const isEvicted = pod && evictionMessageOf(pod) !== undefined
    return pod && (isEvicted || (totalRestarts(pod) > totalRestarts(before) && wasRestartedForFailure(world, pod)))
      ? [pod]
      : []
  })
  return { world, restarted }
}
