/**
 * Where the new connections of a client go. It follows every choice of DNS, kube-proxy and load balancers, so the
 * result does not depend on chance.
 * It gives the share of the connections that reaches each Pod through the NetworkPolicies, and the reason why the others fail.
 */

import { keyOf } from '../../../api/object.ts'
import { workloadOf } from '../../../kinds/core/pod/workload-title.ts'
import type { NetworkLocation } from '../../../node/network/packet.ts'
import type { TrafficCause } from '../../../traffic/graph.ts'
import { imageSettingsOf } from '../../configure-images.ts'
import { networkDelayOf } from '../../faults/network-delay.ts'
import { isAddress } from '../../network.ts'
import type { World } from '../../world.ts'
import { allFail, type Client, type ConnectionShare, delayedBy, mixEvenly, type PodClient } from './connection-share.ts'
import { sharedRoutesToAddress } from './equivalent-clients.ts'
import { ASSUMED_ADDRESS, hostAddresses, isOutsideName, isPrivateRange, serviceNamed } from './host-names.ts'
import { networkPolicies, storedPodOf } from './inputs.ts'
import { podLookups } from './lookups.ts'
import { routesFromOutside } from './outside-routes.ts'
import { derived, input, type Query, type Scope, scopeOf } from './queries.ts'

export type { Client, ConnectionShare } from './connection-share.ts'

const isAssumedPublic = input((world, host: string): boolean =>
  (imageSettingsOf(world)?.assumed ?? []).some(({ publicHosts }) => publicHosts?.includes(host)),
)

/**
 * The address of the host is unknown, so it may be in any `ipBlock` to which a policy allows egress. A private range does not count
 * while a Check tries what happens if the host is public.
 */
function routesToOutsideHost(
  scope: Scope,
  from: NetworkLocation,
  host: string,
  port: number,
): readonly ConnectionShare[] {
  const routesTo = (address: string) => sharedRoutesToAddress(scope, { from, address, port, protocol: 'tcp' })
  const allowedAddresses = networkPolicies(scope)
    .flatMap(({ spec }) => spec.egress ?? [])
    .flatMap(({ to }) => to ?? [])
    .flatMap(({ ipBlock }) => ipBlock?.cidr ?? [])
    .filter((cidr) => !(isPrivateRange(cidr) && isAssumedPublic(scope, host)))
    .flatMap((cidr) => cidr.split('/', 1))
    .filter(isAddress)
  const address = [ASSUMED_ADDRESS, ...allowedAddresses].find((one) =>
    routesTo(one).every(({ isExternal }) => isExternal),
  )
  if (address !== undefined) return routesTo(address)
  return routesTo(ASSUMED_ADDRESS).map((connection) =>
    connection.failure ? { ...connection, failure: { ...connection.failure, subject: host } } : connection,
  )
}

/** CoreDNS shuffles the addresses of a name, and a client uses the first. */
function routesToHost(
  scope: Scope,
  from: NetworkLocation,
  host: string,
  addresses: readonly string[],
  port: number,
): readonly ConnectionShare[] {
  if (addresses[0] === ASSUMED_ADDRESS) return routesToOutsideHost(scope, from, host, port)
  return mixEvenly(addresses.map((address) => sharedRoutesToAddress(scope, { from, address, port, protocol: 'tcp' })))
}

/** A headless Service without a ready endpoint has no record either, but its name is not misspelt. */
const causeOfMissingAddress = input((world, namespace: string, host: string): TrafficCause => {
  const service = serviceNamed(world, namespace, host)?.service
  if (service?.spec.clusterIP === 'None') return { reason: 'no-endpoints', subject: `Service ${keyOf(service)}` }
  return { reason: 'unknown-host', subject: host }
})

const addressesForNodes = input((world, host: string): readonly string[] => {
  const service = serviceNamed(world, 'default', host)?.service
  const name = service ? service.spec.externalName : host
  return name !== undefined && isOutsideName(world, name) ? [ASSUMED_ADDRESS] : hostAddresses(world, 'default', host)
})

function routesFromNode(scope: Scope, node: string, host: string, port: number): readonly ConnectionShare[] {
  const addresses = isAddress(host) ? [host] : addressesForNodes(scope, host)
  if (addresses.length === 0) return allFail(causeOfMissingAddress(scope, 'default', host))
  return routesToHost(scope, { kind: 'machine', node }, host, addresses, port)
}

function routesFromPod(scope: Scope, client: PodClient, host: string, port: number): readonly ConnectionShare[] {
  const resolver = podLookups(scope, client, host)
  if (!resolver) return allFail({ reason: 'unreachable', subject: host })
  const { from, namespace, lookups } = resolver
  const dnsUnavailable: TrafficCause = { reason: 'dns-unavailable', subject: host }
  const routesTo = (addresses: readonly string[] | undefined): readonly ConnectionShare[] => {
    if (!addresses) return allFail(dnsUnavailable)
    if (addresses.length === 0) return allFail(causeOfMissingAddress(scope, namespace, host))
    return routesToHost(scope, from, host, addresses, port)
  }
  if (lookups.length === 1 && lookups[0]!.delay === 0) return routesTo(lookups[0]!.addresses)
  return lookups.flatMap(({ share, delay, addresses }) =>
    routesTo(addresses).map((connection) =>
      delayedBy({ ...connection, share: share * connection.share }, delay, dnsUnavailable),
    ),
  )
}

const networkDelays = input((world) => world.faults.networkDelays ?? [])

const workloadAt = input((world, machine: string, pod: string) => {
  const stored = storedPodOf(world, machine, pod)
  return stored && workloadOf(stored.pod)
})

function withNetworkDelay(scope: Scope, client: Client, host: string, connection: ConnectionShare): ConnectionShare {
  const { reached, failure } = connection
  if (failure) return connection
  const delay = networkDelayOf(scope.world, client.type === 'outside' ? undefined : client, reached)
  const subject = (reached && workloadAt(scope, reached.machine, reached.pod)) ?? host
  return delayedBy(connection, delay, { reason: 'slow-network', subject })
}

function routesFrom(scope: Scope, client: Client, host: string, port: number): readonly ConnectionShare[] {
  if (client.type === 'pod') return routesFromPod(scope, client, host, port)
  return client.type === 'node'
    ? routesFromNode(scope, client.machine, host, port)
    : routesFromOutside(scope, host, port)
}

/** `connectionsOf` for other queries. */
export const delayedRoutes: Query<[client: Client, host: string, port: number], readonly ConnectionShare[]> = derived(
  (scope, client, host, port) => {
    const routes = routesFrom(scope, client, host, port)
    if (networkDelays(scope).length === 0) return routes
    return routes.map((connection) => withNetworkDelay(scope, client, host, connection))
  },
)

/** The shares add up to 1, and several may reach the same Pod. The array keeps its identity for as long as it is equal. */
export const connectionsOf = (world: World, client: Client, host: string, port: number): readonly ConnectionShare[] =>
  delayedRoutes(scopeOf(world), client, host, port)
