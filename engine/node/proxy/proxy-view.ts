/**
 * Builds kube-proxy's view from the store as of its last watch event. It is memoized on the Services and
 * EndpointSlices, which keeps the derived rules cached too.
 */

import { collectionOf, type Store } from '../../etcd/store.ts'
import { type Cache, weakCache } from '../../std/cache.ts'
import { sortedValues } from '../../std/sorted.ts'
import type { EndpointSlice, ProxyView, Service } from './objects.ts'

const views = weakCache<object, Cache<object, ProxyView>>()

export function proxyViewOf(store: Store): ProxyView {
  const services = collectionOf(store, 'services').objects
  const slices = collectionOf(store, 'endpointslices.discovery.k8s.io').objects
  const cached = views.get(services)?.get(slices)
  if (cached) return cached
  const view: ProxyView = {
    services: sortedValues(services) as Service[],
    endpointSlices: sortedValues(slices) as EndpointSlice[],
  }
  const perSlices = views.get(services) ?? weakCache<object, ProxyView>()
  perSlices.set(slices, view)
  views.set(services, perSlices)
  return view
}
