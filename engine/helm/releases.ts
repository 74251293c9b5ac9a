/**
 * Helm's Secrets storage driver: one Secret per release revision, holding the gzipped release in the same format as
 * Helm.
 *
 * Upstream: helm.sh/helm/v4/pkg/storage, pkg/release/v1
 * Left out: the other storage drivers (ConfigMaps, SQL, memory).
 */
import { isRefusal, messageOf } from '../kubectl/refusal.ts'
import { ask } from '../kubectl/session.ts'
import { fail } from '../lang/go-template/fault.ts'
import { toTree, type ValueMap } from '../lang/go-template/values.ts'
import { decodeBase64, encodeBase64, textOfUtf8, utf8Bytes } from '../std/base64.ts'
import { gunzip, gzip, isGzip } from '../std/gzip.ts'
import { plainTree, type TreeMap } from '../std/tree.ts'
import type { Chart, Files, Metadata } from './chart/chart.ts'
import type { Hook } from './manifests.ts'
import { find, type Work } from './work.ts'

export type Status =
  | 'deployed'
  | 'superseded'
  | 'failed'
  | 'uninstalled'
  | 'uninstalling'
  | 'pending-install'
  | 'pending-upgrade'
  | 'pending-rollback'

interface KeptFile {
  readonly name: string
  readonly data: string
}

export interface Release {
  readonly name: string
  readonly info: {
    readonly first_deployed: string
    readonly last_deployed: string
    readonly deleted?: string
    readonly description: string
    readonly status: Status
    readonly notes?: string
  }
  readonly chart: {
    readonly metadata: Metadata
    readonly lock: null
    readonly templates: readonly KeptFile[]
    readonly values: TreeMap
    readonly schema: string | null
    readonly files: readonly KeptFile[]
  }
  /** The user-supplied values. */
  readonly config?: TreeMap
  readonly manifest: string
  readonly hooks?: readonly Hook[]
  readonly version: number
  readonly namespace: string
  readonly apply_method: 'ssa'
}

const kept = (files: Files): readonly KeptFile[] =>
  Object.entries(files).map(([name, text]) => ({ name, data: encodeBase64(utf8Bytes(text)) }))

export const keptChart = ({ metadata, templates, values, schema, files }: Chart): Release['chart'] => ({
  metadata,
  lock: null,
  templates: kept(templates),
  values: toTree(values) as TreeMap,
  schema: schema === undefined ? null : encodeBase64(utf8Bytes(schema)),
  files: kept(files),
})

export const keptValues = (values: ValueMap): Pick<Release, 'config'> =>
  Object.keys(values).length > 0 ? { config: plainTree(toTree(values)) as TreeMap } : {}

const OWNER = 'owner=helm'

export const secretName = ({ name, version }: Pick<Release, 'name' | 'version'>): string =>
  `sh.helm.release.v1.${name}.v${version}`

/** Base64-encoded twice: once by Helm, and once as Secret data. */
const packed = (release: Release): string =>
  encodeBase64(utf8Bytes(encodeBase64(gzip(utf8Bytes(JSON.stringify(release))))))

/** Returns undefined if the data is not a release, since any client can write to the Secret. */
function unpacked(data: unknown): Release | undefined {
  if (typeof data !== 'string') return undefined
  const bytes = decodeBase64(textOfUtf8(decodeBase64(data)))
  try {
    return JSON.parse(textOfUtf8((isGzip(bytes) ? gunzip(bytes) : bytes) ?? [])) as Release
  } catch {
    return undefined
  }
}

function secretOf(work: Work, release: Release, since: 'createdAt' | 'modifiedAt'): TreeMap {
  const { name, version, namespace, info } = release
  const labels = {
    [since]: String(Math.floor(work.session.client.nowUnix / 1000)),
    name,
    owner: 'helm',
    status: info.status,
    version: String(version),
  }
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: secretName(release), namespace, labels },
    type: 'helm.sh/release.v1',
    data: { release: packed(release) },
  }
}

const home = (namespace: string): string => `/api/v1/namespaces/${namespace}/secrets`

export function keep(work: Work, release: Release): void {
  const answer = ask(work.session, {
    method: 'POST',
    path: home(release.namespace),
    body: secretOf(work, release, 'createdAt'),
  })
  if (isRefusal(answer)) fail(`create: failed to create: ${messageOf(answer)}`)
}

export function update(work: Work, release: Release): void {
  const path = `${home(release.namespace)}/${secretName(release)}`
  const answer = ask(work.session, { method: 'PUT', path, body: secretOf(work, release, 'modifiedAt') })
  if (isRefusal(answer)) fail(`update: failed to update: ${messageOf(answer)}`)
}

export const told = (release: Release, status: Status, description = release.info.description): Release => ({
  ...release,
  info: { ...release.info, status, description },
})

export const forget = (work: Work, release: Release): void =>
  void find(work, { method: 'DELETE', path: `${home(release.namespace)}/${secretName(release)}` })

/** Lists the release revisions in a namespace, or in all namespaces if it is undefined. */
export function releasesIn(work: Work, namespace: string | undefined, selector = ''): readonly Release[] {
  const path = namespace === undefined ? '/api/v1/secrets' : home(namespace)
  const list = find(work, {
    method: 'GET',
    path,
    query: { labelSelector: [OWNER, selector].filter(Boolean).join(',') },
  })
  const items = (list?.items ?? []) as readonly TreeMap[]
  return items.flatMap(({ data }) => unpacked((data as TreeMap | undefined)?.release) ?? [])
}

const NOT_FOUND = 'release: not found'

/** A release's revisions, oldest first. Throws a fault if there are none. */
export function historyOf(work: Work, namespace: string, name: string): readonly Release[] {
  const found = releasesIn(work, namespace, `name=${name}`)
  return found.length > 0 ? found.toSorted((a, b) => a.version - b.version) : fail(NOT_FOUND)
}

export const historyOrNone = (work: Work, namespace: string, name: string): readonly Release[] =>
  releasesIn(work, namespace, `name=${name}`).toSorted((a, b) => a.version - b.version)

/** Gets one revision. 0 means the latest. */
export function releaseOf(work: Work, namespace: string, name: string, version = 0): Release {
  if (version === 0) return historyOf(work, namespace, name).at(-1)!
  const path = `${home(namespace)}/${secretName({ name, version })}`
  const secret = find(work, { method: 'GET', path })
  return unpacked((secret?.data as TreeMap | undefined)?.release) ?? fail(NOT_FOUND)
}
