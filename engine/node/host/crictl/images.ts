/**
 * `crictl images` and `crictl pull`.
 *
 * Upstream: cmd/crictl/image.go of kubernetes-sigs/cri-tools 1.36
 */

import { isBadReference, parseImage } from '../../../images/registry/image-reference.ts'
import { fetchImage, pullTime } from '../../../images/registry/registry.ts'
import { sizeText } from '../../../std/rough.ts'
import { sortedValues } from '../../../std/sorted.ts'
import { nodeChanged } from '../../node.ts'
import { type ImageOnDisk, imageOnDisk, withImage } from '../../runtime/image-store.ts'
import type { Flags } from './line.ts'
import { type Answer, fail, imageId, type Question, say, sayLines, sayTable, shown, type Verb } from './question.ts'

/** Matches an image name against a repository with an optional tag. */
function isMeant(name: string, wanted: string | undefined): boolean {
  if (wanted === undefined) return true
  const reference = parseImage(wanted)
  if (isBadReference(reference)) return false
  return /:[^/]+$/.test(wanted) ? name === reference.name : withoutTag(name) === withoutTag(reference.name)
}

const withoutTag = (name: string): string => name.slice(0, name.lastIndexOf(':'))

const rowOf = (flags: Flags, { digest, sizeBytes }: ImageOnDisk, name: string): readonly string[] => [
  withoutTag(name),
  name.slice(name.lastIndexOf(':') + 1),
  ...(flags.has('digests') ? [shown(flags, digest)] : []),
  shown(flags, imageId(digest)),
  sizeText(sizeBytes, 3),
]

function listImages({ turn, flags, operands: [wanted] }: Question): Answer {
  const namesOf = ({ names }: ImageOnDisk) => names.filter((name) => isMeant(name, wanted))
  const found = sortedValues(turn.machine.images)
    .filter((image) => namesOf(image).length > 0)
    .sort((one, other) => (one.names[0]! < other.names[0]! ? -1 : 1))
  if (flags.has('quiet')) return sayLines(found.map(({ digest }) => imageId(digest)))
  const rows = found.flatMap((image) => namesOf(image).map((name) => rowOf(flags, image, name)))
  return sayTable([['IMAGE', 'TAG', ...(flags.has('digests') ? ['DIGEST'] : []), 'IMAGE ID', 'SIZE'], ...rows])
}

/** Stores the image and sleeps for the pull time. The command then runs again and reports the image as up to date. */
function pullImage(question: Question): Answer {
  const { turn, operands } = question
  const [name] = operands
  if (!name) return fail(question, 'image name cannot be empty')
  const reference = parseImage(name)
  if (isBadReference(reference)) return fail(question, `pulling image: ${reference.problem}`)
  const { images: known, mirror, identity } = turn.machine
  const there = imageOnDisk(known, reference)
  if (there) return say(`Image is up to date for ${imageId(there.digest)}\n`)
  const fetched = fetchImage(reference, mirror, undefined, identity.nameserver)
  if ('problem' in fetched) return fail(question, `pulling image: ${fetched.problem}`)
  turn.machine = { ...turn.machine, images: withImage(known, fetched.image, reference.name) }
  nodeChanged(turn)
  return { wakeAt: turn.at.now + pullTime(fetched.image) }
}

export const images: Verb = { flags: 'quiet,q digests no-trunc', answer: listImages }

export const pull: Verb = { flags: '', answer: pullImage }
