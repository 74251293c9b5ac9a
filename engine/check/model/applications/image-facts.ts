/** What the registries answered about images, with `--fetch-images`. The command asks, and the engine gets the answers as plain data. */
import type { Container } from '../../../api/types.generated.ts'
import { type ImageReference, isInvalidReference, parseImage } from '../../../images/registry/image-reference.ts'
import { getOwn } from '../../../std/own.ts'

export interface ImageToFetch extends ImageReference {
  /** Reports mask a part of the name, so it must not be sent to a registry. */
  readonly hasSecret?: boolean
}

/** The image for one platform. The names are those of the OCI image configuration. */
export interface PlatformImage {
  /** `linux` */
  readonly os: string
  /** `amd64` */
  readonly architecture: string
  /** `v7` */
  readonly variant?: string | undefined
  /** Undefined if the index lists the platform, but its configuration was not read. */
  readonly config?: ImageConfiguration | undefined
}

/** A field that the image does not set is empty. */
export interface ImageConfiguration {
  /** `1000`, `app`, `65532:65532` */
  readonly user: string
  readonly entrypoint: readonly string[]
  readonly cmd: readonly string[]
  /** `8080/tcp`, `53/udp`, `80` */
  readonly exposedPorts: readonly string[]
  /** `NAME=value` */
  readonly env: readonly string[]
}

export interface FoundImage {
  readonly type: 'found'
  /** The digest of what the reference names, which is an index or a manifest. */
  readonly digest: string
  /** The reference names a manifest and not an index. containerd pulls such an image without choosing a platform. */
  readonly isSingleManifest?: boolean | undefined
  /** Without attestations, whose platform is `unknown/unknown`. */
  readonly platforms: readonly PlatformImage[]
}

/** The registry says that the tag or digest does not exist. */
export interface MissingImage {
  readonly type: 'missing'
  /** The tags of the repository. Empty if the registry does not list them. */
  readonly tags: readonly string[]
  /** The registry says that the whole repository does not exist. */
  readonly lacksRepository?: boolean
}

/** The registry did not say whether the image exists. That is a gap in the coverage, and never an error. */
export interface UnknownImage {
  readonly type: 'unknown'
  /** A clause without credentials, which is only shown: `ghcr.io refused the login (401)`. */
  readonly reason: string
  /** The registry was not asked, because the name contains a secret. */
  readonly hasSecret?: boolean
}

export type ImageAnswer = FoundImage | MissingImage | UnknownImage

/** The answers by normalized reference, which is `ImageReference.name`: `docker.io/library/nginx:1.27`. */
export type ImageFacts = Readonly<Record<string, ImageAnswer>>

/** Undefined if no registry was asked, or if the container does not get its image from one. */
export function answerAbout(facts: ImageFacts, { image = '', imagePullPolicy }: Container): ImageAnswer | undefined {
  const reference = parseImage(image)
  return isInvalidReference(reference) || imagePullPolicy === 'Never' ? undefined : getOwn(facts, reference.name)
}
