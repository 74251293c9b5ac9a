/** Handles the end of an image pull: the waiting container is created or fails, and the next pull begins. */

import { type ImageReference, parseImage } from '../../images/registry/image-reference.ts'
import { formatDuration } from '../../std/duration.ts'
import type { ImagePull } from '../machine-state.ts'
import { type NodeContext, recordOf, storeRecord } from '../node-context.ts'
import { scheduleNodeStatusUpdate } from '../node-registration.ts'
import { type ImageOnDisk, imageOnDisk, withImage } from '../runtime/image-store.ts'
import { nextBackOff } from './back-off.ts'
import { fetchFor, recorderFor, startNextPull } from './image-manager.ts'
import { type PodRecord, withEntry } from './pod-record.ts'
import { imageArrived, imageFailed } from './start-containers.ts'

function dequeuePull(turn: NodeContext, image: string): ImagePull | undefined {
  const { pulls } = turn.machine
  if (pulls[0]?.image !== image) return undefined
  turn.machine = { ...turn.machine, pulls: pulls.slice(1) }
  return pulls[0]
}

export function onImagePulled(turn: NodeContext, image: string): void {
  const first = dequeuePull(turn, image)
  if (!first) return
  const reference = parseImage(image) as ImageReference
  const record = recordOf(turn, first.pod)
  const fetched = fetchFor(turn, record, first)
  if ('image' in fetched) {
    const images = withImage(turn.machine.images, fetched.image, reference.name)
    if (images !== turn.machine.images) turn.machine = { ...turn.machine, images }
    scheduleNodeStatusUpdate(turn)
    if (record) storeRecord(turn, pullSucceeded(turn, record, first, imageOnDisk(turn.machine.images, reference)!))
  } else if (record) pullFailed(turn, record, first, fetched.problem)
  startNextPull(turn)
}

function pullSucceeded(turn: NodeContext, record: PodRecord, first: ImagePull, image: ImageOnDisk): PodRecord {
  const took = formatDuration(turn.at.now - first.startedAt!)
  const waited = formatDuration(turn.at.now - first.askedAt)
  const message = `Successfully pulled image "${first.image}" in %s. Image size: ${image.sizeBytes} bytes.`
  recorderFor(turn, record, first.container)('Normal', 'Pulled', message, `${took} (${waited} including waiting)`)
  const pullBackOff = withEntry(record.pullBackOff, first.image, undefined)
  return imageArrived(turn, pullBackOff === record.pullBackOff ? record : { ...record, pullBackOff }, image)
}

function pullFailed(turn: NodeContext, record: PodRecord, { image, container }: ImagePull, message: string): void {
  recorderFor(turn, record, container)('Warning', 'Failed', `Failed to pull image "${image}": ${message}`)
  const before = record.pullBackOff[image]
  const entry = { ...nextBackOff(before, before?.updatedAt ?? turn.at.now, turn.at.now), cause: message }
  const held = { ...record, pullBackOff: withEntry(record.pullBackOff, image, entry) }
  storeRecord(turn, imageFailed(turn, held, { reason: 'ErrImagePull', message }))
}

export function onPullFailed(turn: NodeContext, image: string, message: string): void {
  const first = dequeuePull(turn, image)
  const record = first && recordOf(turn, first.pod)
  if (first && record) pullFailed(turn, record, first, message)
  startNextPull(turn)
}
