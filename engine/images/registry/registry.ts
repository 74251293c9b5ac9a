/**
 * The simulated container registries: resolves an image reference to an image or a pull error. Images that kubefold
 * does not know do not exist.
 *
 * Upstream: the OCI distribution API
 * Left out: layers shared between images, rate limits, platforms other than linux/amd64.
 */
import { part } from '../../std/part.ts'
import { remembered } from '../../std/remembered.ts'
import type { Millis } from '../../std/time.ts'
import { everydayImages } from './everyday-images.ts'
import type { RegistryImage } from './image-content.ts'
import type { ImageReference } from './image-reference.ts'
import type { ImageSettings } from './image-settings.ts'
import type { ImageUse } from './resolve-image.ts'

const seldom = part<typeof import('./seldom.ts')>('programs')

/** Pulls run at 60 MB/s, plus a fixed time for the registry round trips. */
const BYTES_PER_MILLI = 60_000
const ROUND_TRIPS: Millis = 400

export const pullTime = (image: RegistryImage): Millis =>
  image.pullMillis ?? ROUND_TRIPS + Math.round(image.sizeBytes / BYTES_PER_MILLI)

export interface Credentials {
  readonly username: string
  readonly password: string
}

export type Fetched = { readonly image: RegistryImage } | { readonly problem: string }

const matches = (image: RegistryImage, { tag, digest }: ImageReference): boolean =>
  digest === undefined ? image.tags.includes(tag ?? 'latest') : image.digest === digest

/** The result of looking up a reference in a registry. */
interface Held {
  readonly isRepository: boolean
  readonly image: RegistryImage | undefined
}

const heldOf = (images: readonly RegistryImage[] | undefined, reference: ImageReference): Held => ({
  isRepository: images !== undefined,
  image: images?.find((image) => matches(image, reference)),
})

/** Memoized, because public registries never change and all Pods of a template pull the same image. */
const heldInPublic = remembered((reference: ImageReference): Held => {
  const everyday = heldOf(everydayImages(reference.repository), reference)
  if (everyday.image) return everyday
  const { isRepository, image } = heldOf(seldom().publicImages(reference), reference)
  return { isRepository: everyday.isRepository || isRepository, image }
})

function heldAnywhere(reference: ImageReference, mirror: readonly RegistryImage[]): Held {
  const own = mirror.filter(({ repository }) => repository === reference.repository)
  return own.length > 0 ? heldOf(own, reference) : heldInPublic(reference)
}

const mayFetch = ({ account }: RegistryImage, credentials: Credentials | undefined): boolean =>
  !account || (account.username === credentials?.username && account.password === credentials.password)

/** Pulls from the registry that the reference names. */
export function fetchImage(
  reference: ImageReference,
  mirror: readonly RegistryImage[],
  credentials: Credentials | undefined,
  nameserver: string,
): Fetched {
  const { isRepository, image } = heldAnywhere(reference, mirror)
  if (image && mayFetch(image, credentials)) return { image }
  if (image) return seldom().refusal(reference, credentials)
  return isRepository ? seldom().notFound(reference) : seldom().unknown(reference, nameserver)
}

/** Applies the image settings to a pull. Returns undefined if the registries decide. */
export function fetchConfigured(
  reference: ImageReference,
  { mirror, imageSettings }: { readonly mirror: readonly RegistryImage[]; readonly imageSettings?: ImageSettings },
  use: ImageUse | undefined,
): Fetched | undefined {
  if (!imageSettings) return undefined
  const resolved = seldom().resolveImage(reference, imageSettings, use)
  if (resolved.is === 'unavailable') return resolved.cause === 'rule' ? seldom().notFound(reference) : undefined
  const isMirrored = mirror.some(({ repository }) => repository === reference.repository)
  return isMirrored && resolved.is !== 'described' ? undefined : { image: resolved.image }
}
