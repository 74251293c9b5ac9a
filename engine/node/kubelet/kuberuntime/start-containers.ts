/**
 * Starts containers in sequence: checks the backoff, ensures the image, validates the configuration, creates and starts the container, and
 * runs its postStart hook. One container's failure does not block the next.
 *
 * Upstream: pkg/kubelet/kuberuntime/kuberuntime_container.go (startContainer)
 */

import type { Container } from '../../../api/types.generated.ts'
import { formatDuration } from '../../../std/duration.ts'
import { getOwn } from '../../../std/own.ts'
import { type Millis, minutes } from '../../../std/time.ts'
import { type NodeContext, randomLatency, recordEvent, scheduleAfter } from '../../node-context.ts'
import { type ContainerRecord, withContainer } from '../../runtime/cri.ts'
import type { ImageOnDisk } from '../../runtime/image-store.ts'
import { completeResize } from '../allocation/resize.ts'
import { hasUnusableMemoryLimit, INIT_OOM_KILLED, RUNC_START_FAILED } from '../cm/runtime-memory.ts'
import { ensureImage } from '../images/image-manager.ts'
import { runHook } from '../lifecycle/hooks.ts'
import {
  type ContainerToKill,
  type Failure,
  type PodRecord,
  type StartResult,
  syncInputOf,
  withEntry,
  withWorker,
} from '../pod-record.ts'
import { completeAndRelist, completeWork, errorDelay, jittered, scheduleRelist } from '../pod-worker.ts'
import { isImageVolume } from '../volumes/image-volume.ts'
import { volumeAsContainer, volumeFailure } from '../volumes/image-volume-source.ts'
import { nextBackOff, timeLeft } from './back-off.ts'
import { validateContainerConfig } from './container-configuration.ts'
import { containerNamed, fieldPathOf, formatPod } from './container-kind.ts'
import { containerStartError, newContainer, startFromCache, startProcess } from './container-process.ts'
import { mountError } from './mount-error.ts'
import { contextOf } from './process-context.ts'
import { stopContainers } from './stop-container.ts'

const CONTAINER_START_TIME: Millis = 90

type Queue = readonly string[]

const waitFor = (record: PodRecord, queue: Queue, results: readonly StartResult[]): PodRecord =>
  withWorker(record, { step: { kind: 'starting', queue, results } })

/** Resolves a queue entry, which is a container or an image volume. */
function queueEntryNamed(record: PodRecord, name: string): Container | undefined {
  const { pod } = syncInputOf(record)
  return isImageVolume(name) ? volumeAsContainer(pod, name) : containerNamed(pod, name)
}

/** Kills containers one after another, so that each has its own grace period, and then starts containers. */
export function killAndStart(
  ctx: NodeContext,
  record: PodRecord,
  kills: readonly ContainerToKill[],
  start: Queue,
): PodRecord {
  const first = kills[0]
  if (!first) return startNextContainer(ctx, record, start, [])
  const step = { kind: 'killingContainers', start, ...(kills.length > 1 && { kill: kills.slice(1) }) } as const
  return stopContainers(ctx, withWorker(record, { step }), [first])
}

/** Starts the head of the queue, which stays there until it has started or failed. */
export function startNextContainer(
  ctx: NodeContext,
  record: PodRecord,
  queue: Queue,
  results: readonly StartResult[],
): PodRecord {
  const name = queue[0]
  if (name === undefined) return finishStarts(ctx, record, results)
  const container = queueEntryNamed(record, name)
  if (!container) return startNextContainer(ctx, record, queue.slice(1), results)
  const waiting = waitFor(record, queue, results)
  const volumeError = results[0] && isImageVolume(results[0].container) && volumeFailure(container, results)
  if (volumeError) return reportStartFailure(ctx, waiting, container, volumeError, volumeError.reason)
  const backOffResult = doBackOff(ctx, waiting, container)
  if ('failure' in backOffResult) return failCurrentStart(ctx, waiting, backOffResult.failure)
  return pullAndCreate(ctx, backOffResult.record, container)
}

/** The current container failed; the next one is tried. */
export function failCurrentStart(ctx: NodeContext, record: PodRecord, failure: Failure): PodRecord {
  const { step } = record.worker
  if (step?.kind !== 'starting') return record
  const container = step.queue[0]!
  return startNextContainer(ctx, record, step.queue.slice(1), [...step.results, { container, failure }])
}

function completeCurrentStart(ctx: NodeContext, record: PodRecord): PodRecord {
  const { step } = record.worker
  if (step?.kind !== 'starting') return record
  return startNextContainer(ctx, record, step.queue.slice(1), [...step.results, { container: step.queue[0]! }])
}

/** The latest exited instance when the sync began. A container that this sync has killed does not count yet. */
const lastExited = (record: PodRecord, name: string): ContainerRecord | undefined =>
  syncInputOf(record).observed.containers.find((container) => container.name === name && container.state === 'exited')

/** Applies CrashLoopBackOff to a container that keeps exiting. */
function doBackOff(
  ctx: NodeContext,
  record: PodRecord,
  { name, image }: Container,
): { readonly failure: Failure } | { readonly record: PodRecord } {
  const latest = lastExited(record, name)
  if (!latest) return { record }
  const entry = getOwn(record.backOff, name)
  if (timeLeft(entry, latest.finishedAt, ctx.env.now) > 0) {
    const message = `Back-off restarting failed container ${name} in pod ${formatPod(record.pod)}`
    recordEvent(ctx, record.pod, 'Warning', 'BackOff', message, fieldPathOf(record.pod, name))
    const wait = formatDuration(entry!.delay)
    const text = `back-off ${wait} restarting failed container=${name} pod=${formatPod(record.pod)}`
    return { failure: { reason: 'CrashLoopBackOff', message: text } }
  }
  // The back-off belongs to the image, which an update during this sync may have replaced.
  if (record.syncInput && containerNamed(record.pod, name)?.image !== image) return { record }
  const next = nextBackOff(entry, latest.finishedAt, ctx.env.now)
  return { record: { ...record, backOff: withEntry(record.backOff, name, next) } }
}

/** Ensures the image and creates the container. A pull completes asynchronously. */
function pullAndCreate(ctx: NodeContext, record: PodRecord, container: Container): PodRecord {
  const found = ensureImage(ctx, record, container)
  if (found.kind === 'waiting') return found.record
  if (found.kind === 'failed') return handleImageFailure(ctx, found.record, container, found.failure)
  return createContainer(ctx, record, container, found.image)
}

/** Continues after a successful pull. */
export function continueAfterPull(ctx: NodeContext, record: PodRecord, image: ImageOnDisk): PodRecord {
  const { step } = record.worker
  const container = step?.kind === 'starting' ? queueEntryNamed(record, step.queue[0]!) : undefined
  return container ? createContainer(ctx, record, container, image) : record
}

export function continueAfterFailedPull(ctx: NodeContext, record: PodRecord, failure: Failure): PodRecord {
  const { step } = record.worker
  const container = step?.kind === 'starting' ? queueEntryNamed(record, step.queue[0]!) : undefined
  return container ? handleImageFailure(ctx, record, container, failure) : record
}

/** An image volume's failure is reported on the containers that mount it. */
const handleImageFailure = (ctx: NodeContext, record: PodRecord, entry: Container, failure: Failure): PodRecord =>
  isImageVolume(entry.name)
    ? failCurrentStart(ctx, record, failure)
    : reportStartFailure(ctx, record, entry, failure, failure.reason)

function reportStartFailure(
  ctx: NodeContext,
  record: PodRecord,
  container: Container,
  failure: Failure,
  text: string,
): PodRecord {
  const path = fieldPathOf(record.pod, container.name)
  recordEvent(ctx, record.pod, 'Warning', 'Failed', `Error: ${text}`, path)
  return failCurrentStart(ctx, record, failure)
}

function createContainer(ctx: NodeContext, record: PodRecord, container: Container, image: ImageOnDisk): PodRecord {
  if (isImageVolume(container.name)) return completeCurrentStart(ctx, record)
  const problem = validateContainerConfig(ctx, record, container, image)
  if (problem) return reportStartFailure(ctx, record, container, problem, problem.message)
  const created = newContainer(ctx, record, container, image)
  const { uid } = record.pod.metadata
  recordEvent(ctx, record.pod, 'Normal', 'Created', 'Container created', fieldPathOf(record.pod, container.name))
  scheduleAfter(ctx, randomLatency(ctx, CONTAINER_START_TIME, 'start', created.id), {
    type: 'container/started',
    pod: uid,
    container: created.id,
  })
  const updated = { ...record, runtime: withContainer(record.runtime, created) }
  // A hook can prolong the sync or fail it, so it matters whether the PLEG sees the container before the sync ends.
  return container.lifecycle?.postStart ? scheduleRelist(ctx, updated) : updated
}

export function onContainerStarted(ctx: NodeContext, record: PodRecord, created: ContainerRecord): PodRecord {
  const container = containerNamed(record.pod, created.name)
  if (!container || created.state !== 'created') return record
  const context = contextOf(ctx, record, container, created)
  const lacksMemory = hasUnusableMemoryLimit(container) && !ctx.env.cluster?.().isReplayingWith('no-memory-minimums')
  const refusal = lacksMemory ? INIT_OOM_KILLED : mountError(context)
  if (refusal) return startFailed(ctx, record, container, created, refusal)
  const cachedStart = startFromCache(context)
  const problem = cachedStart ? undefined : containerStartError(context)
  if (problem) return startFailed(ctx, record, container, created, problem)
  recordEvent(ctx, record.pod, 'Normal', 'Started', 'Container started', fieldPathOf(record.pod, created.name))
  const running = completeResize(ctx, cachedStart ?? startProcess(context), created.name)
  const hook = container.lifecycle?.postStart
  return hook ? runHook(ctx, running, created, 'postStart', hook) : completeCurrentStart(ctx, running)
}

function startFailed(
  ctx: NodeContext,
  record: PodRecord,
  container: Container,
  created: ContainerRecord,
  problem: string,
): PodRecord {
  const message = `${RUNC_START_FAILED}: ${problem}`
  const failed: ContainerRecord = {
    ...created,
    state: 'exited',
    startedAt: -1,
    finishedAt: ctx.env.now,
    exitCode: 128,
    reason: 'StartError',
    message,
  }
  const recorded = { ...record, runtime: withContainer(record.runtime, failed) }
  return reportStartFailure(ctx, recorded, container, { reason: 'RunContainerError', message }, message)
}

export const onPostStartFinished = completeCurrentStart

/** Kills a container whose postStart hook failed. */
export function postStartFailed(
  ctx: NodeContext,
  record: PodRecord,
  container: ContainerRecord,
  message: string,
): PodRecord {
  const { step } = record.worker
  if (step?.kind !== 'starting') return record
  const path = fieldPathOf(record.pod, container.name)
  recordEvent(ctx, record.pod, 'Warning', 'FailedPostStartHook', 'PostStartHook failed', path)
  const failing = { reason: 'PostStartHookError', message }
  const hasPendingUpdate =
    record.worker.hasPendingUpdate || ctx.env.cluster?.().isReplayingWith('kept-back-off') === true
  const stopping = withWorker(record, { step: { ...step, failing }, hasPendingUpdate })
  return stopContainers(ctx, stopping, [{ container, message: 'FailedPostStartHook' }])
}

const isBackOff = ({ failure }: StartResult): boolean => failure?.reason === 'CrashLoopBackOff'

/** Finishes the sync after every queue entry has been tried. */
function finishStarts(ctx: NodeContext, record: PodRecord, results: readonly StartResult[]): PodRecord {
  let failures = record.failures
  for (const { container, failure } of results)
    if (getOwn(failures, container) !== failure) failures = withEntry(failures, container, failure)
  const updated = failures === record.failures ? record : { ...record, failures }
  if (results.some(isBackOff)) return completeWork(ctx, updated, backOffDelay(ctx, updated, results))
  if (results.some(({ failure }) => failure)) return completeWork(ctx, updated, errorDelay(ctx, updated))
  return completeAndRelist(ctx, updated)
}

/** The delay until the earliest backoff expires, capped at a minute before jitter. */
function backOffDelay(ctx: NodeContext, record: PodRecord, results: readonly StartResult[]): Millis {
  let shortest = minutes(1)
  for (const { container } of results.filter(isBackOff)) {
    const since = lastExited(record, container)?.finishedAt ?? ctx.env.now
    shortest = Math.min(shortest, timeLeft(getOwn(record.backOff, container), since, ctx.env.now))
  }
  return jittered(ctx, record, shortest)
}
