/** Properties of Service addresses and of load balancers. */
import { keyOf } from '../api/object.ts'
import type { Service } from '../api/types.generated.ts'
import { storeOf, type World } from '../cluster/world.ts'
import { getObject, listObjects } from '../etcd/store.ts'
import { nodePortsOf } from '../kinds/core/service/types.ts'
import { always, eventually, type Property } from '../search/property.ts'
import { sortedValues } from '../std/sorted.ts'
import { minutes } from '../std/time.ts'
import { inCloud } from './preconditions.ts'

const loadBalancerServices = (world: World): readonly Service[] =>
  (listObjects(storeOf(world), 'services') as readonly unknown[] as readonly Service[]).filter(
    ({ spec }) => spec?.type === 'LoadBalancer' && spec.loadBalancerClass === undefined,
  )

const clusterIpsOf = ({ spec }: Service): readonly string[] => (spec.clusterIPs ?? []).filter((ip) => ip !== 'None')

/** It compares the Services themselves, and not the allocator's records. */
const uniqueAmongServices = (what: string, valuesOf: (service: Service) => readonly (string | number)[]): Property =>
  always(`no two Services have the same ${what}`, {
    because: `kube-proxy can route a ${what} to only one Service`,
    of: 'services',
    dependsOn: (service) => (service as Service).spec,
    exercised: (service) => valuesOf(service as Service).length > 0,
    check(service, world) {
      for (const value of valuesOf(service as Service)) {
        const holders = listObjects(storeOf(world), 'services').filter((one) => valuesOf(one).includes(value))
        // One command can delete a Service and pass its value on, so only the current holders count.
        if (holders.length > 1) return `${holders.map(keyOf).join(' and ')} have the ${what} ${value}`
      }
      return undefined
    },
  })

export const serviceProperties: readonly Property[] = [
  uniqueAmongServices('cluster IP', clusterIpsOf),
  uniqueAmongServices('node port', nodePortsOf),
  eventually('in a cloud every Service of type LoadBalancer has an address', {
    because: 'external clients cannot connect without one',
    within: minutes(10),
    appliesTo: inCloud,
    of: 'services',
    exercised: ({ after }, world) => inCloud(world) && (after as Service | undefined)?.spec?.type === 'LoadBalancer',
    check: (world) =>
      (world.cloud ? loadBalancerServices(world) : [])
        .filter(({ status }) => (status?.loadBalancer?.ingress ?? []).length === 0)
        .map(({ metadata }) => ({
          object: `Service ${metadata.namespace}/${metadata.name}`,
          message: 'it has no external address',
        })),
  }),
  eventually('no load balancer outlives its Service', {
    because: 'a leaked load balancer costs money',
    within: minutes(10),
    appliesTo: inCloud,
    of: 'services',
    exercised: ({ key, after }, { cloud }) =>
      cloud !== undefined &&
      (!after || after.metadata.deletionTimestamp !== undefined) &&
      sortedValues(cloud.balancers).some(({ service }) => service === key),
    check: (world) =>
      (world.cloud ? sortedValues(world.cloud.balancers) : [])
        .filter(({ service }) => !getObject(storeOf(world), 'services', service))
        .map(({ service, address }) => ({
          object: `Service ${service}`,
          message: `it was deleted, but load balancer ${address} still exists`,
        })),
  }),
]
