/** Finds a Service's EndpointSlices by their service-name label. */
import { SERVICE_NAME_LABEL } from '../../api/well-known-names.ts'
import { weakCache } from '../../std/cache.ts'
import { groupBy } from '../../std/group-by.ts'
import type { EndpointSlice, Service } from './objects.ts'

const NONE: readonly EndpointSlice[] = []

const byList = weakCache<readonly EndpointSlice[], ReadonlyMap<string, readonly EndpointSlice[]>>()

function byService(slices: readonly EndpointSlice[]): ReadonlyMap<string, readonly EndpointSlice[]> {
  const cached = byList.get(slices)
  if (cached) return cached
  const found = groupBy(slices, ({ metadata }) => `${metadata.namespace}/${metadata.labels?.[SERVICE_NAME_LABEL]}`)
  byList.set(slices, found)
  return found
}

/** The slices of one Service. The grouping is memoized on the list. */
export const slicesOf = (slices: readonly EndpointSlice[], { metadata }: Service): readonly EndpointSlice[] =>
  byService(slices).get(`${metadata.namespace}/${metadata.name}`) ?? NONE
