/** Images on a machine's disk: fetched once, then shared by every container that uses them. */

import type { RegistryImage } from '../../images/registry/image-content.ts'
import type { ImageReference } from '../../images/registry/image-reference.ts'
import { rememberedByText, rememberedWhile } from '../../std/remembered.ts'
import { getSorted, type Sorted, setSorted, sortedValues, visitSorted } from '../../std/sorted.ts'

export interface ImageOnDisk {
  readonly digest: string
  readonly repository: string
  /** `docker.io/library/nginx@sha256:…` */
  readonly imageId: string
  /** `docker.io/library/nginx:1.27`, in the order in which they came. */
  readonly names: readonly string[]
  readonly sizeBytes: number
  readonly content: RegistryImage
}

/** Whether any of an image's names is this one. */
function findNamed(images: Sorted<ImageOnDisk>, name: string): ImageOnDisk | undefined {
  let found: ImageOnDisk | undefined
  visitSorted(images, (image) => {
    if (image.names.includes(name)) found = image
    return found === undefined
  })
  return found
}

export const imageOnDisk = (images: Sorted<ImageOnDisk>, reference: ImageReference): ImageOnDisk | undefined =>
  reference.digest === undefined ? findNamed(images, reference.name) : getSorted(images, reference.digest)

/** Machines that fetched the same under the same name have one and the same. */
const fetched = rememberedWhile((content: RegistryImage, name: string): ImageOnDisk => {
  const { digest, sizeBytes, repository } = content
  return { digest, repository, imageId: `${repository}@${digest}`, names: [name], sizeBytes, content }
})

export function withImage(images: Sorted<ImageOnDisk>, content: RegistryImage, name: string): Sorted<ImageOnDisk> {
  const old = getSorted(images, content.digest)
  if (old?.names.includes(name)) return images
  return setSorted(images, content.digest, old ? { ...old, names: [...old.names, name] } : fetched(content, name))
}

/** As the Node's status lists them: the largest first, at most fifty. */
export const imagesBySize = (images: Sorted<ImageOnDisk>): readonly ImageOnDisk[] =>
  sortedValues(images)
    .sort((one, other) => other.sizeBytes - one.sizeBytes)
    .slice(0, 50)

const digestIn = rememberedByText((imageId) => imageId.slice(imageId.indexOf('@') + 1))

/** The image a container was made of, by what its status calls the image id. */
export const imageOf = (images: Sorted<ImageOnDisk>, imageId: string): ImageOnDisk | undefined =>
  getSorted(images, digestIn(imageId))
