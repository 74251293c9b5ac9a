/** The contents and pull failures of image volumes. */
import type { Container, Pod, Volume } from '../../api/types.generated.ts'
import { type Files, noFiles } from '../../images/file-tree.ts'
import { imageFiles } from '../../images/registry/image-files.ts'
import { isBadReference, parseImage } from '../../images/registry/image-reference.ts'
import { imageOnDisk } from '../runtime/image-store.ts'
import type { Turn } from '../turn.ts'
import { MARK } from './image-volume.ts'
import type { Failure, StartResult } from './pod-record.ts'

/** Represents an image volume as a container, so that it can use the same pull logic. */
export function volumeAsContainer(pod: Pod, name: string): Container | undefined {
  const image = pod.spec.volumes?.find((volume) => volume.name === name.slice(MARK.length))?.image
  return image && { name, image: image.reference ?? '', ...(image.pullPolicy && { imagePullPolicy: image.pullPolicy }) }
}

/** The pull failure of an image volume that the container mounts. */
export const volumeFailure = ({ volumeMounts = [] }: Container, results: readonly StartResult[]): Failure | undefined =>
  results.findLast(({ container, failure }) => failure && volumeMounts.some(({ name }) => container === MARK + name))
    ?.failure

export function filesOfImage({ machine }: Turn, { reference = '' }: NonNullable<Volume['image']>): Files {
  const named = parseImage(reference)
  return isBadReference(named) ? noFiles : imageFiles(imageOnDisk(machine.images, named)?.content)
}
