/**
 * Pulls from and pushes to registries. The user is logged in to docker.io as `learner`.
 *
 * Upstream: github.com/containers/image (messages of podman 5.8)
 */

import { digestOf, type ImageContent, type RegistryImage } from '../../images/registry/image-content.ts'
import { type ImageReference, isBadReference, parseImage } from '../../images/registry/image-reference.ts'
import { fetchImage, pullTime } from '../../images/registry/registry.ts'
import type { Millis } from '../../std/time.ts'
import type { Said } from './build.ts'
import { fetchedImage, idOf, named, type OwnImage, shortId, sizeOf } from './own-image.ts'

const ACCOUNT = 'learner'

export interface Fetching {
  /** Images pushed by the user, in addition to the built-in ones. */
  readonly pushed: readonly RegistryImage[]
}

/** The blob IDs of an image's layers. */
export const blobsOf = ({ history }: OwnImage): readonly string[] =>
  history.flatMap(({ sizeBytes, by, at }) => (sizeBytes > 0 ? [idOf('blob', by, at, sizeBytes)] : []))

/** Progress output, which goes to stderr. */
const beside = (text: string, after: Millis = 0): Said => ({ text, isError: true, ...(after > 0 && { after }) })

const SIGNATURES = 'Getting image source signatures\n'

export function travelling(image: OwnImage, time: Millis): readonly Said[] {
  const blobs = blobsOf(image).map((blob) => `Copying blob ${shortId(blob)} done   | \n`)
  const config = `Copying config ${image.id.slice(0, 10)} done   | \nWriting manifest to image destination\n`
  return [beside(SIGNATURES), beside(blobs.join(''), time), beside(config)]
}

/** The manifest digest of a locally built image. */
export const manifestOf = (id: string): string => digestOf(`manifest ${id}`)

export interface Pulled {
  readonly images: readonly OwnImage[]
  readonly image?: OwnImage
  readonly said: readonly Said[]
}

export function fetchOwn(images: readonly OwnImage[], name: string, { pushed }: Fetching): Pulled {
  const reference = parseImage(name)
  if (isBadReference(reference)) return { images, said: [beside(`Error: ${reference.problem}\n`)] }
  const isShort = reference.registry === 'docker.io' && !name.startsWith('docker.io/')
  const short = name.replace(/:[^/]*$/, '')
  const resolving = `Resolving "${short}" using unqualified-search registries (/etc/containers/registries.conf)\n`
  const trying = beside(`${isShort ? resolving : ''}Trying to pull ${reference.name}...\n`)
  const fetched = fetchImage(reference, pushed, undefined, '172.18.0.1')
  if ('problem' in fetched) return { images, said: [trying] }
  const come = fetchedImage(fetched.image, reference.name)
  const image = images.find(({ id }) => id === come.id || manifestOf(id) === fetched.image.digest) ?? come
  return {
    images: named(images, image, reference.name),
    image,
    said: [trying, ...travelling(image, pullTime(fetched.image))],
  }
}

export const notFound = (name: string, { path, tag }: ImageReference): string => {
  const source = `unable to copy from source docker://${name}: initializing source docker://${name}`
  return `Error: ${source}: reading manifest ${tag} in docker.io/${path}: manifest unknown\n`
}

/** Converts a local image to its registry form. */
export function inRegistry(
  image: OwnImage,
  { repository, tag = 'latest' }: Pick<ImageReference, 'repository' | 'tag'>,
): RegistryImage {
  const content: ImageContent = image.content
  return { ...content, repository, tags: [tag], digest: manifestOf(image.id), sizeBytes: sizeOf(image) }
}

export interface Pushed {
  readonly said: readonly Said[]
  readonly image?: RegistryImage
}

export function push(image: OwnImage, to: string): Pushed {
  const reference = parseImage(to.replace(/^docker:\/\//, ''))
  if (isBadReference(reference)) return { said: [beside(`Error: ${reference.problem}\n`)] }
  const { repository, registry, path, tag = 'latest', name } = reference
  if (registry !== 'docker.io' || path.split('/')[0] !== ACCOUNT) {
    const why =
      registry === 'docker.io'
        ? `requested access to the resource is denied (you are logged in as ${ACCOUNT}, and may push docker.io/${ACCOUNT}/…)`
        : `kubefold has no registry ${registry}`
    const text = `Error: trying to reuse blob at destination: checking whether a blob exists in ${name}: ${why}\n`
    return { said: [beside(SIGNATURES), beside(text)] }
  }
  return { image: inRegistry(image, { repository, tag }), said: travelling(image, 300) }
}
