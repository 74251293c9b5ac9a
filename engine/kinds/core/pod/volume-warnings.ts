/**
 * API warnings for a Pod's volumes: deprecated plugins and overlapping file paths.
 *
 * Upstream: pkg/api/pod/warnings.go
 */
import type {
  ConfigMapVolumeSource,
  DownwardAPIVolumeSource,
  SecretVolumeSource,
  Volume,
  VolumeProjection,
} from '../../../api/types.generated.ts'
import { goQuote } from '../../../std/go-text.ts'

type Warnings = readonly string[]

const NONE: Warnings = []

/** Deprecated volume plugins, in upstream's order and with its spelling. */
const GONE: readonly (readonly [name: keyof Volume, shown: string, since: string])[] = [
  ['photonPersistentDisk', 'photonPersistentDisk', 'deprecated in v1.11, non-functional in v1.16+'],
  ['gitRepo', 'gitRepo', 'deprecated in v1.11, and disabled by default in v1.33+'],
  ['scaleIO', 'scaleIO', 'deprecated in v1.16, non-functional in v1.22+'],
  ['flocker', 'flocker', 'deprecated in v1.22, non-functional in v1.25+'],
  ['storageos', 'storageOS', 'deprecated in v1.22, non-functional in v1.25+'],
  ['quobyte', 'quobyte', 'deprecated in v1.22, non-functional in v1.25+'],
  ['glusterfs', 'glusterfs', 'deprecated in v1.25, non-functional in v1.26+'],
  ['cephfs', 'cephfs', 'deprecated in v1.28, non-functional in v1.31+'],
  ['rbd', 'rbd', 'deprecated in v1.28, non-functional in v1.31+'],
]

export const goneSources = (source: Readonly<Record<string, unknown>>, path: string): Warnings =>
  GONE.filter(([name]) => source[name] !== undefined).map(([, shown, since]) => `${path}.${shown}: ${since}`)

interface Placed {
  readonly path: string
  readonly said: string
}

const named = (what: string, name: string | undefined): string => `${what} ${goQuote(name ?? '')}`

/** The files of one projection source, in upstream's order. */
function placedBy(source: VolumeProjection): readonly Placed[] {
  const { secret, configMap, downwardAPI, serviceAccountToken } = source
  const items = (list: readonly { readonly path: string }[] | undefined, said: string): readonly Placed[] =>
    (list ?? []).map(({ path }) => ({ path, said }))
  return [
    ...items(secret?.items, named('Secret', secret?.name)),
    ...items(configMap?.items, named('ConfigMap', configMap?.name)),
    ...items(downwardAPI?.items, 'DownwardAPI'),
    ...(serviceAccountToken ? [{ path: serviceAccountToken.path, said: 'ServiceAccountToken' }] : []),
  ]
}

const overlaps = (a: string, b: string): boolean => a === b || a.startsWith(`${b}/`) || b.startsWith(`${a}/`)

/** Warns about each file that overlaps with a file of an earlier source. */
function inTheWay(volume: string, sources: readonly (readonly Placed[])[], kind = ''): Warnings {
  const before: Placed[] = []
  return sources.flatMap((placed) => {
    const warnings = placed.flatMap(({ path, said }) =>
      before
        .filter((other) => overlaps(path, other.path))
        .map((other) => {
          const [here, there] = kind ? [` (${said})`, ` (${other.said})`] : ['', '']
          const what = kind || said
          return `${named('volume', volume)} (${what}): overlapping paths: ${goQuote(path)}${here} with ${goQuote(other.path)}${there}`
        }),
    )
    before.push(...placed)
    return warnings
  })
}

const isEmptySource = (source: VolumeProjection): boolean => Object.keys(source).length === 0

/** Treats each file of a non-projected volume as its own source. */
const alone = (volume: string, source: VolumeProjection | undefined): Warnings =>
  source
    ? inTheWay(
        volume,
        placedBy(source).map((file) => [file]),
      )
    : NONE

const asProjection = (
  secret: SecretVolumeSource | undefined,
  configMap: ConfigMapVolumeSource | undefined,
  downwardAPI: DownwardAPIVolumeSource | undefined,
): VolumeProjection | undefined => {
  if (secret) return { secret: { name: secret.secretName ?? '', items: secret.items ?? [] } }
  if (configMap) return { configMap: { name: configMap.name ?? '', items: configMap.items ?? [] } }
  return downwardAPI && { downwardAPI: { items: downwardAPI.items ?? [] } }
}

export const overlapWarnings = (volumes: readonly Volume[]): Warnings =>
  volumes.flatMap(({ name, projected, secret, configMap, downwardAPI }) => {
    if (!projected) return alone(name, asProjection(secret, configMap, downwardAPI))
    const sources = projected.sources ?? []
    return [
      ...(sources.some(isEmptySource) ? [`${named('volume', name)} (Projected) has no sources provided`] : NONE),
      ...inTheWay(name, sources.map(placedBy), 'Projected'),
    ]
  })
