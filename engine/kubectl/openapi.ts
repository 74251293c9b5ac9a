/**
 * The OpenAPI client. The v3 index lists one document per group version. Their URLs contain a content hash, so a
 * fetched document is cached indefinitely.
 *
 * Upstream: staging/src/k8s.io/client-go/openapi
 * Left out: documents in the disk cache. A cache file is only a marker; a process that does not have the document in
 * memory fetches it again.
 */
import { isList, type Tree, treeAt } from '../std/tree.ts'
import { baseDirectory } from './paths.ts'
import { isRefusal, type Refusal, refusedByServer } from './refusal.ts'
import { type Session, send, statusOf } from './session.ts'

const TIMEOUT = { timeout: '32s' }

export function openapiIndex(session: Session): unknown | Refusal {
  const response = send(session, {
    method: 'GET',
    path: '/openapi/v3',
    query: TIMEOUT,
    accept: 'application/json, */*',
  })
  if (isRefusal(response)) return response
  return response.code < 400 ? response.body : {}
}

/** Fetches the OpenAPI v2 document, which covers all groups. */
export function openapiWhole(session: Session): unknown | Refusal {
  const accept = 'application/com.github.proto-openapi.spec.v2@v1.0+protobuf'
  const response = send(session, { method: 'GET', path: '/openapi/v2', query: TIMEOUT, accept })
  if (isRefusal(response)) return response
  return response.code < 400 ? response.body : refusedByServer(statusOf(response))
}

/** The URL of a group version's document, or undefined if the server has none. */
export function documentAddress(index: unknown, group: string, version: string): string | undefined {
  const address = treeAt(index, 'paths', group ? `apis/${group}/${version}` : `api/${version}`, 'serverRelativeURL')
  return typeof address === 'string' ? address : undefined
}

const documents = new Map<string, unknown>()

const cacheFile = (session: Session, address: string): string => {
  const directory = session.flags.text('cache-dir').replace('$HOME', session.client.env.HOME ?? '')
  return `${directory}/http/${address.replace(/[^\w.-]/g, '_')}`
}

const parametersOf = (query: string): Readonly<Record<string, string>> =>
  Object.fromEntries(
    query
      .split('&')
      .filter(Boolean)
      .map((pair) => [pair.split('=')[0]!, pair.slice(pair.indexOf('=') + 1)]),
  )

export function openapiDocument(session: Session, address: string): unknown | Refusal {
  const file = cacheFile(session, address)
  const isKept = session.client.files.read(file) !== undefined
  if (isKept && documents.has(address)) return documents.get(address)
  const [path = '', query = ''] = address.split('?')
  const response = send(session, {
    method: 'GET',
    path,
    query: { ...parametersOf(query), ...TIMEOUT },
    accept: 'application/json',
  })
  if (isRefusal(response)) return response
  if (response.code >= 400) return refusedByServer(statusOf(response))
  if (!isKept) {
    session.client.files.makeDirectory(baseDirectory(file))
    session.client.files.write(file, 'kept')
  }
  documents.set(address, response.body)
  return response.body
}

/** Whether a document has a schema for the kind. */
export function describesKind(document: unknown, kind: string): boolean {
  const schemas = Object.values((treeAt(document, 'components', 'schemas') ?? {}) as Readonly<Record<string, Tree>>)
  return schemas.some((schema) => {
    const kinds = treeAt(schema, 'x-kubernetes-group-version-kind')
    return isList(kinds) && kinds.some((one) => treeAt(one, 'kind') === kind)
  })
}
