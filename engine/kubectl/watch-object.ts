/**
 * Watches a single object, starting with its current state (a watch list). Used by `rollout status`, `wait` and
 * `delete`.
 *
 * Upstream: staging/src/k8s.io/client-go/tools/watch/until.go
 */
import type { TreeMap } from '../std/tree.ts'
import { treeAt } from '../std/tree.ts'
import { pathOf } from './discovery.ts'
import { isRefusal, type Refusal } from './refusal.ts'
import type { Session } from './session.ts'
import type { Target } from './targets.ts'
import { FIRST, type WatchEvent, watchOn } from './watch.ts'

export interface ObjectPlace {
  /** The path of the collection. */
  readonly path: string
  readonly name: string
  /** The last resourceVersion seen. Empty before the first poll. */
  readonly seen: string
}

export const placeOf = ({ resource, namespace, name }: Target): ObjectPlace => ({
  path: pathOf(resource, namespace || undefined),
  name,
  seen: '',
})

export interface ObjectNews {
  readonly events: readonly WatchEvent[]
  readonly place: ObjectPlace
}

const isNews = ({ type }: WatchEvent): boolean => type !== 'BOOKMARK'

/** Returns the object's events since the last poll. The first poll returns its current state. */
export function newsOf(session: Session, place: ObjectPlace): ObjectNews | Refusal {
  const news = watchOn(session, {
    path: place.path,
    query: {
      fieldSelector: `metadata.name=${place.name}`,
      ...(place.seen === '' ? FIRST : { allowWatchBookmarks: 'true' }),
      timeoutSeconds: '480',
    },
    accept: 'application/json',
    resourceVersion: place.seen,
  })
  if (isRefusal(news)) return news
  return { events: news.events.filter(isNews), place: { ...place, seen: news.place.resourceVersion } }
}

export const versionOf = (object: TreeMap): string => String(treeAt(object, 'metadata', 'resourceVersion') ?? '')
