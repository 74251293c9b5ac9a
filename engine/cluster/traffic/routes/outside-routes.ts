/**
 * The connections of a client outside the cluster. If it names a Service that has no cloud load balancer, one is assumed
 * that spreads connections over the node ports of the healthy nodes.
 *
 * Left out: the time that a load balancer's health checks take to notice a node that is down.
 */

import { keyOf } from '../../../api/object.ts'
import { isTcp } from '../../../api/port-protocol.ts'
import type { Node } from '../../../api/types.generated.ts'
import { isBackendNode } from '../../../controllers/cloud/backend-nodes.ts'
import { listObjects } from '../../../etcd/store.ts'
import { OUTSIDE } from '../../../node/network/packet.ts'
import { getSorted, hasSorted } from '../../../std/sorted.ts'
import type { TrafficCause } from '../../../traffic/graph.ts'
import { healthyHosts, loadBalancerAt, nodesWithReadyEndpoints } from '../../load-balancer.ts'
import { isAddress } from '../../network.ts'
import { isJoiningOrLeaving } from '../../node-pools/joining.ts'
import { resolveOnWorkstation } from '../../workstation-names.ts'
import { linkName, storeOf, type World } from '../../world.ts'
import { lateHealthyNodes } from '../graph/endpoint-delay.ts'
import { type Dial, routesToAddress } from './address-routes.ts'
import { allFail, type ConnectionShare, mixEvenly } from './connection-share.ts'
import { serviceNamed } from './host-names.ts'
import { input, type Scope } from './queries.ts'

/** The ways into the cluster, or why there is none. */
type Entries = readonly Dial[] | TrafficCause

const dialFromOutside = (address: string, port: number): Dial => ({ from: OUTSIDE, address, port, protocol: 'tcp' })

/** @param lateNodes The nodes that a load balancer with slow health checks takes to have an endpoint. */
function throughHealthyNodes(
  world: World,
  service: string,
  hosts: readonly string[],
  dialAt: (node: string) => Dial,
  lateNodes: readonly string[] | undefined,
): Entries {
  const isUp = (node = ''): boolean => hasSorted(world.machines, node) && !hasSorted(world.faults.down, node)
  const passing = lateNodes
    ? hosts.filter((node) => lateNodes.includes(node) && isUp(node))
    : healthyHosts(world, { service, hosts })
  const healthy = passing.filter((node) => !isJoiningOrLeaving(world, node))
  const connected = healthy.filter((node) => !hasSorted(world.faults.cutLinks, linkName(['outside', node])))
  if (connected.length > 0) return connected.map(dialAt)
  const subject = `Service ${service}`
  if (healthy.length > 0) return { reason: 'unreachable', subject }
  const serving = [...nodesWithReadyEndpoints(world, service)]
  if (serving.length === 0) return { reason: 'no-endpoints', subject }
  // With the policy Cluster, such a node would pass the health check and forward the connection to the endpoint.
  const couldForward = serving.some(isUp) && hosts.some((node) => isUp(node) && !isJoiningOrLeaving(world, node))
  return { reason: 'no-backend-nodes', subject, ...(couldForward && { localPolicy: 'externalTrafficPolicy' }) }
}

function throughCloudBalancer(
  world: World,
  address: string,
  port: number,
  lateNodes?: readonly string[],
): Entries | undefined {
  const balancer = loadBalancerAt(world, address, port)
  const dialAt = (entryNode: string): Dial => ({ ...dialFromOutside(address, port), entryNode })
  return balancer && throughHealthyNodes(world, balancer.service, balancer.hosts, dialAt, lateNodes)
}

const entriesOf = input((world, host: string, port: number): Entries => {
  const address = resolveOnWorkstation(world, host)
  if (isAddress(address)) return throughCloudBalancer(world, address, port) ?? [dialFromOutside(address, port)]
  const service = serviceNamed(world, 'default', host)?.service
  if (service?.spec.type !== 'LoadBalancer' && service?.spec.type !== 'NodePort')
    return { reason: 'unknown-host', subject: host }
  const lateNodes = lateHealthyNodes(world, service)
  const inCloud = throughCloudBalancer(world, service.status?.loadBalancer?.ingress?.[0]?.ip ?? '', port, lateNodes)
  if (inCloud) return inCloud
  const tcpPorts = service.spec.ports?.filter(isTcp)
  const servicePort = tcpPorts?.find((one) => one.port === port || one.nodePort === port)
  if (!servicePort) return { reason: 'no-endpoints', subject: `Service ${keyOf(service)}` }
  const nodes = (listObjects(storeOf(world), 'nodes') as readonly Node[]).filter(isBackendNode)
  // With `allocateLoadBalancerNodePorts: false`, a load balancer reaches the Pods as a node does.
  const dialAt = (node: string): Dial =>
    servicePort.nodePort
      ? dialFromOutside(getSorted(world.machines, node)!.identity.address, servicePort.nodePort)
      : { from: { kind: 'machine', node }, address: service.spec.clusterIP!, port, protocol: 'tcp' }
  return throughHealthyNodes(
    world,
    keyOf(service),
    nodes.map(({ metadata }) => metadata.name),
    dialAt,
    lateNodes,
  )
})

export function routesFromOutside(scope: Scope, host: string, port: number): readonly ConnectionShare[] {
  const entries = entriesOf(scope, host, port)
  return 'reason' in entries ? allFail(entries) : mixEvenly(entries.map((dial) => routesToAddress(scope, dial)))
}
