/**
 * The interface of a describer, which turns an object and related API data into text, and the lookup of an object's
 * Events.
 */
import { MIRROR } from '../../kinds/core/pod/pod-state.ts'
import type { Millis } from '../../std/time.ts'
import { isList, type TreeMap, treeAt } from '../../std/tree.ts'
import { isRefusal, type Refusal } from '../refusal.ts'
import { ACCEPT_TYPED, ask, type Question, type Session } from '../session.ts'

export interface DescribeRequest {
  readonly session: Session
  readonly object: TreeMap
  readonly nowUnix: Millis
  readonly showEvents: boolean
  readonly chunk: string | undefined
}

/** Returns tab-separated text, before column alignment. */
export type Describe = (request: DescribeRequest) => string | Refusal

export const askTyped = (session: Session, path: string, query: Question['query'] = {}): TreeMap | Refusal =>
  ask(session, { method: 'GET', path, query, accept: ACCEPT_TYPED })

export const itemsIn = (list: TreeMap | Refusal): readonly TreeMap[] =>
  isRefusal(list) || !isList(list.items) ? [] : (list.items as readonly TreeMap[])

/** The field selector for an object's Events. A mirror Pod's Events carry the UID of its static Pod. */
function eventSelector(object: TreeMap, withKind: boolean): string {
  const metadata = object.metadata
  const parts = [
    `involvedObject.name=${String(treeAt(metadata, 'name'))}`,
    `involvedObject.namespace=${String(treeAt(metadata, 'namespace') ?? '')}`,
    ...(withKind ? [`involvedObject.kind=${String(object.kind)}`] : []),
    `involvedObject.uid=${String(treeAt(metadata, 'annotations', MIRROR) ?? treeAt(metadata, 'uid') ?? '')}`,
  ]
  return parts.join(',')
}

/** Lists an object's Events. Returns undefined if Events are disabled, and an empty list if the request fails. */
export function eventsAbout(
  { session, object, showEvents, chunk }: DescribeRequest,
  withKind = true,
): readonly TreeMap[] | undefined {
  if (!showEvents) return undefined
  const namespace = treeAt(object, 'metadata', 'namespace')
  const scope = typeof namespace === 'string' ? `/namespaces/${namespace}` : ''
  const list = askTyped(session, `/api/v1${scope}/events`, {
    fieldSelector: eventSelector(object, withKind),
    limit: chunk,
  })
  return isRefusal(list) ? [] : itemsIn(list)
}
