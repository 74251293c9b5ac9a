/**
 * Reads the platforms of an image, and the configurations of those that nodes commonly have. It never asks for a layer.
 *
 * Upstream: the OCI image specification (index, manifest and configuration), and Docker's manifest version 2, schema 2
 * Left out: Docker's schema 1, and `os.version`
 */
import type { FoundImage, PlatformImage } from '../../../engine/check/model/applications/image-facts.ts'
import { DOCKER_HUB } from '../credentials.ts'
import { FetchFailure, unavailable } from '../failure.ts'
import { LIMITS } from '../limits.ts'
import type { Repository } from '../registry.ts'
import { loadDocument } from './documents.ts'
import type { ImageRun } from './image-repository.ts'

/** A JSON object from the registry. */
type Unchecked = Readonly<Record<string, unknown>>

const objectOf = (value: unknown): Unchecked =>
  typeof value === 'object' && value !== null ? (value as Unchecked) : {}

const textOf = (value: unknown): string => (typeof value === 'string' ? value : '')

const textsOf = (value: unknown): readonly string[] =>
  (Array.isArray(value) ? value : [value]).filter((item) => typeof item === 'string')

const CONFIG_TYPES = ['application/vnd.oci.image.config.v1+json', 'application/vnd.docker.container.image.v1+json']

const COMMON_ARCHITECTURES = ['amd64', 'arm64']

/** These bound the requests for an index whose entries name no platform. */
const MAX_INDEX_DEPTH = 2
const MAX_UNLABELLED_ENTRIES = 4

const platformOf = ({ os, architecture, variant }: Unchecked): PlatformImage => ({
  os: textOf(os),
  architecture: textOf(architecture),
  ...(textOf(variant) !== '' && { variant: textOf(variant) }),
})

const isNamed = ({ os, architecture }: PlatformImage): boolean => os !== '' && architecture !== ''

async function readManifest(run: ImageRun, repository: Repository, manifest: Unchecked): Promise<PlatformImage> {
  const { mediaType, digest } = objectOf(manifest.config)
  if (!CONFIG_TYPES.includes(textOf(mediaType)))
    throw unavailable(`${repository.name} sent a manifest without an image configuration`)
  const document = await loadDocument<Unchecked>(run, repository, 'blobs', digest)
  const { User, Entrypoint, Cmd, ExposedPorts, Env } = objectOf(document.config)
  const config = {
    user: textOf(User),
    entrypoint: textsOf(Entrypoint),
    cmd: textsOf(Cmd),
    exposedPorts: Object.keys(objectOf(ExposedPorts)),
    env: textsOf(Env),
  }
  return { ...platformOf(document), config }
}

interface IndexEntry {
  readonly digest: unknown
  readonly platform: PlatformImage
}

/** BuildKit lists attestations with the platform `unknown/unknown`. Other tools attach artifacts without a platform. */
function isAttachment({ platform, artifactType }: Unchecked): boolean {
  if (platform) return objectOf(platform).os === 'unknown'
  return artifactType !== undefined && !CONFIG_TYPES.includes(textOf(artifactType))
}

/** Docker Hub counts the manifest of each architecture as a pull, so only one is read there. */
function entriesToRead(repository: Repository, entries: readonly IndexEntry[]): readonly IndexEntry[] {
  const common = COMMON_ARCHITECTURES.flatMap(
    (name) => entries.find(({ platform }) => platform.os === 'linux' && platform.architecture === name) ?? [],
  )
  if (common.length === 0) return entries.slice(0, 1)
  return repository.host === DOCKER_HUB ? common.slice(0, 1) : common
}

async function readIndex(
  run: ImageRun,
  repository: Repository,
  descriptors: readonly unknown[],
  depth: number,
): Promise<readonly PlatformImage[]> {
  if (descriptors.length > LIMITS.imageIndexEntries)
    throw unavailable(`${repository.name} sent an index with more than ${LIMITS.imageIndexEntries} entries`)
  const entries = descriptors
    .map(objectOf)
    .filter((descriptor) => !isAttachment(descriptor))
    .map(({ digest, platform }): IndexEntry => ({ digest, platform: platformOf(objectOf(platform)) }))
  const labelled = entries.filter(({ platform }) => isNamed(platform))
  if (depth > MAX_INDEX_DEPTH || entries.length - labelled.length > MAX_UNLABELLED_ENTRIES)
    throw unavailable(
      `${repository.name} sent an index that is nested too deeply, or has too many entries without a platform`,
    )
  const toRead = entriesToRead(repository, labelled)
  const readEntry = async (entry: IndexEntry): Promise<readonly PlatformImage[]> => {
    if (!isNamed(entry.platform)) return (await readImage(run, repository, entry.digest, depth + 1)).platforms
    if (!toRead.includes(entry)) return [entry.platform]
    try {
      const { platforms } = await readImage(run, repository, entry.digest, depth + 1)
      return [{ ...entry.platform, config: platforms[0]?.config }]
    } catch (error) {
      // A mirror may hold the whole index, but the image of only one platform.
      if (entry !== toRead[0] && error instanceof FetchFailure && error.state === 'not-found') return [entry.platform]
      throw error
    }
  }
  return (await Promise.all(entries.map(readEntry))).flat()
}

type ImageContents = Pick<FoundImage, 'platforms' | 'isSingleManifest'>

async function readImage(
  run: ImageRun,
  repository: Repository,
  digest: unknown,
  depth: number,
): Promise<ImageContents> {
  const document = await loadDocument<Unchecked>(run, repository, 'manifests', digest)
  if (Array.isArray(document.manifests))
    return { platforms: await readIndex(run, repository, document.manifests, depth) }
  return { isSingleManifest: true, platforms: [await readManifest(run, repository, document)] }
}

/** Findings and Events quote these names. */
const hasPrintableNames = ({ os, architecture, config }: PlatformImage): boolean =>
  [os, architecture, config?.user ?? ''].every((name) => /^\P{C}{0,256}$/u.test(name))

/**
 * Returns the platforms and the configurations of the image with this digest.
 *
 * It reads the configurations for Linux on `COMMON_ARCHITECTURES`, or else that of the first platform. Docker Hub
 * limits pulls, so only one configuration is read from it. To stay within that limit, users keep the cache and run
 * `docker login`. A later run then sends only one HEAD request for each tag.
 */
export async function describeImage(run: ImageRun, repository: Repository, digest: string): Promise<FoundImage> {
  const contents = await readImage(run, repository, digest, 1)
  if (!contents.platforms.every(isNamed)) throw unavailable(`${repository.name} sent an image that names no platform`)
  if (!contents.platforms.every(hasPrintableNames))
    throw unavailable(`${repository.name} sent an image with an invalid platform or user`)
  return { type: 'found', digest, ...contents }
}
