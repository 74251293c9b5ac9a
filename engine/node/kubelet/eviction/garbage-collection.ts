/**
 * Garbage collection of images and of the containers of terminated Pods. Every five minutes, a disk above the high
 * threshold loses unused images, least recently used first. Under disk pressure, the kubelet removes all unused images and
 * containers before it evicts a Pod.
 *
 * Upstream: pkg/kubelet/images/image_gc_manager.go, pkg/kubelet/kuberuntime/kuberuntime_gc.go
 * Left out: when an image was last used, for the time in which the disk was less than half full; the repetition of the
 * failure Events while nothing changes.
 */

import { isInvalidReference, parseImage } from '../../../images/registry/image-reference.ts'
import { getOwn } from '../../../std/own.ts'
import { deleteSorted, sortedValues } from '../../../std/sorted.ts'
import { type Millis, minutes } from '../../../std/time.ts'
import type { Machine } from '../../machine-state.ts'
import { type NodeContext, recordEvent, storeRecord } from '../../node-context.ts'
import { nodeReference, registeredNodeReference, scheduleNodeStatusUpdate } from '../../node-registration.ts'
import { type ImageOnDisk, imageOf, imageOnDisk } from '../../runtime/image-store.ts'
import { freeDisk } from '../../runtime/node-usage.ts'
import { recordsIn } from '../compact-pod.ts'
import { containersOf, initContainersOf } from '../kuberuntime/container-kind.ts'
import { isFinished, type PodRecord } from '../pod-record.ts'
import { withoutContainers } from './local-storage.ts'
import { settingsOf, UNPACKED_RATIO } from './state.ts'
import type { EvictionState, ImageRecord } from './types.ts'

export const IMAGE_GC_PERIOD: Millis = minutes(5)

/** The images of a Pod's containers, including exited ones, and those that it is about to use. */
function imagesOfPod({ images }: Machine, record: PodRecord): readonly (ImageOnDisk | undefined)[] {
  const { pod, runtime } = record
  const names = [
    ...[...initContainersOf(pod), ...containersOf(pod)].map(({ image }) => image),
    ...(pod.spec.volumes ?? []).map(({ image }) => image?.reference),
  ]
  const references = isFinished(record) ? [] : names.flatMap((name) => (name ? parseImage(name) : []))
  return [
    ...runtime.containers.map(({ imageDigest }) => imageOf(images, imageDigest)),
    ...references.map((reference) => (isInvalidReference(reference) ? undefined : imageOnDisk(images, reference))),
  ]
}

/** Updates the records of the images. New ones are taken to have been there since `detectedAt`. */
export function detectImages(machine: Machine, old: EvictionState['images'], now: Millis, detectedAt = now) {
  const used = new Set(recordsIn(machine).flatMap((record) => imagesOfPod(machine, record)))
  const entries = sortedValues(machine.images).map((image): [string, ImageRecord] => {
    const before = getOwn(old, image.digest) ?? { detectedAt, unusedSince: detectedAt }
    const isKept = used.has(image) || image.repository.endsWith('/pause')
    return [image.digest, { detectedAt: before.detectedAt, ...(!isKept && { unusedSince: before.unusedSince ?? now }) }]
  })
  return Object.fromEntries(entries)
}

interface UnusedImage extends Required<ImageRecord> {
  readonly image: ImageOnDisk
}

const unusedImages = (machine: Machine, records: EvictionState['images']): readonly UnusedImage[] =>
  sortedValues(machine.images)
    .flatMap((image) => {
      const { detectedAt = 0, unusedSince } = getOwn(records, image.digest) ?? {}
      return unusedSince === undefined ? [] : { image, detectedAt, unusedSince }
    })
    .sort((one, other) => one.unusedSince - other.unusedSince || one.detectedAt - other.detectedAt)

const removableImages = (machine: Machine, records: EvictionState['images'], now: Millis): readonly UnusedImage[] =>
  unusedImages(machine, records).filter(({ detectedAt }) => now - detectedAt >= settingsOf(machine).imageGc.minAge)

/** Removes images until `bytes` are freed, and returns the bytes freed. */
function removeImages(ctx: NodeContext, candidates: readonly UnusedImage[], bytes = Number.POSITIVE_INFINITY): number {
  let freed = 0
  for (const { image } of candidates) {
    if (freed >= bytes) break
    ctx.machine = { ...ctx.machine, images: deleteSorted(ctx.machine.images, image.digest) }
    freed += Math.round(image.sizeBytes * UNPACKED_RATIO)
    scheduleNodeStatusUpdate(ctx)
  }
  return freed
}

const podsWithDeadContainers = (machine: Machine): readonly PodRecord[] =>
  recordsIn(machine).filter((record) => isFinished(record) && record.runtime.containers.length > 0)

export const canReclaimDisk = (machine: Machine, { images }: EvictionState, now: Millis): boolean =>
  podsWithDeadContainers(machine).length > 0 || removableImages(machine, images, now).length > 0

export function reclaimDisk(ctx: NodeContext, { images }: EvictionState): void {
  const { now } = ctx.env
  for (const record of podsWithDeadContainers(ctx.machine)) storeRecord(ctx, withoutContainers(record))
  removeImages(ctx, removableImages(ctx.machine, detectImages(ctx.machine, images, now), now))
}

const usagePercent = (machine: Machine): number =>
  100 - Math.floor((freeDisk(machine) * 100) / machine.capacity.ephemeralBytes)

/** A high threshold of 100 turns image garbage collection off. */
function isAboveHighThreshold(machine: Machine): boolean {
  const { high } = settingsOf(machine).imageGc
  return high < 100 && usagePercent(machine) >= high
}

/** Only a repeated failure is reported as ImageGCFailed. */
const REPORTED_FAILURES = 2

/** The earliest time at which image garbage collection would have an effect. */
export function imageGcDueAt(machine: Machine, state: EvictionState, now: Millis): Millis | undefined {
  const unused = unusedImages(machine, state.images)
  const { maxAge } = settingsOf(machine).imageGc
  const canAct = unused.length > 0 || state.imageGcFailures < REPORTED_FAILURES
  if (canAct && isAboveHighThreshold(machine)) return now
  return maxAge > 0 && unused[0] ? unused[0].unusedSince + maxAge : undefined
}

function formatSize(bytes: number): string {
  const power = Math.min(4, Math.max(1, Math.floor(Math.log2(bytes) / 10)))
  return `${(bytes / 1024 ** power).toFixed(1)} ${'KMGT'[power - 1]}iB`
}

/** Runs one periodic collection, and returns the number of consecutive failures. */
export function collectImages(ctx: NodeContext, { images, imageGcFailures }: EvictionState): number {
  const { now } = ctx.env
  const { low, maxAge } = settingsOf(ctx.machine).imageGc
  const expired = unusedImages(ctx.machine, images).filter(({ unusedSince }) => now - unusedSince >= maxAge)
  if (maxAge > 0) removeImages(ctx, expired)
  if (!isAboveHighThreshold(ctx.machine)) return 0
  const percent = usagePercent(ctx.machine)
  const capacity = ctx.machine.capacity.ephemeralBytes
  const bytesToFree = (capacity * (100 - low)) / 100 - freeDisk(ctx.machine)
  const freed = removeImages(ctx, removableImages(ctx.machine, images, now), bytesToFree)
  if (freed >= bytesToFree) return 0
  const message = `Insufficient free disk space on the node's image filesystem (${percent}% of ${formatSize(capacity)} used). Failed to free sufficient space by deleting unused images (freed ${freed} bytes). Investigate disk usage, as it could be used by active images, logs, volumes, or other data.`
  recordEvent(ctx, nodeReference(ctx), 'Warning', 'FreeDiskSpaceFailed', message)
  if (imageGcFailures > 0) recordEvent(ctx, registeredNodeReference(ctx), 'Warning', 'ImageGCFailed', message)
  return imageGcFailures + 1
}
