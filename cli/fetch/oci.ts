/** Downloads Helm charts and other artifacts from an OCI registry. Every digest is verified. */
import type { ChartSource, OciSource } from '../../engine/check/model/files/remote-source.ts'
import { compileRe2 } from '../../engine/lang/regexp/re2.ts'
import { isGzip, unpack, unpackChart } from './archive.ts'
import { type Copy, sha256 } from './cache.ts'
import { DIGEST, verified } from './digest.ts'
import { notFound, unavailable } from './failure.ts'
import { bodyOf, jsonOf } from './http.ts'
import { LIMITS } from './limits.ts'
import { openRepository, type Repository } from './registry.ts'
import type { Session } from './session.ts'
import { listTags, TAG } from './tags.ts'
import { isExactVersion, selectVersion } from './versions.ts'

export const CHART_LAYER = 'application/vnd.cncf.helm.chart.content.v1.tar+gzip'
/** Helm before 3.7 pushed charts with this type. */
const OLD_CHART_LAYER = 'application/tar+gzip'

const MANIFEST_TYPES = [
  'application/vnd.oci.image.manifest.v1+json',
  'application/vnd.oci.image.index.v1+json',
  'application/vnd.docker.distribution.manifest.v2+json',
].join(', ')

interface Descriptor {
  readonly mediaType?: string
  readonly digest?: string
}

interface Manifest {
  readonly layers: readonly (Descriptor | null)[]
  readonly manifests: readonly (Descriptor | null)[]
}

/** A tag cannot contain `+`, so Helm writes `_`. */
const tagOf = (version: string): string => version.replaceAll('+', '_')

async function tagInRange(
  session: Session,
  repository: Repository,
  { semver, semverFilter, mediaType, isForFlux }: Partial<OciSource>,
  isChart = false,
): Promise<string> {
  const pattern = compileRe2(semverFilter ?? '')
  if ('problem' in pattern) throw notFound(`semverFilter is invalid: ${pattern.problem}`)
  const tags = await session.once(`tags ${repository.name}`, () => listTags(repository))
  const readsUnderscore = isChart || !isForFlux || mediaType === CHART_LAYER
  const matching = tags.filter((tag) => pattern.test(tag))
  const versions = readsUnderscore ? matching.map((tag) => tag.replaceAll('_', '+')) : matching
  return tagOf(selectVersion(versions, semver, repository.name, { isChart, isForFlux }))
}

interface ArtifactLayers extends Pick<Manifest, 'layers'> {
  /** The digest of the manifest or index that the reference names. */
  readonly digest: string
}

async function layersOf(repository: Repository, reference: string, isNested = false): Promise<ArtifactLayers> {
  const isDigest = DIGEST.test(reference)
  if (!isDigest && !TAG.test(reference)) throw notFound(`"${reference}" is not a valid tag or digest`)
  const response = await repository.get(`manifests/${reference}`, {
    accept: MANIFEST_TYPES,
    maxBytes: LIMITS.metadataBytes,
  })
  const body = bodyOf(response, `${repository.name} has no ${isDigest ? 'digest' : 'tag'} "${reference}"`)
  const { layers, manifests } = jsonOf<Manifest>(isDigest ? verified(body, reference) : body) ?? {}
  const digest = isDigest ? reference : `sha256:${sha256(body)}`
  if (Array.isArray(layers)) return { layers, digest }
  const first = String(manifests?.[0]?.digest)
  // The document is an index, whose first manifest has the layers.
  if (!isNested && DIGEST.test(first)) return { ...(await layersOf(repository, first, true)), digest }
  throw unavailable(`${repository.name} sent an invalid manifest`)
}

type LayerChoice = Pick<OciSource, 'mediaType' | 'isForFlux'>

function selectLayer(layers: Manifest['layers'], { mediaType, isForFlux }: LayerChoice): Descriptor | null | undefined {
  const ofType = (wanted: string): Descriptor | null | undefined => layers.find((one) => one?.mediaType === wanted)
  if (isForFlux) return mediaType ? ofType(mediaType) : layers[0]
  if (mediaType === CHART_LAYER) return ofType(CHART_LAYER) ?? ofType(OLD_CHART_LAYER)
  // The provenance file of a signed chart can be the first layer.
  return mediaType ? ofType(mediaType) : (ofType(CHART_LAYER) ?? layers[0])
}

async function pull(
  repository: Repository,
  reference: string,
  choice: LayerChoice,
  cached: Copy | undefined,
): Promise<Copy> {
  const { mediaType: type, isForFlux } = choice
  const { layers, digest } = await layersOf(repository, reference)
  const layer = selectLayer(layers, choice)
  if (!layer) throw notFound(`the artifact has no layer${type ? ` of type ${type}` : ''}`)
  const layerDigest = String(layer.digest)
  if (!DIGEST.test(layerDigest)) throw unavailable(`${repository.name} sent an invalid manifest`)
  // Flux writes the digest of the manifest into the version of a chart.
  const revision = isForFlux ? digest : layerDigest
  // A digest is cut to `sha256:` and 12 digits. The tag `1.2.3_build` is the version `1.2.3+build`.
  const version = DIGEST.test(reference)
    ? reference.slice(0, 19)
    : reference.replace(/(?<=^v?\d+\.\d+\.\d+[^_]*)_/, '+')
  if (cached?.revision === revision && cached.version === version) return cached
  const response = await repository.get(`blobs/${layerDigest}`, { maxBytes: LIMITS.downloadBytes })
  const archive = verified(bodyOf(response), layerDigest)
  if (isForFlux && !isGzip(archive)) {
    const which = type ? 'selected' : 'first'
    throw notFound(
      `Flux takes the ${which} layer, which is not a tar+gzip archive. Choose another with spec.layerSelector.mediaType`,
    )
  }
  const isChart = type === CHART_LAYER || layer.mediaType === CHART_LAYER
  return { version, revision, contents: isChart ? unpackChart(archive) : unpack(archive) }
}

/** Splits `oci://HOST/PATH:TAG@DIGEST`. */
function splitAddress(url: string): { address: string; tag: string | undefined; digest: string | undefined } {
  const [, address = url, tag, digest] = /^(oci:\/\/[^/]+\/[^:@]+)(?::([^@]+))?(?:@(.+))?$/.exec(url) ?? []
  return { address, tag, digest }
}

export async function fetchArtifact(session: Session, source: OciSource, cached: Copy | undefined): Promise<Copy> {
  const { address, tag, digest } = splitAddress(source.url)
  const repository = openRepository(session, address)
  const [tagged, pinned] = (source.tag || tag || 'latest').split('@')
  const reference =
    source.digest ||
    digest ||
    (source.semver ? await tagInRange(session, repository, source) : (pinned ?? tagOf(tagged!)))
  return pull(repository, reference, source, cached)
}

export async function fetchOciChart(
  session: Session,
  url: string,
  { version, isForFlux }: ChartSource,
  cached: Copy | undefined,
): Promise<Copy> {
  const { address, tag, digest } = splitAddress(url)
  const repository = openRepository(session, address)
  const [wanted, pinned = digest] = (version || tag || '').split('@')
  const reference =
    pinned ??
    (isExactVersion(wanted)
      ? tagOf(wanted!)
      : await tagInRange(session, repository, { semver: wanted, isForFlux }, true))
  return pull(repository, reference, { mediaType: CHART_LAYER }, cached)
}
