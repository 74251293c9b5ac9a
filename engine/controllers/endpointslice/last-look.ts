/**
 * What is known from the last look at a Service: its slices were left with what they should hold, so that only Pods which have changed since
 * then need a look. Nobody can see this memory: without it every Pod is looked at, and the answer is the same.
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
  /** The Service as it was; undefined when nothing is known. */
  service: Service | undefined
  /** Slices that were right, and those that were to be written. */
  unchanged: readonly EndpointSlice[]
  written: readonly Drafted[]
  /** The times of Pods that had been seen. */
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

/** The Pods that changed since all was right; undefined when it is not known that it was. */
export const changesSince = (
  last: LastLook,
  service: Service,
  slices: readonly EndpointSlice[],
  times: Sorted<string> | undefined,
): readonly PodChange[] | undefined =>
  last.service === service && last.times === times && areAsLeft(last, slices) ? last.changes : undefined

/** Nothing is known when there is no Service to speak of. */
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
