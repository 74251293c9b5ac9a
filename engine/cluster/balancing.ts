/**
 * How a packet from the world outside that was sent to a balancer's address gets into the cluster: the balancer hands it, as it is, to one of
 * the machines behind it that say they can take it, and the rules of kube-proxy there do the rest.
 *
 * Upstream: pkg/proxy/healthcheck
 */
import type { EndpointSlice, Service } from '../api/types.generated.ts'
import type { Balancer } from '../controllers/cloud/cloud.ts'
import { getObject, objectsByIndex } from '../etcd/store.ts'
import type { Packet } from '../node/network/packet.ts'
import { hasSorted, sortedValues } from '../std/sorted.ts'
import { atOf, cohortOf, type World } from './world.ts'

/** Machines with a ready Pod of the Service, as their kube-proxies know it. */
function machinesWithPods(world: World, service: string): ReadonlySet<string | undefined> {
  const { seen } = cohortOf(world, 'kube-proxies')
  const slices = objectsByIndex(seen, 'endpointslices.discovery.k8s.io', 'service', service) as readonly unknown[]
  const endpoints = (slices as readonly EndpointSlice[]).flatMap((slice) => slice.endpoints ?? [])
  return new Set(endpoints.filter(({ conditions }) => conditions?.ready !== false).map(({ nodeName }) => nodeName))
}

/** Who answers the balancer that all is well: with the policy `Local` only a machine that has somebody to serve. */
function healthyHosts(world: World, { service, hosts }: Balancer): readonly string[] {
  const running = hosts.filter((name) => hasSorted(world.machines, name) && !hasSorted(world.faults.down, name))
  const found = getObject(cohortOf(world, 'kube-proxies').seen, 'services', service) as Service | undefined
  if (found?.spec?.externalTrafficPolicy !== 'Local') return running
  const serving = machinesWithPods(world, service)
  return running.filter((name) => serving.has(name))
}

/** The machine that gets the packet; undefined when nobody has the address, or nobody is there to take it. */
export function hostBehind(world: World, packet: Packet): string | undefined {
  const { destination, destinationPort, source, sourcePort } = packet
  const balancer = sortedValues(world.cloud!.balancers).find(
    ({ address, readyAt }) => address === destination && readyAt <= world.now,
  )
  if (!balancer?.ports.some(({ port }) => port === destinationPort)) return undefined
  const hosts = healthyHosts(world, balancer)
  return hosts[Math.floor(atOf(world).draw('balancer', destination, source, sourcePort) * hosts.length)]
}
