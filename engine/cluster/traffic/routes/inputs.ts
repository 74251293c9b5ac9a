/** The parts of a cluster that a packet trace depends on, each small enough that most changes leave it equal. */

import { keyOf } from '../../../api/object.ts'
import type { Labels } from '../../../api/selector.ts'
import type { NetworkPolicy, Pod } from '../../../api/types.generated.ts'
import { getObject, listObjects } from '../../../etcd/store.ts'
import { workloadOf } from '../../../kinds/core/pod/workload-title.ts'
import { recordFrom, type StoredPod } from '../../../node/kubelet/compact-pod.ts'
import type { MachineNetwork, PodLink } from '../../../node/network/machine-network.ts'
import type { Packet } from '../../../node/network/packet.ts'
import type { NetworkTopology } from '../../../node/network/topology.ts'
import { clusterEndpoints, type Endpoint, endpointsOf } from '../../../node/proxy/endpoints.ts'
import type { EndpointSlice, ProxyView } from '../../../node/proxy/objects.ts'
import { type ServicePort, servicePorts } from '../../../node/proxy/service-port.ts'
import { slicesOf } from '../../../node/proxy/slices.ts'
import { containerById } from '../../../node/runtime/cri.ts'
import { memoize } from '../../../std/cache.ts'
import { getSorted, sortedValues } from '../../../std/sorted.ts'
import type { TrafficPolicyField } from '../../../traffic/graph.ts'
import { hasPolicies, machinesOf, networkOf, proxyingOn, serverAt, serviceCidrsOf } from '../../network.ts'
import { isEnforcing } from '../../network-policies.ts'
import { storeOf, type World } from '../../world.ts'
import { dependOnWholeWorld, derived, input, type Query, type Scope } from './queries.ts'

export function storedPodOf(world: World, node: string, uid: string): StoredPod | undefined {
  const machine = getSorted(world.machines, node)
  return machine && getSorted(machine.pods, uid)
}

/** The processes of a Pod that listen, as data to compare. */
const listenersIn = memoize((stored: StoredPod): readonly unknown[] => {
  const { processes, runtime } = recordFrom(stored)
  return processes.flatMap(({ id, container, ports, bindAddresses, exitCode }) => {
    const isListening = ports.length > 0 && exitCode === undefined
    return isListening && containerById(runtime, container)?.state === 'running' ? [{ id, ports, bindAddresses }] : []
  })
})

const podListeners = input((world, node: string, uid: string) => {
  const stored = storedPodOf(world, node, uid)
  return stored && listenersIn(stored)
})

const hostListener = input((world, node: string, address: string, port: number) =>
  serverAt(world, { kind: 'machine', node }, address, port),
)

interface PolicyIdentity {
  readonly namespace: string
  readonly labels: Labels | undefined
  /** That of the API server's Pod of this name, whose named ports count. */
  readonly uid: string
}

/** What NetworkPolicies see of a Pod. */
function policyIdentityOf(world: World, pod: Pod): PolicyIdentity {
  const { namespace = '', labels, uid } = (getObject(storeOf(world), 'pods', keyOf(pod)) ?? pod).metadata
  return { namespace, labels, uid }
}

const linksByAddress = memoize(
  (links: MachineNetwork['pods']) => new Map(sortedValues(links).map((link) => [link.address, link])),
)

const linksOnMachines = memoize((machines: World['machines']) =>
  sortedValues(machines).map(({ name, network, pods }) => ({ node: name, links: linksByAddress(network.pods), pods })),
)

interface AttachedPod {
  readonly node: string
  readonly link: PodLink
  readonly workload: string | undefined
  readonly identity: PolicyIdentity | undefined
}

/** There is more than one only if a node that has left the cluster still uses its Pod CIDR. */
export const podsWithAddress: Query<[address: string], readonly AttachedPod[]> = input((world, address) => {
  const attached: AttachedPod[] = []
  for (const { node, links, pods } of linksOnMachines(world.machines)) {
    const link = links.get(address)
    if (!link) continue
    const pod = getSorted(pods, link.uid)?.pod
    const identity = pod && hasPolicies(world) ? policyIdentityOf(world, pod) : undefined
    attached.push({ node, link, workload: pod && workloadOf(pod), identity })
  }
  return attached
})

export const podAddress: Query<[node: string, uid: string], string | undefined> = input((world, node, uid) => {
  const machine = getSorted(world.machines, node)
  return machine && getSorted(machine.network.pods, uid)?.address
})

export const networkPolicies: Query<[], readonly NetworkPolicy[]> = input(
  (world) => listObjects(storeOf(world), 'networkpolicies.networking.k8s.io') as readonly NetworkPolicy[],
)

const namespaces = input((world) => listObjects(storeOf(world), 'namespaces'))

const serviceCidrs: Query<[], readonly string[]> = input(serviceCidrsOf)

/** A Service's `namespace/name` and where it accepts connections. */
interface Frontend {
  readonly service: string
  readonly addresses: readonly string[]
  readonly nodePorts: readonly number[]
}

const frontendOf = memoize((service: ProxyView['services'][number]): Frontend => {
  const ports = servicePorts(service)
  return {
    service: keyOf(service),
    addresses: ports.flatMap((port) => [port.clusterIp, ...port.externalIps, ...port.loadBalancerIps]),
    nodePorts: ports.flatMap((port) => [port.nodePort, port.healthCheckNodePort]),
  }
})

const frontendsIn = memoize(({ services }: ProxyView) => services.map(frontendOf))

/** A machine's network and kube-proxy, without Pods and endpoints. Undefined if the machine is off. */
const nodeSettings = input((world, name: string) => {
  const network = networkOf(world, name)
  if (!network) return undefined
  const { mode, node, view } = proxyingOn(world, name)
  return {
    network: { ...network, pods: undefined, lastReserved: undefined, nextIndex: 0 },
    mode,
    node,
    frontends: frontendsIn(view),
    enforcesPolicies: hasPolicies(world) && isEnforcing(getSorted(world.machines, name)!),
  }
})

const ruleFieldsOf = memoize(({ ports, endpoints }: EndpointSlice) => ({ ports, endpoints }))

/** What kube-proxy builds the rules of each Service from. */
const ruleSourcesIn = memoize(({ services, endpointSlices }: ProxyView) => {
  const entries = services.map((service) => {
    const slices = slicesOf(endpointSlices, service).map(ruleFieldsOf)
    return [frontendOf(service).service, { spec: service.spec, slices }] as const
  })
  return new Map(entries)
})

const ruleSourcesByNode = memoize(
  (world: World) =>
    oncePerNode((node) => getSorted(world.machines, node) && ruleSourcesIn(proxyingOn(world, node).view)),
  1,
)

const ruleSource = input((world, node: string, service: string) => ruleSourcesByNode(world)(node)?.get(service))

/** The Services whose rules on a node may match a packet, each as `namespace/name`. */
export function servicesMatching(
  scope: Scope,
  node: string,
  packet: Pick<Packet, 'destination' | 'destinationPort'>,
): readonly string[] {
  const { destination, destinationPort } = packet
  return (nodeSettings(scope, node)?.frontends ?? [])
    .filter(({ addresses, nodePorts }) => addresses.includes(destination) || nodePorts.includes(destinationPort))
    .map(({ service }) => service)
}

/** For a packet that a node's rules for the Service sent to no endpoint: the traffic policy that is to blame, if other nodes have one. */
export function localPolicyAt(
  scope: Scope,
  node: string,
  service: string,
  { destination, destinationPort, protocol }: Packet,
): TrafficPolicyField | undefined {
  const source = ruleSource(scope, node, service)
  if (!source) return undefined
  const { spec, slices } = source
  const policy = destination === spec.clusterIP ? 'internalTrafficPolicy' : 'externalTrafficPolicy'
  const port = spec.ports?.find(
    (one) => [one.port, one.nodePort].includes(destinationPort) && (one.protocol ?? 'TCP').toLowerCase() === protocol,
  )
  if (spec[policy] !== 'Local' || !port) return undefined
  const endpoints = slices
    .filter(({ ports }) => ports?.some(({ name = '' }) => name === (port.name ?? '')))
    .flatMap((slice) => slice.endpoints ?? [])
  return endpoints.some(({ conditions }) => conditions?.ready !== false) ? policy : undefined
}

interface ClusterIpRules {
  readonly servicePort: ServicePort
  /** In the order of their rules. */
  readonly endpoints: readonly Endpoint[]
}

/** Undefined unless the address is a cluster IP, and only kube-proxy's iptables rules for it decide on this node. */
export const clusterIpRules: Query<
  [node: string, address: string, port: number, protocol: string],
  ClusterIpRules | undefined
> = derived((scope, name, address, port, protocol) => {
  const settings = nodeSettings(scope, name)
  if (settings?.mode !== 'iptables' || settings.network.kernel) return undefined
  const [key, ...others] = servicesMatching(scope, name, { destination: address, destinationPort: port })
  if (key === undefined || others.length > 0) return undefined
  ruleSource(scope, name, key)
  const { view, node } = proxyingOn(scope.world, name)
  const service = view.services.find((one) => keyOf(one) === key)!
  const servicePort = servicePorts(service).find(
    (one) => one.clusterIp === address && one.port === port && one.protocol === protocol,
  )
  if (!servicePort || servicePort.internalLocal) return undefined
  return {
    servicePort,
    endpoints: clusterEndpoints(endpointsOf(slicesOf(view.endpointSlices, service), servicePort, name), node),
  }
})

const nodeAddresses = input((world) =>
  sortedValues(world.machines).map(({ name, identity }) => [name, identity.address]),
)

const cutLinks = input((world) => world.faults.cutLinks)

/** A trace asks for the same machine at every hop. */
function oncePerNode<Value>(read: (node: string) => Value): (node: string) => Value {
  const values = new Map<string, Value>()
  return (node) => {
    if (!values.has(node)) values.set(node, read(node))
    return values.get(node) as Value
  }
}

/**
 * The network, for traces from `source` to `destination`. The running query comes to depend on what they encounter, except
 * for the rules that `untrackedNode` has for the destination.
 */
export function trackedTopology(
  scope: Scope,
  source: string | undefined,
  destination: string,
  untrackedNode?: string,
): NetworkTopology {
  const topology = machinesOf(scope.world)
  nodeAddresses(scope)
  cutLinks(scope)
  if (networkPolicies(scope).length > 0) namespaces(scope)
  if (source !== undefined) podsWithAddress(scope, source)
  podsWithAddress(scope, destination)
  return {
    ...topology,
    proxyTables: oncePerNode(topology.proxyTables),
    network: oncePerNode((node) => {
      // An administrator's firewall rules and conntrack limit depend on the time and on other traffic.
      if (nodeSettings(scope, node)?.network.kernel) dependOnWholeWorld(scope)
      return topology.network(node)
    }),
    onNewConnection: (node, received, translated) => {
      if (node !== untrackedNode || received.destination !== destination)
        for (const service of servicesMatching(scope, node, received)) ruleSource(scope, node, service)
      podsWithAddress(scope, translated.destination)
    },
    isServiceAddress: (address) => {
      serviceCidrs(scope)
      return topology.isServiceAddress!(address)
    },
    listens: (location, protocol, address, port) => {
      if (location.kind === 'pod') podListeners(scope, location.node, location.uid)
      if (location.kind === 'machine') hostListener(scope, location.node, address, port)
      return topology.listens(location, protocol, address, port)
    },
    // Once `choose` picks the endpoints, only source ports are drawn.
    draw: () => 0,
  }
}
