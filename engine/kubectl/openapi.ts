/**
 * The OpenAPI client. The v3 index lists one document per group version. Their URLs contain a content hash, so a
 * fetched document is cached indefinitely.
 *
 * Upstream: staging/src/k8s.io/client-go/openapi
 * Left out: documents in the disk cache. A cache file is only a marker; the document is read from the server
 * again, with a request that is marked as cached.
 */
import { isList, type JsonValue, jsonAtPath } from '../std/json-value.ts'
import { isKubectlError, type KubectlError, serverError } from './errors.ts'
import { baseDirectory } from './paths.ts'
import { type Session, send, statusOf } from './session.ts'

const TIMEOUT = { timeout: '32s' }

export function fetchOpenApiIndex(session: Session): unknown | KubectlError {
  const response = send(session, {
    method: 'GET',
    path: '/openapi/v3',
    query: TIMEOUT,
    accept: 'application/json, */*',
  })
  if (isKubectlError(response)) return response
  return response.code < 400 ? response.body : {}
}

/** Fetches the OpenAPI v2 document, which covers all groups. */
export function fetchOpenApiV2(session: Session): unknown | KubectlError {
  const accept = 'application/com.github.proto-openapi.spec.v2@v1.0+protobuf'
  const response = send(session, { method: 'GET', path: '/openapi/v2', query: TIMEOUT, accept })
  if (isKubectlError(response)) return response
  return response.code < 400 ? response.body : serverError(statusOf(response))
}

/** The URL of a group version's document, or undefined if the server has none. */
export function documentUrlOf(index: unknown, group: string, version: string): string | undefined {
  const url = jsonAtPath(index, 'paths', group ? `apis/${group}/${version}` : `api/${version}`, 'serverRelativeURL')
  return typeof url === 'string' ? url : undefined
}

const cacheFile = (session: Session, url: string): string => {
  const directory = session.flags.text('cache-dir').replace('$HOME', session.client.env.HOME ?? '')
  return `${directory}/http/${url.replace(/[^\w.-]/g, '_')}`
}

const parametersOf = (query: string): Readonly<Record<string, string>> =>
  Object.fromEntries(
    query
      .split('&')
      .filter(Boolean)
      .map((pair) => [pair.split('=')[0]!, pair.slice(pair.indexOf('=') + 1)]),
  )

export function fetchOpenApiDocument(session: Session, url: string): unknown | KubectlError {
  const file = cacheFile(session, url)
  const isCached = session.client.files.read(file) !== undefined
  const [path = '', query = ''] = url.split('?')
  const response = send(session, {
    method: 'GET',
    path,
    query: { ...parametersOf(query), ...TIMEOUT },
    accept: 'application/json',
    ...(isCached && { isCached }),
  })
  if (isKubectlError(response)) return response
  if (response.code >= 400) return serverError(statusOf(response))
  if (!isCached) {
    session.client.files.makeDirectory(baseDirectory(file))
    session.client.files.write(file, 'kept')
  }
  return response.body
}

/** Whether a document has a schema for the kind. */
export function describesKind(document: unknown, kind: string): boolean {
  const schemas = Object.values(
    (jsonAtPath(document, 'components', 'schemas') ?? {}) as Readonly<Record<string, JsonValue>>,
  )
  return schemas.some((schema) => {
    const kinds = jsonAtPath(schema, 'x-kubernetes-group-version-kind')
    return isList(kinds) && kinds.some((gvk) => jsonAtPath(gvk, 'kind') === kind)
  })
}
