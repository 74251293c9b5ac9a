/**
 * Caches the result of a Service's last sync, so that the next one processes only the Pods that changed. Without the
 * cache all Pods are processed, with the same result.
 */

import type { Pod } from '../../api/types.generated.ts'
import { incrementalAggregate } from '../../client/incremental-aggregate.ts'
import type { Sorted } from '../../std/sorted.ts'
import { nodeTopologyIn } from './desired-endpoints.ts'
import type { EndpointSlice, Service } from './endpointslice.ts'
import type { SliceDraft } from './reconciler.ts'
import { podIndexQuery, selectsPod } from './selection.ts'
import type { PodChange } from './trigger-time.ts'

export interface SyncCache {
  /** The Service at the last sync. Undefined if the cache is invalid. */
  service: Service | undefined
  /** The slices that were left unchanged. `written` holds the others. */
  unchanged: readonly EndpointSlice[]
  written: readonly SliceDraft[]
  /** The Pod trigger times at the last sync. */
  times: Sorted<string> | undefined
  changes: PodChange[]
}

const newSyncCache = (): SyncCache => ({
  service: undefined,
  unchanged: [],
  written: [],
  times: undefined,
  changes: [],
})

export const syncCacheOf = incrementalAggregate<Service, Pod, SyncCache>({
  resource: 'pods',
  indexQuery: podIndexQuery,
  belongsTo: selectsPod,
  initialize: newSyncCache,
  update: (_, { changes }, before, after) => void changes.push({ before, after }),
  dependency: nodeTopologyIn,
})

const isWritten = (draft: SliceDraft, slice: EndpointSlice): boolean =>
  draft.endpoints === slice.endpoints &&
  draft.ports === slice.ports &&
  draft.addressType === slice.addressType &&
  draft.metadata.labels === slice.metadata.labels &&
  draft.metadata.ownerReferences === slice.metadata.ownerReferences

const areSlicesUnchanged = ({ unchanged, written }: SyncCache, slices: readonly EndpointSlice[]): boolean =>
  slices.length === unchanged.length + written.length &&
  unchanged.every((slice) => slices.includes(slice)) &&
  written.every((draft) => slices.some((slice) => isWritten(draft, slice)))

/** The Pod changes since the last sync, or undefined if a full sync is needed. */
export const changesSince = (
  cache: SyncCache,
  service: Service,
  slices: readonly EndpointSlice[],
  times: Sorted<string> | undefined,
): readonly PodChange[] | undefined =>
  cache.service === service && cache.times === times && areSlicesUnchanged(cache, slices) ? cache.changes : undefined

/** An undefined `service` invalidates the cache. */
export function saveSync(
  cache: SyncCache,
  service: Service | undefined,
  unchanged: readonly EndpointSlice[],
  written: readonly SliceDraft[],
  times: Sorted<string>,
): void {
  cache.service = service
  cache.unchanged = unchanged
  cache.written = written
  cache.times = times
  cache.changes = []
}
