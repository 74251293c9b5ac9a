/**
 * A polling watch client. No connection stays open; each poll returns the events after a resourceVersion, so the
 * watch's position is serializable.
 */
import { isList, isMap, type JsonObject, jsonAtPath } from '../std/json-value.ts'
import { isKubectlError, type KubectlError } from './errors.ts'
import { requestObject, type Session } from './session.ts'

export interface WatchCursor {
  readonly path: string
  readonly query: Readonly<Record<string, string | undefined>>
  readonly accept: string
  readonly resourceVersion: string
  /** The Table's column definitions, which only the first response includes. */
  readonly definitions?: readonly JsonObject[]
}

export interface WatchEvent {
  readonly type: string
  readonly object: JsonObject
}

export interface WatchBatch {
  readonly events: readonly WatchEvent[]
  readonly cursor: WatchCursor
}

/** The query parameters of a watch list: the existing objects are sent first, followed by a bookmark. */
export const INITIAL_EVENTS_QUERY = {
  allowWatchBookmarks: 'true',
  resourceVersionMatch: 'NotOlderThan',
  sendInitialEvents: 'true',
}

const versionOf = (object: JsonObject): string | undefined => {
  const own = jsonAtPath(object, 'metadata', 'resourceVersion')
  const row = jsonAtPath(object, 'rows', 0, 'object', 'metadata', 'resourceVersion')
  const version = typeof own === 'string' && own !== '' ? own : row
  return typeof version === 'string' && version !== '' ? version : undefined
}

/** Returns the new events and the cursor for the next poll. */
export function pollWatch(session: Session, cursor: WatchCursor): WatchBatch | KubectlError {
  const response = requestObject(session, {
    method: 'GET',
    path: cursor.path,
    query: { ...cursor.query, resourceVersion: cursor.resourceVersion || undefined, watch: 'true' },
    accept: cursor.accept,
  })
  if (isKubectlError(response)) return response
  const events = (isList(response.events) ? response.events : []).flatMap((event) => {
    const object = jsonAtPath(event, 'object')
    return isMap(object) ? [{ type: String(jsonAtPath(event, 'type')), object }] : []
  })
  const resourceVersion =
    events.map(({ object }) => versionOf(object)).findLast((version) => version !== undefined) ?? cursor.resourceVersion
  return { events, cursor: { ...cursor, resourceVersion } }
}
