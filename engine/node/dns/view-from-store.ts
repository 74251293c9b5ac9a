/** Builds the CoreDNS view from the store as of its last watch event. Memoized on the underlying collections. */

import { collectionOf, type Store } from '../../etcd/store.ts'
import { weakCache } from '../../std/cache.ts'
import { sortedKeys, sortedValues } from '../../std/sorted.ts'
import type { EndpointSlice, Service } from '../proxy/objects.ts'
import type { DnsView } from './dns-view.ts'

interface CacheEntry {
  readonly slices: object
  readonly namespaces: object
  readonly view: DnsView
}

const byServices = weakCache<object, CacheEntry>()

export function dnsViewOf(store: Store): DnsView {
  const services = collectionOf(store, 'services').objects
  const slices = collectionOf(store, 'endpointslices.discovery.k8s.io').objects
  const namespaces = collectionOf(store, 'namespaces').objects
  const cached = byServices.get(services)
  if (cached?.slices === slices && cached.namespaces === namespaces && cached.view.serial === store.revision)
    return cached.view
  const view: DnsView = {
    services: sortedValues(services) as Service[],
    endpointSlices: sortedValues(slices) as EndpointSlice[],
    namespaces: sortedKeys(namespaces),
    serial: store.revision,
  }
  byServices.set(services, { slices, namespaces, view })
  return view
}
