/**
 * Keeps one IPAddress object for each cluster IP of a Service, so that no address is allocated twice.
 *
 * Upstream: pkg/registry/core/service/ipallocator/ipallocator.go, storage/alloc.go
 * Left out: the repair controller for leaked addresses.
 */

import { type KubeObject, keyOf, type ManagedFieldsEntry } from '../api/object.ts'
import type { Service } from '../api/types.generated.ts'
import { IP_FAMILY_LABEL, IP_MANAGED_BY_LABEL } from '../api/well-known-names.ts'
import { getObject, put, remove, type Store } from '../etcd/store.ts'
import { nodePortsOf } from '../kinds/core/service/types.ts'
import type { SimulationContext } from '../std/at.ts'
import { randomUid } from '../std/draw.ts'
import { timestamp } from '../std/time.ts'
import { withAddressesReleased } from './allocation-round.ts'
import { indexRules } from './indexes.ts'

const ADDRESSES = 'ipaddresses.networking.k8s.io'

type WithAddresses = KubeObject & { readonly spec?: { readonly clusterIPs?: readonly string[] } }

const NO_ADDRESS = 'None'

const addressesOf = (service: KubeObject | undefined): readonly string[] =>
  ((service as WithAddresses | undefined)?.spec?.clusterIPs ?? []).filter(
    (address) => address && address !== NO_ADDRESS,
  )

const OWNED = {
  'f:metadata': {
    'f:labels': { '.': {}, 'f:ipaddress.kubernetes.io/ip-family': {}, 'f:ipaddress.kubernetes.io/managed-by': {} },
  },
  'f:spec': { 'f:parentRef': { '.': {}, 'f:name': {}, 'f:namespace': {}, 'f:resource': {} } },
}

/** The managedFields entry that gives kube-apiserver the fields of an IPAddress. */
const ownedSince = (time: string): ManagedFieldsEntry => ({
  manager: 'kube-apiserver',
  operation: 'Update',
  apiVersion: 'networking.k8s.io/v1',
  time,
  fieldsType: 'FieldsV1',
  fieldsV1: OWNED,
})

function addressObject(address: string, service: KubeObject, at: SimulationContext): KubeObject {
  const { namespace = '', name } = service.metadata
  return {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'IPAddress',
    metadata: {
      name: address,
      uid: randomUid(at.draw, ADDRESSES, address, service.metadata.uid),
      resourceVersion: '',
      creationTimestamp: timestamp(at.now),
      labels: {
        [IP_FAMILY_LABEL]: address.includes(':') ? 'IPv6' : 'IPv4',
        [IP_MANAGED_BY_LABEL]: 'ipallocator.k8s.io',
      },
      managedFields: [ownedSince(timestamp(at.now))],
    },
    spec: { parentRef: { resource: 'services', namespace, name } },
  } as KubeObject
}

function allocate(store: Store, address: string, service: KubeObject, at: SimulationContext): Store {
  if (getObject(store, ADDRESSES, address)) return store
  return put(store, indexRules, ADDRESSES, address, addressObject(address, service, at))[0]
}

const release = (store: Store, address: string): Store => remove(store, indexRules, ADDRESSES, address)

function hasReleased(old: Service, service: Service): boolean {
  const kept = [...addressesOf(service), ...nodePortsOf(service)]
  return [...addressesOf(old), ...nodePortsOf(old)].some((held) => !kept.includes(held))
}

/** Allocates a Service's new addresses and releases those it no longer has. */
export function syncServiceIps(
  store: Store,
  old: KubeObject | undefined,
  service: KubeObject,
  at: SimulationContext,
): Store {
  const before = addressesOf(old)
  const after = addressesOf(service)
  let next = store
  for (const address of after) if (!before.includes(address)) next = allocate(next, address, service, at)
  for (const address of before) if (!after.includes(address)) next = release(next, address)
  return old && hasReleased(old as Service, service as Service) ? withAddressesReleased(next, keyOf(service)) : next
}

export const releaseServiceIps = (store: Store, service: KubeObject): Store =>
  addressesOf(service).reduce(release, store)
