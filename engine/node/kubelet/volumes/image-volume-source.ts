/** The contents and pull failures of image volumes. */
import type { Container, Pod, Volume } from '../../../api/types.generated.ts'
import { type Files, noFiles } from '../../../images/file-tree.ts'
import { imageFiles } from '../../../images/registry/image-files.ts'
import { isInvalidReference, parseImage } from '../../../images/registry/image-reference.ts'
import type { NodeContext } from '../../node-context.ts'
import { imageOnDisk } from '../../runtime/image-store.ts'
import type { Failure, StartResult } from '../pod-record.ts'
import { IMAGE_VOLUME_PREFIX } from './image-volume.ts'

/** Represents an image volume as a container, so that it can use the same pull logic. */
export function volumeAsContainer(pod: Pod, name: string): Container | undefined {
  const image = pod.spec.volumes?.find((volume) => volume.name === name.slice(IMAGE_VOLUME_PREFIX.length))?.image
  return image && { name, image: image.reference ?? '', ...(image.pullPolicy && { imagePullPolicy: image.pullPolicy }) }
}

/** The pull failure of an image volume that the container mounts. */
export const volumeFailure = ({ volumeMounts = [] }: Container, results: readonly StartResult[]): Failure | undefined =>
  results.findLast(
    ({ container, failure }) => failure && volumeMounts.some(({ name }) => container === IMAGE_VOLUME_PREFIX + name),
  )?.failure

export function filesOfImage({ machine }: NodeContext, { reference = '' }: NonNullable<Volume['image']>): Files {
  const named = parseImage(reference)
  return isInvalidReference(named) ? noFiles : imageFiles(imageOnDisk(machine.images, named)?.content)
}
