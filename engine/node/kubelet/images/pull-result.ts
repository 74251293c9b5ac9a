/** Handles the end of an image pull: the waiting container is created or fails, and the next pull begins. */

import { type ImageReference, parseImage } from '../../../images/registry/image-reference.ts'
import { formatDuration } from '../../../std/duration.ts'
import { own } from '../../../std/own.ts'
import type { ImagePull } from '../../machine-state.ts'
import { type NodeContext, recordOf, storeRecord } from '../../node-context.ts'
import { scheduleNodeStatusUpdate } from '../../node-registration.ts'
import { type ImageOnDisk, imageOnDisk, withImage } from '../../runtime/image-store.ts'
import { evictionManager, noteImagePull } from '../eviction/state.ts'
import { nextBackOff } from '../kuberuntime/back-off.ts'
import { imageArrived, imageFailed } from '../kuberuntime/start-containers.ts'
import { type PodRecord, withEntry } from '../pod-record.ts'
import { fetchFor, recorderFor, startNextPull } from './image-manager.ts'

function dequeuePull(ctx: NodeContext, image: string): ImagePull | undefined {
  const { pulls } = ctx.machine
  if (pulls[0]?.image !== image) return undefined
  ctx.machine = { ...ctx.machine, pulls: pulls.slice(1) }
  return pulls[0]
}

export function onImagePulled(ctx: NodeContext, image: string): void {
  const first = dequeuePull(ctx, image)
  if (!first) return
  const reference = parseImage(image) as ImageReference
  const record = recordOf(ctx, first.pod)
  const fetched = fetchFor(ctx, record, first)
  const noSpace =
    'image' in fetched &&
    ctx.machine.eviction &&
    evictionManager().pullSpaceError(ctx.machine, fetched.image, reference.name)
  if (noSpace) {
    if (record) pullFailed(ctx, record, first, noSpace)
  } else if ('image' in fetched) {
    const images = withImage(ctx.machine.images, fetched.image, reference.name)
    if (images !== ctx.machine.images) ctx.machine = { ...ctx.machine, images }
    noteImagePull(ctx)
    scheduleNodeStatusUpdate(ctx)
    if (record) storeRecord(ctx, pullSucceeded(ctx, record, first, imageOnDisk(ctx.machine.images, reference)!))
  } else if (record) pullFailed(ctx, record, first, fetched.problem)
  startNextPull(ctx)
}

function pullSucceeded(ctx: NodeContext, record: PodRecord, first: ImagePull, image: ImageOnDisk): PodRecord {
  const took = formatDuration(ctx.at.now - first.startedAt!)
  const waited = formatDuration(ctx.at.now - first.askedAt)
  const message = `Successfully pulled image "${first.image}" in %s. Image size: ${image.sizeBytes} bytes.`
  recorderFor(ctx, record, first.container)('Normal', 'Pulled', message, `${took} (${waited} including waiting)`)
  const pullBackOff = withEntry(record.pullBackOff, first.image, undefined)
  return imageArrived(ctx, pullBackOff === record.pullBackOff ? record : { ...record, pullBackOff }, image)
}

function pullFailed(ctx: NodeContext, record: PodRecord, { image, container }: ImagePull, message: string): void {
  recorderFor(ctx, record, container)('Warning', 'Failed', `Failed to pull image "${image}": ${message}`)
  const before = own(record.pullBackOff, image)
  const entry = { ...nextBackOff(before, before?.updatedAt ?? ctx.at.now, ctx.at.now), cause: message }
  const held = { ...record, pullBackOff: withEntry(record.pullBackOff, image, entry) }
  storeRecord(ctx, imageFailed(ctx, held, { reason: 'ErrImagePull', message }))
}

export function onPullFailed(ctx: NodeContext, image: string, message: string): void {
  const first = dequeuePull(ctx, image)
  const record = first && recordOf(ctx, first.pod)
  if (first && record) pullFailed(ctx, record, first, message)
  startNextPull(ctx)
}
