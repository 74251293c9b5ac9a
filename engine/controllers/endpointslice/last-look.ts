/**
 * Caches the result of a Service's last sync, so that the next one processes only the Pods that changed. Without the
 * cache all Pods are processed, with the same result.
 */
import { following } from '../../client/following.ts'
import type { Pod } from '../../kinds/core/pod/pod-state.ts'
import type { Sorted } from '../../std/sorted.ts'
import type { EndpointSlice, Service } from './endpointslice.ts'
import { podsFoundBy, selectsPod } from './selection.ts'
import type { Drafted } from './slices.ts'
import type { PodChange } from './trigger-time.ts'
import { placesIn } from './wanted.ts'

export interface LastLook {
  /** The Service at the last sync. Undefined if the cache is invalid. */
  service: Service | undefined
  /** The slices that were left unchanged. `written` holds the others. */
  unchanged: readonly EndpointSlice[]
  written: readonly Drafted[]
  /** The Pod trigger times at the last sync. */
  times: Sorted<string> | undefined
  changes: PodChange[]
}

const newLook = (): LastLook => ({
  service: undefined,
  unchanged: [],
  written: [],
  times: undefined,
  changes: [],
})

export const lastLookAt = following<Service, Pod, LastLook>({
  resource: 'pods',
  found: podsFoundBy,
  isAbout: selectsPod,
  begin: newLook,
  change: (_, { changes }, before, after) => void changes.push({ before, after }),
  basis: placesIn,
})

const isWritten = (draft: Drafted, slice: EndpointSlice): boolean =>
  draft.endpoints === slice.endpoints &&
  draft.ports === slice.ports &&
  draft.addressType === slice.addressType &&
  draft.metadata.labels === slice.metadata.labels &&
  draft.metadata.ownerReferences === slice.metadata.ownerReferences

const areAsLeft = ({ unchanged, written }: LastLook, slices: readonly EndpointSlice[]): boolean =>
  slices.length === unchanged.length + written.length &&
  unchanged.every((slice) => slices.includes(slice)) &&
  written.every((draft) => slices.some((slice) => isWritten(draft, slice)))

/** The Pod changes since the last sync, or undefined if a full sync is needed. */
export const changesSince = (
  last: LastLook,
  service: Service,
  slices: readonly EndpointSlice[],
  times: Sorted<string> | undefined,
): readonly PodChange[] | undefined =>
  last.service === service && last.times === times && areAsLeft(last, slices) ? last.changes : undefined

/** An undefined `service` invalidates the cache. */
export function leave(
  last: LastLook,
  service: Service | undefined,
  unchanged: readonly EndpointSlice[],
  written: readonly Drafted[],
  times: Sorted<string>,
): void {
  last.service = service
  last.unchanged = unchanged
  last.written = written
  last.times = times
  last.changes = []
}
