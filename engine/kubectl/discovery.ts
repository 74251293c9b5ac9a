/**
 * The discovery client and REST mapper. It fetches the server's resources, caches them on disk, and resolves names such
 * as `deploy`, `deployments.apps` and `all`.
 *
 * Upstream: staging/src/k8s.io/client-go/discovery, restmapper
 * Left out: the cache's TTL. The cache is refreshed when a lookup misses.
 */

import { memoize, memoizeByString } from '../std/cache.ts'
import { goQuote } from '../std/go-text.ts'
import { goJsonOf } from '../std/go-value.ts'
import { parsePlainJson } from '../std/json.ts'
import { isList, isMap, type JsonValue, jsonAtPath } from '../std/json-value.ts'
import { klogLine, type LogLevel } from '../std/klog.ts'
import { isKubectlError, type KubectlError, kubectlError, serverError } from './errors.ts'
import { baseDirectory } from './paths.ts'
import { KUBECTL_PID } from './request-log.ts'
import { connectionOfSession, type Session, send, statusOf, timeoutQuery, warn, writeStderr } from './session.ts'

/** A resource as the API serves it. */
export type Resource = {
  readonly group: string
  readonly version: string
  readonly plural: string
  readonly singular: string
  readonly kind: string
  readonly namespaced: boolean
  readonly shortNames: readonly string[]
  readonly categories: readonly string[]
  readonly verbs: readonly string[]
  readonly subresources: readonly { readonly name: string; readonly kind: string; readonly verbs: readonly string[] }[]
}

const DISCOVERY_ACCEPT =
  'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json;g=apidiscovery.k8s.io;v=v2beta1;as=APIGroupDiscoveryList,application/json'

const texts = (value: JsonValue | undefined): readonly string[] => (isList(value) ? (value as readonly string[]) : [])

function resourceOf(group: string, version: string, entry: JsonValue): Resource {
  const text = (...path: string[]): string => String(jsonAtPath(entry, ...path) ?? '')
  const subresources = jsonAtPath(entry, 'subresources')
  return {
    group,
    version,
    plural: text('resource'),
    singular: text('singularResource') || text('responseKind', 'kind').toLowerCase(),
    kind: text('responseKind', 'kind'),
    namespaced: text('scope') === 'Namespaced',
    shortNames: texts(jsonAtPath(entry, 'shortNames')),
    categories: texts(jsonAtPath(entry, 'categories')),
    verbs: texts(jsonAtPath(entry, 'verbs')),
    subresources: (isList(subresources) ? subresources : []).map((sub) => ({
      name: String(jsonAtPath(sub, 'subresource')),
      kind: String(jsonAtPath(sub, 'responseKind', 'kind') ?? ''),
      verbs: texts(jsonAtPath(sub, 'verbs')),
    })),
  }
}

function resourcesIn(document: unknown): readonly Resource[] {
  const groups = jsonAtPath(document, 'items')
  return (isList(groups) ? groups : []).flatMap((group) => {
    const versions = jsonAtPath(group, 'versions')
    return (isList(versions) ? versions : []).flatMap((version) => {
      const resources = jsonAtPath(version, 'resources')
      const name = String(jsonAtPath(group, 'metadata', 'name') ?? '')
      return (isList(resources) ? resources : []).map((entry) =>
        resourceOf(name, String(jsonAtPath(version, 'version')), entry),
      )
    })
  })
}

const cachePath = (session: Session, server: string): string => {
  const host = server.replace(/^https?:\/\//, '').replace(/[^\w.-]/g, '_')
  const directory = session.flags.text('cache-dir').replace('$HOME', session.client.env.HOME ?? '')
  return `${directory}/discovery/${host}/aggregated.json`
}

export const klog = (session: Session, level: LogLevel, where: string, text: string): void =>
  writeStderr(session, klogLine(level, session.client.nowUnix, where, text, KUBECTL_PID))

/** Logs the error that client-go prints for each discovery attempt that cannot reach the server. */
export function logDiscoveryError(session: Session, error: KubectlError): void {
  if (error.origin !== 'network') return
  klog(session, 'E', 'memcache.go:381', `"Couldn't get current server API group list" err=${goQuote(error.message)}`)
}

/** The default discovery timeout. --request-timeout overrides it. */
const DISCOVERY_TIMEOUT = { timeout: '32s' }

function fetchResources(session: Session): readonly Resource[] | KubectlError {
  const documents: unknown[] = []
  for (const path of ['/api', '/apis']) {
    const response = send(session, {
      method: 'GET',
      path,
      query: { ...DISCOVERY_TIMEOUT, ...timeoutQuery(session) },
      accept: DISCOVERY_ACCEPT,
    })
    if (isKubectlError(response)) return response
    if (response.code >= 400) return serverError(statusOf(response))
    documents.push(response.body)
  }
  const resources = documents.flatMap(resourcesIn)
  writeCache(session, resources)
  session.state.hasFetchedDiscovery = true
  return resources
}

function writeCache(session: Session, resources: readonly Resource[]): void {
  const connection = connectionOfSession(session)
  if (isKubectlError(connection)) return
  const path = cachePath(session, connection.server)
  session.client.files.makeDirectory(baseDirectory(path))
  session.client.files.write(path, goJsonOf(resources, { keepOrder: true }))
  session.state.resources = resources
}

/** Memoized, because every kubectl invocation reads the same cache file. A damaged file is ignored. */
const parseCacheFile = memoizeByString((text): readonly Resource[] => {
  const resources = parsePlainJson(text) as JsonValue | undefined
  return isList(resources) && resources.every(isMap) ? (resources as unknown as readonly Resource[]) : []
})

function readCache(session: Session): readonly Resource[] | undefined {
  if (session.state.resources) return session.state.resources
  const connection = connectionOfSession(session)
  if (isKubectlError(connection)) return undefined
  const text = session.client.files.read(cachePath(session, connection.server))
  if (typeof text !== 'string') return undefined
  const resources = parseCacheFile(text)
  if (resources.length === 0) return undefined
  session.state.resources = resources
  return resources
}

/**
 * Returns all resources, from the cache if possible. `attempts` is the number of times client-go would try, which
 * determines how often a connection error is logged.
 */
export function discover(session: Session, attempts = 1): readonly Resource[] | KubectlError {
  const cached = readCache(session)
  if (cached) return cached
  const resources = fetchResources(session)
  if (isKubectlError(resources)) for (let i = 0; i < attempts; i++) logDiscoveryError(session, resources)
  return resources
}

/** Bypasses and refreshes the cache. */
export const refreshDiscovery = (session: Session): readonly Resource[] | KubectlError => fetchResources(session)

export const resourceName = ({ plural, group }: Resource): string => (group ? `${plural}.${group}` : plural)

/** `Deployment.apps` */
export const groupKind = ({ kind, group }: Resource): string => (group ? `${kind}.${group}` : kind)

export const groupVersion = ({ group, version }: { readonly group: string; readonly version: string }): string =>
  group ? `${group}/${version}` : version

/** Splits `apps/v1` into group and version. */
export function splitGroupVersion(apiVersion: string): { readonly group: string; readonly version: string } {
  const slash = apiVersion.indexOf('/')
  return slash < 0
    ? { group: '', version: apiVersion }
    : { group: apiVersion.slice(0, slash), version: apiVersion.slice(slash + 1) }
}

/** Keeps only the preferred version of each resource, which the server lists first. */
export const preferredOnly = memoize((resources: readonly Resource[]): readonly Resource[] => {
  const seen = new Map<string, Resource>()
  for (const resource of resources) {
    const key = `${resource.group}/${resource.plural}`
    if (!seen.has(key)) seen.set(key, resource)
  }
  return [...seen.values()]
})

/** Only short names are case-sensitive. */
const isNamed = ({ plural, singular, kind, shortNames }: Resource, name: string): boolean =>
  [plural, singular, kind.toLowerCase()].includes(name.toLowerCase()) || shortNames.includes(name)

interface PartialResource {
  readonly name: string
  readonly group?: string
  readonly version?: string
}

/** The possible interpretations of `deployments.v1.apps`, most specific first. */
function parseResourceArg(text: string): readonly PartialResource[] {
  const [name = '', first, ...rest] = text.split('.')
  if (first === undefined) return [{ name }]
  const exact = rest.length > 0 ? [{ name, version: first, group: rest.join('.') }] : []
  return [...exact, { name, group: [first, ...rest].join('.') }]
}

const matchesPartial = (resource: Resource, partial: PartialResource): boolean =>
  isNamed(resource, partial.name) &&
  (partial.version === undefined || resource.version === partial.version) &&
  (partial.group === undefined || resource.group === partial.group || resource.group.startsWith(`${partial.group}.`))

/** Upstream drops the version when it expands a short name. */
const preferredOf = (resources: readonly Resource[], { group, plural }: Resource): Resource | undefined =>
  resources.find((resource) => resource.group === group && resource.plural === plural)

export const findResource = (resources: readonly Resource[], text: string): Resource | undefined => {
  for (const partial of parseResourceArg(text)) {
    const exactPlural = resources.find(
      (resource) => resource.plural === partial.name && matchesPartial(resource, partial),
    )
    const found = exactPlural ?? resources.find((resource) => matchesPartial(resource, partial))
    if (found) return found.shortNames.includes(partial.name) ? preferredOf(resources, found) : found
  }
  return undefined
}

/** Warns if a short name is ambiguous. It resolves to the resource that the server lists first. */
function warnAmbiguousShortName(session: Session, resources: readonly Resource[], text: string): void {
  const named = resources.filter(({ shortNames }) => shortNames.includes(text))
  const isFullName = resources.some(({ plural, singular }) => plural === text || singular === text)
  const names = isFullName ? [] : [...new Set(named.map(resourceName))].slice(1)
  for (const name of names)
    warn(session, `short name ${goQuote(text)} could also match lower priority resource ${name}`)
}

/** Resolves a plural, singular, short name or kind, with an optional version and group. */
export function resourceFor(session: Session, text: string, attempts = 4): Resource | KubectlError {
  const resources = discover(session, attempts)
  if (isKubectlError(resources)) return resources
  warnAmbiguousShortName(session, resources, text)
  const [exact] = parseResourceArg(text)
  if (resources.some((resource) => matchesPartial(resource, exact!))) return findResource(resources, text)!
  const refreshed = session.state.hasFetchedDiscovery ? resources : refreshDiscovery(session)
  const found = isKubectlError(refreshed) ? undefined : findResource(refreshed, text)
  if (found) return found
  const { name, group } = parseResourceArg(text).at(-1)!
  return kubectlError(
    `the server doesn't have a resource type ${goQuote(name)}${group ? ` in group ${goQuote(group)}` : ''}`,
  )
}

/** The resource of an object's apiVersion and kind. */
export function resourceForKind(
  session: Session,
  apiVersion: string,
  kind: string,
): Resource | KubectlError | undefined {
  const { group, version } = splitGroupVersion(apiVersion)
  const matches = (resource: Resource): boolean =>
    resource.group === group && resource.version === version && resource.kind === kind
  const resources = discover(session)
  if (isKubectlError(resources)) return resources
  const found = resources.find(matches)
  if (found || session.state.hasFetchedDiscovery) return found
  const refreshed = refreshDiscovery(session)
  return isKubectlError(refreshed) ? refreshed : refreshed.find(matches)
}

/** Expands a category such as `all`, in the server's order. Undefined if there is no such category. */
export function expandCategory(session: Session, name: string): readonly string[] | KubectlError | undefined {
  const resources = discover(session)
  if (isKubectlError(resources)) return undefined
  const members = preferredOnly(resources).filter((resource) => resource.categories.includes(name))
  return members.length === 0 ? undefined : members.map(resourceName)
}

/** The path of a resource or of one object. */
export function pathOf(resource: Resource, namespace: string | undefined, name?: string, subresource?: string): string {
  const root = resource.group ? `/apis/${resource.group}/${resource.version}` : `/api/${resource.version}`
  const scope = resource.namespaced && namespace ? `/namespaces/${namespace}` : ''
  return [root + scope, resource.plural, name && encodeURI(name), subresource]
    .filter((part) => part !== undefined && part !== '')
    .join('/')
}
