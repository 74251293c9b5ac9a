/** Invariants and liveness properties of EndpointSlices. */

import type { KubeObject } from '../api/object.ts'
import type { EndpointSlice, Service } from '../api/types.generated.ts'
import { SERVICE_NAME_LABEL } from '../api/well-known-names.ts'
import { storeOf, type World } from '../cluster/world.ts'
import { getObject, listObjects, objectsByIndex } from '../etcd/store.ts'
import { isPodReady } from '../kinds/core/pod/pod-state.ts'
import { always, eventually, type Property, type Violation } from '../search/property.ts'
import { getOwn } from '../std/own.ts'
import { minutes } from '../std/time.ts'
import { hasNodes } from './preconditions.ts'

const readyAddresses = (slices: readonly EndpointSlice[]): readonly string[] =>
  slices.flatMap(({ endpoints }) =>
    (endpoints ?? []).filter(({ conditions }) => conditions?.ready === true).flatMap(({ addresses }) => addresses),
  )

const readyCount = (slice: KubeObject | undefined): number =>
  slice ? readyAddresses([slice as EndpointSlice]).length : 0

function expectedAddresses(world: World, service: Service): readonly string[] {
  const selector = Object.entries(service.spec.selector ?? {})
  const pods = listObjects(storeOf(world), 'pods', service.metadata.namespace)
  return pods
    .filter(({ metadata }) => selector.every(([name, value]) => getOwn(metadata.labels, name) === value))
    .filter((pod) => isPodReady(pod) && pod.metadata.deletionTimestamp === undefined)
    .flatMap(({ status }) => status?.podIP ?? [])
}

function findViolations(world: World, service: Service): readonly Violation[] {
  const key = `${service.metadata.namespace}/${service.metadata.name}`
  const slices = objectsByIndex(storeOf(world), 'endpointslices.discovery.k8s.io', 'service', key)
  const [listed, expected] = [readyAddresses(slices), expectedAddresses(world, service)].map((list) =>
    [...new Set(list)].sort().join(', '),
  )
  return listed === expected
    ? []
    : [{ object: `Service ${key}`, message: `its EndpointSlices list [${listed}], its ready Pods are [${expected}]` }]
}

export const endpointSliceProperties: readonly Property[] = [
  always('an EndpointSlice has at most 100 endpoints and no duplicates', {
    because: 'small slices keep updates cheap to distribute',
    appliesTo: hasNodes,
    of: 'endpointslices.discovery.k8s.io',
    exercised: (object) => ((object as EndpointSlice).endpoints ?? []).length > 1,
    check: (object) => {
      const endpoints = (object as EndpointSlice).endpoints ?? []
      if (endpoints.length > 100) return `it has ${endpoints.length}`
      const uids = new Set<string>()
      for (const { targetRef: { uid } = {} } of endpoints) {
        if (uid !== undefined && uids.has(uid)) return 'it has a Pod twice'
        if (uid !== undefined) uids.add(uid)
      }
      return undefined
    },
  }),
  eventually('the ready endpoints of every Service with a selector are exactly its ready Pods', {
    because: 'traffic must reach ready Pods only',
    appliesTo: hasNodes,
    within: minutes(8),
    of: 'endpointslices.discovery.k8s.io',
    exercised: ({ before, after }) => readyCount(before) !== readyCount(after),
    check: (world) =>
      (listObjects(storeOf(world), 'services') as Service[])
        .filter(({ spec }) => Object.keys(spec.selector ?? {}).length > 0 && spec.type !== 'ExternalName')
        .flatMap((service) => findViolations(world, service)),
  }),
  eventually('no EndpointSlice outlives its Service', {
    because: 'stale endpoints misroute traffic',
    within: minutes(8),
    of: 'services',
    exercised: ({ key, after }, world) =>
      !after && objectsByIndex(storeOf(world), 'endpointslices.discovery.k8s.io', 'service', key).length > 0,
    check: (world) =>
      listObjects(storeOf(world), 'endpointslices.discovery.k8s.io')
        .filter(({ metadata }) => {
          const name = metadata.labels?.[SERVICE_NAME_LABEL]
          return name !== undefined && !getObject(storeOf(world), 'services', `${metadata.namespace}/${name}`)
        })
        .map(({ metadata }) => ({
          object: `EndpointSlice ${metadata.namespace}/${metadata.name}`,
          message: 'its Service is gone',
        })),
  }),
]
