/**
 * Builds kube-proxy's view from the store as of its last watch event. It is memoized on the Services and
 * EndpointSlices, which keeps the derived rules cached too.
 */
import { collectionOf, type Store } from '../../etcd/store.ts'
import { sortedValues } from '../../std/sorted.ts'
import type { EndpointSlice, ProxyView, Service } from './objects.ts'

const views = new WeakMap<object, WeakMap<object, ProxyView>>()

export function proxyViewOf(store: Store): ProxyView {
  const services = collectionOf(store, 'services').objects
  const slices = collectionOf(store, 'endpointslices.discovery.k8s.io').objects
  const cached = views.get(services)?.get(slices)
  if (cached) return cached
  const view: ProxyView = {
    services: sortedValues(services) as Service[],
    endpointSlices: sortedValues(slices) as EndpointSlice[],
  }
  const perSlices = views.get(services) ?? new WeakMap<object, ProxyView>()
  views.set(services, perSlices.set(slices, view))
  return view
}
