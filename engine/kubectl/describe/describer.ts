/**
 * The interface of a describer, which turns an object and related API data into text, and the lookup of an object's
 * Events.
 */
import { MIRROR_POD_ANNOTATION } from '../../api/well-known-names.ts'
import { isList, type JsonObject, jsonAtPath } from '../../std/json-value.ts'
import type { Millis } from '../../std/time.ts'
import { isKubectlError, type KubectlError } from '../errors.ts'
import { ACCEPT_TYPED, type RestRequest, requestObject, type Session } from '../session.ts'

export interface DescribeRequest {
  readonly session: Session
  readonly object: JsonObject
  readonly nowUnix: Millis
  readonly showEvents: boolean
  readonly chunk: string | undefined
}

/** Returns tab-separated text, before column alignment. */
export type Describer = (request: DescribeRequest) => string | KubectlError

export const getTyped = (session: Session, path: string, query: RestRequest['query'] = {}): JsonObject | KubectlError =>
  requestObject(session, { method: 'GET', path, query, accept: ACCEPT_TYPED })

export const itemsIn = (list: JsonObject | KubectlError): readonly JsonObject[] =>
  isKubectlError(list) || !isList(list.items) ? [] : (list.items as readonly JsonObject[])

/** The field selector for an object's Events. A mirror Pod's Events carry the UID of its static Pod. */
function eventSelector(object: JsonObject, withKind: boolean): string {
  const metadata = object.metadata
  const parts = [
    `involvedObject.name=${String(jsonAtPath(metadata, 'name'))}`,
    `involvedObject.namespace=${String(jsonAtPath(metadata, 'namespace') ?? '')}`,
    ...(withKind ? [`involvedObject.kind=${String(object.kind)}`] : []),
    `involvedObject.uid=${String(jsonAtPath(metadata, 'annotations', MIRROR_POD_ANNOTATION) ?? jsonAtPath(metadata, 'uid') ?? '')}`,
  ]
  return parts.join(',')
}

/** Lists an object's Events. Returns undefined if Events are disabled, and an empty list if the request fails. */
export function searchEvents(
  { session, object, showEvents, chunk }: DescribeRequest,
  withKind = true,
): readonly JsonObject[] | undefined {
  if (!showEvents) return undefined
  const namespace = jsonAtPath(object, 'metadata', 'namespace')
  const scope = typeof namespace === 'string' ? `/namespaces/${namespace}` : ''
  const list = getTyped(session, `/api/v1${scope}/events`, {
    fieldSelector: eventSelector(object, withKind),
    limit: chunk,
  })
  return isKubectlError(list) ? [] : itemsIn(list)
}
