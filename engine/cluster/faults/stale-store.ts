/** Earlier states of the store, as an API server with a stale watch cache returns them. */
import type { ResourceName } from '../../api/object.ts'
import { indexRules } from '../../apiserver/indexes.ts'
import { applyChange, compactedTo, objectChangesSince, type Store, withoutChangeLog } from '../../etcd/store.ts'

/** The store at an earlier revision; undefined if that has been compacted. */
export function rewind(store: Store, revision: number): Store | undefined {
  const collections = objectChangesSince(store, revision)?.reduceRight(
    (later, { resource, key, before }) => applyChange(later, indexRules, resource, key, before),
    store.collections,
  )
  return collections && { ...withoutChangeLog(store), revision, collections }
}

/**
 * The store that a restarted controller lists from. Without a `revision`, it is the one before the latest creation or
 * deletion of a watched object, or the current one if the history has none.
 */
export function staleStoreFor(store: Store, watched: readonly ResourceName[], revision?: number): Store | undefined {
  if (revision !== undefined) return rewind(store, Math.min(revision, store.revision))
  const history = objectChangesSince(store, compactedTo(store)) ?? []
  const latest = history.findLast(({ resource, before, after }) => watched.includes(resource) && !(before && after))
  return rewind(store, latest ? latest.revision - 1 : store.revision)
}
