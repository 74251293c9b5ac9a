/** Handles the end of an image pull: the waiting container is created or fails, and the next pull begins. */

import { type ImageReference, parseImage } from '../../images/registry/image-reference.ts'
import { formatDuration } from '../../std/duration.ts'
import { nodeChanged } from '../node.ts'
import { type ImageOnDisk, imageOnDisk, withImage } from '../runtime/image-store.ts'
import type { Pull } from '../slice.ts'
import { keepRecord, recordOf, type Turn } from '../turn.ts'
import { nextBackOff } from './back-off.ts'
import { type PodRecord, withEntry } from './pod-record.ts'
import { fetchFor, fetchNext, sayAbout } from './pull-image.ts'
import { imageArrived, imageFailed } from './start-containers.ts'

function takeFirst(turn: Turn, image: string): Pull | undefined {
  const { pulls } = turn.machine
  if (pulls[0]?.image !== image) return undefined
  turn.machine = { ...turn.machine, pulls: pulls.slice(1) }
  return pulls[0]
}

export function onImagePulled(turn: Turn, image: string): void {
  const first = takeFirst(turn, image)
  if (!first) return
  const reference = parseImage(image) as ImageReference
  const record = recordOf(turn, first.pod)
  const fetched = fetchFor(turn, record, first)
  if ('image' in fetched) {
    const images = withImage(turn.machine.images, fetched.image, reference.name)
    if (images !== turn.machine.images) turn.machine = { ...turn.machine, images }
    nodeChanged(turn)
    if (record) keepRecord(turn, arrived(turn, record, first, imageOnDisk(turn.machine.images, reference)!))
  } else if (record) pullFailed(turn, record, first, fetched.problem)
  fetchNext(turn)
}

function arrived(turn: Turn, record: PodRecord, first: Pull, image: ImageOnDisk): PodRecord {
  const took = formatDuration(turn.at.now - first.startedAt!)
  const waited = formatDuration(turn.at.now - first.askedAt)
  const message = `Successfully pulled image "${first.image}" in %s. Image size: ${image.sizeBytes} bytes.`
  sayAbout(turn, record, first.container)('Normal', 'Pulled', message, `${took} (${waited} including waiting)`)
  const pullBackOff = withEntry(record.pullBackOff, first.image, undefined)
  return imageArrived(turn, pullBackOff === record.pullBackOff ? record : { ...record, pullBackOff }, image)
}

function pullFailed(turn: Turn, record: PodRecord, { image, container }: Pull, message: string): void {
  sayAbout(turn, record, container)('Warning', 'Failed', `Failed to pull image "${image}": ${message}`)
  const before = record.pullBackOff[image]
  const entry = { ...nextBackOff(before, before?.updatedAt ?? turn.at.now, turn.at.now), cause: message }
  const held = { ...record, pullBackOff: withEntry(record.pullBackOff, image, entry) }
  keepRecord(turn, imageFailed(turn, held, { reason: 'ErrImagePull', message }))
}

export function onPullFailed(turn: Turn, image: string, message: string): void {
  const first = takeFirst(turn, image)
  const record = first && recordOf(turn, first.pod)
  if (first && record) pullFailed(turn, record, first, message)
  fetchNext(turn)
}
