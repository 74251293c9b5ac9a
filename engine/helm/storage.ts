/**
 * Helm's Secrets storage driver: one Secret per release revision, holding the gzipped release in the same format as
 * Helm.
 *
 * Upstream: helm.sh/helm/v4/pkg/storage, pkg/release/v1
 * Left out: the other storage drivers (ConfigMaps, SQL, memory).
 */

import { HELM_RELEASE_SECRET_TYPE } from '../api/well-known-names.ts'
import { isKubectlError, messageOf } from '../kubectl/errors.ts'
import { requestObject } from '../kubectl/session.ts'
import { fail } from '../lang/go-template/errors.ts'
import { toJson, type ValueMap } from '../lang/go-template/values.ts'
import { decodeBase64, encodeBase64, textOfUtf8, utf8Bytes } from '../std/base64.ts'
import { type Limit, newBudget } from '../std/budget.ts'
import { cacheSlot } from '../std/cache.ts'
import { gunzip, gzip, isGzip } from '../std/gzip.ts'
import { isMap, type JsonObject, type JsonValue, jsonAtPath, toPlainJson } from '../std/json-value.ts'
import { parseStandardJson } from '../std/standard-json.ts'
import type { Chart, Files, Metadata } from './chart/chart.ts'
import { type HelmContext, requestOrUndefined } from './context.ts'
import type { Hook } from './manifests.ts'

export type ReleaseStatus =
  | 'deployed'
  | 'superseded'
  | 'failed'
  | 'uninstalled'
  | 'uninstalling'
  | 'pending-install'
  | 'pending-upgrade'
  | 'pending-rollback'

interface StoredFile {
  readonly name: string
  readonly data: string
}

export type Release = {
  readonly name: string
  readonly info: {
    readonly first_deployed: string
    readonly last_deployed: string
    readonly deleted?: string
    readonly description: string
    readonly status: ReleaseStatus
    readonly notes?: string
  }
  readonly chart: {
    readonly metadata: Metadata
    readonly lock: null
    readonly templates: readonly StoredFile[]
    readonly values: JsonObject
    readonly schema: string | null
    readonly files: readonly StoredFile[]
  }
  /** The user-supplied values. */
  readonly config?: JsonObject
  readonly manifest: string
  readonly hooks?: readonly Hook[]
  readonly version: number
  readonly namespace: string
  readonly apply_method: 'ssa'
}

const encodeFiles = (files: Files): readonly StoredFile[] =>
  Object.entries(files).map(([name, text]) => ({ name, data: encodeBase64(utf8Bytes(text)) }))

export const toStoredChart = ({ metadata, templates, values, schema, files }: Chart): Release['chart'] => ({
  metadata,
  lock: null,
  templates: encodeFiles(templates),
  values: toJson(values) as JsonObject,
  schema: schema === undefined ? null : encodeBase64(utf8Bytes(schema)),
  files: encodeFiles(files),
})

export const toStoredValues = (values: ValueMap): Pick<Release, 'config'> =>
  Object.keys(values).length > 0 ? { config: toPlainJson(toJson(values)) as JsonObject } : {}

const OWNER = 'owner=helm'

export const secretName = ({ name, version }: Pick<Release, 'name' | 'version'>): string =>
  `sh.helm.release.v1.${name}.v${version}`

/** Base64-encoded twice: once by Helm, and once as Secret data. */
const encodeRelease = (release: Release): string =>
  encodeBase64(utf8Bytes(encodeBase64(gzip(utf8Bytes(JSON.stringify(release))))))

const RELEASE_BYTES: Limit = { what: 'bytes of a Helm release, unpacked from its Secret', max: 32_000_000 }

const hasStrings = (value: JsonValue | undefined, ...keys: readonly string[]): boolean =>
  isMap(value) && keys.every((key) => typeof value[key] === 'string')

/** Helm omits an empty manifest. */
function releaseOf(value: JsonValue): Release | undefined {
  const isRelease =
    hasStrings(value, 'name') &&
    typeof jsonAtPath(value, 'version') === 'number' &&
    hasStrings(jsonAtPath(value, 'info'), 'status') &&
    hasStrings(jsonAtPath(value, 'chart', 'metadata'), 'name', 'version')
  return isRelease ? ({ manifest: '', ...(value as JsonObject) } as unknown as Release) : undefined
}

/** A command that waits reads the same release at every poll. */
const lastUnpacked = cacheSlot<{ readonly data: string; readonly text: string }>()

function unpack(data: string): string {
  const last = lastUnpacked.get()
  if (last?.data === data) return last.text
  const bytes = decodeBase64(textOfUtf8(decodeBase64(data)))
  const text = textOfUtf8((isGzip(bytes) ? gunzip(bytes, newBudget(RELEASE_BYTES)) : bytes) ?? [])
  return lastUnpacked.set({ data, text }).text
}

/** Returns undefined if the data is not a release, since any client can write to the Secret. */
export function decodeRelease(data: unknown): Release | undefined {
  if (typeof data !== 'string') return undefined
  const text = unpack(data)
  try {
    return releaseOf(parseStandardJson(text))
  } catch {
    return undefined
  }
}

export function releaseSecret(
  release: Release,
  timestampLabel: 'createdAt' | 'modifiedAt',
  nowUnix: number,
): JsonObject {
  const { name, version, namespace, info } = release
  const labels = {
    [timestampLabel]: String(Math.floor(nowUnix / 1000)),
    name,
    owner: 'helm',
    status: info.status,
    version: String(version),
  }
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: secretName(release), namespace, labels },
    type: HELM_RELEASE_SECRET_TYPE,
    data: { release: encodeRelease(release) },
  }
}

const secretsPath = (namespace: string): string => `/api/v1/namespaces/${namespace}/secrets`

export function createRelease(ctx: HelmContext, release: Release): void {
  const response = requestObject(ctx.session, {
    method: 'POST',
    path: secretsPath(release.namespace),
    body: releaseSecret(release, 'createdAt', ctx.session.client.nowUnix),
  })
  if (isKubectlError(response)) fail(`create: failed to create: ${messageOf(response)}`)
}

export function updateRelease(ctx: HelmContext, release: Release): void {
  const path = `${secretsPath(release.namespace)}/${secretName(release)}`
  const response = requestObject(ctx.session, {
    method: 'PUT',
    path,
    body: releaseSecret(release, 'modifiedAt', ctx.session.client.nowUnix),
  })
  if (isKubectlError(response)) fail(`update: failed to update: ${messageOf(response)}`)
}

export const withStatus = (
  release: Release,
  status: ReleaseStatus,
  description = release.info.description,
): Release => ({
  ...release,
  info: { ...release.info, status, description },
})

export const deleteRelease = (ctx: HelmContext, release: Release): void =>
  void requestOrUndefined(ctx, { method: 'DELETE', path: `${secretsPath(release.namespace)}/${secretName(release)}` })

/** Lists the release revisions in a namespace, or in all namespaces if it is undefined. */
export function listReleases(ctx: HelmContext, namespace: string | undefined, selector = ''): readonly Release[] {
  const path = namespace === undefined ? '/api/v1/secrets' : secretsPath(namespace)
  const list = requestOrUndefined(ctx, {
    method: 'GET',
    path,
    query: { labelSelector: [OWNER, selector].filter(Boolean).join(',') },
  })
  const items = (list?.items ?? []) as readonly JsonObject[]
  return items.flatMap(({ data }) => decodeRelease((data as JsonObject | undefined)?.release) ?? [])
}

const NOT_FOUND = 'release: not found'

/** A release's revisions, oldest first. Throws a `TemplateError` if there are none. */
export function historyOf(ctx: HelmContext, namespace: string, name: string): readonly Release[] {
  const found = listReleases(ctx, namespace, `name=${name}`)
  return found.length > 0 ? found.toSorted((a, b) => a.version - b.version) : fail(NOT_FOUND)
}

export const historyOrNone = (ctx: HelmContext, namespace: string, name: string): readonly Release[] =>
  listReleases(ctx, namespace, `name=${name}`).toSorted((a, b) => a.version - b.version)

/** Gets one revision. 0 means the latest. */
export function getRelease(ctx: HelmContext, namespace: string, name: string, version = 0): Release {
  if (version === 0) return historyOf(ctx, namespace, name).at(-1)!
  const path = `${secretsPath(namespace)}/${secretName({ name, version })}`
  const secret = requestOrUndefined(ctx, { method: 'GET', path })
  return decodeRelease((secret?.data as JsonObject | undefined)?.release) ?? fail(NOT_FOUND)
}
