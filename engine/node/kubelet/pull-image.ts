/**
 * The image manager: applies imagePullPolicy, pulls one image at a time, and backs off after failures.
 *
 * Upstream: pkg/kubelet/images/image_manager.go
 * Left out: verifying a Pod's access to an image pulled with another Pod's credentials; parallel pulls.
 */

import type { Container, Pod } from '../../api/types.generated.ts'
import { type ImageReference, isBadReference, parseImage } from '../../images/registry/image-reference.ts'
import { type Fetched, fetchConfigured, fetchImage, pullTime } from '../../images/registry/registry.ts'
import { rememberedByText } from '../../std/remembered.ts'
import { replaced } from '../../std/sorted.ts'
import type { Millis } from '../../std/time.ts'
import { standInOf } from '../programs/catalogue.ts'
import { type ImageOnDisk, imageOnDisk, withImage } from '../runtime/image-store.ts'
import type { Pull } from '../slice.ts'
import { after, around, record as recordEvent, recordOf, type Turn } from '../turn.ts'
import { timeLeft } from './back-off.ts'
import { fieldPathOf } from './container-kind.ts'
import type { Failure, PodRecord } from './pod-record.ts'
import { pullCredentials } from './pull-credentials.ts'

export type ImageAnswer =
  | { readonly is: 'here'; readonly image: ImageOnDisk }
  | { readonly is: 'waiting'; readonly record: PodRecord }
  | { readonly is: 'failed'; readonly record: PodRecord; readonly failure: Failure }

type Say = (type: 'Normal' | 'Warning', reason: string, message: string, filling?: string) => void

export const sayAbout =
  (turn: Turn, record: PodRecord, container: string): Say =>
  (type, reason, message, filling) =>
    recordEvent(turn, record.pod, type, reason, message, fieldPathOf(record.pod, container), filling)

/** Memoized, because this is a very frequent Event message. */
const alreadyHere = rememberedByText(
  (image) => `Container image "${image}" already present on machine and can be accessed by the pod`,
)

export function ensureImage(turn: Turn, record: PodRecord, container: Container): ImageAnswer {
  const image = container.image ?? ''
  const say = sayAbout(turn, record, container.name)
  const reference = parseImage(image)
  if (isBadReference(reference)) {
    const message = `Failed to apply default image tag "${image}": couldn't parse image name "${image}": ${reference.problem}`
    say('Warning', 'InspectFailed', message)
    return { is: 'failed', record, failure: { reason: 'InvalidImageName', message } }
  }
  const policy = container.imagePullPolicy ?? 'IfNotPresent'
  if (policy === 'Never') preload(turn, record.pod, reference, container)
  const present = imageOnDisk(turn.machine.images, reference)
  if (present && policy !== 'Always') {
    say('Normal', 'Pulled', alreadyHere(image))
    return { is: 'here', image: present }
  }
  if (policy === 'Never') {
    const message = `Container image "${image}" is not present with pull policy of Never`
    say('Warning', 'ErrImageNeverPull', message)
    return { is: 'failed', record, failure: { reason: 'ErrImageNeverPull', message } }
  }
  return pull(turn, record, container, image, say)
}

/** With stand-ins, an image that must not be pulled is taken to be on the node. */
function preload(turn: Turn, pod: Pod, reference: ImageReference, container: Container): void {
  const { machine } = turn
  if (machine.imageSettings?.unknownImages !== 'stand-in' && !standInOf(machine.imageSettings, pod, container)) return
  const fetched = fetchConfigured(reference, machine, container)
  if (fetched && 'image' in fetched && !imageOnDisk(machine.images, reference))
    turn.machine = { ...machine, images: withImage(machine.images, fetched.image, reference.name) }
}

function pull(turn: Turn, record: PodRecord, container: Container, image: string, say: Say): ImageAnswer {
  const entry = record.pullBackOff[image]
  if (entry && timeLeft(entry, entry.updatedAt, turn.at.now) > 0) {
    const text = `Back-off pulling image "${image}"`
    say('Normal', 'BackOff', text)
    const message = `${text}: ErrImagePull: ${entry.cause ?? ''}`
    return { is: 'failed', record, failure: { reason: 'ImagePullBackOff', message } }
  }
  say('Normal', 'Pulling', `Pulling image "${image}"`)
  const asked: Pull = {
    image,
    pod: record.pod.metadata.uid,
    container: container.name,
    askedAt: turn.at.now,
    startedAt: null,
  }
  turn.machine = { ...turn.machine, pulls: [...turn.machine.pulls, asked] }
  fetchNext(turn, record)
  return { is: 'waiting', record }
}

/** The duration of a pull that the registry rejects. */
const REFUSING: Millis = 60

/** The duration of a pull whose image is already present. */
const CHECKING: Millis = 20

const credentialsOf = (turn: Turn, asker: PodRecord | undefined, reference: ImageReference) =>
  asker?.pod.spec.imagePullSecrets && pullCredentials(turn, asker.pod, reference)

export function fetchFor(turn: Turn, asker: PodRecord | undefined, { image, container }: Pull): Fetched {
  const reference = parseImage(image) as ImageReference
  const { mirror, identity } = turn.machine
  return (
    fetchConfigured(reference, turn.machine, { name: container }) ??
    fetchImage(reference, mirror, credentialsOf(turn, asker, reference), identity.nameserver)
  )
}

/** Starts the first queued pull if none is running. `record` is the Pod that just queued one, if any. */
export function fetchNext(turn: Turn, record?: PodRecord): void {
  const { pulls } = turn.machine
  const first = pulls[0]
  if (!first || first.startedAt !== null) return
  turn.machine = { ...turn.machine, pulls: replaced(pulls, 0, { ...first, startedAt: turn.at.now }) }
  const asker = record?.pod.metadata.uid === first.pod ? record : recordOf(turn, first.pod)
  const reference = parseImage(first.image) as ImageReference
  const { images } = turn.machine
  const fetched = fetchFor(turn, asker, first)
  const purpose = ['pull', first.image, first.pod, turn.at.now] as const
  if ('problem' in fetched) {
    const delay = around(turn, REFUSING, ...purpose)
    after(turn, delay, { type: 'image/pullFailed', image: first.image, message: fetched.problem })
  } else {
    const here = imageOnDisk(images, { ...reference, digest: fetched.image.digest }) !== undefined
    const time = here ? CHECKING : pullTime(fetched.image)
    after(turn, around(turn, time, ...purpose), { type: 'image/pulled', image: first.image })
  }
}
