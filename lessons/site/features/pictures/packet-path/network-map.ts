/** Reads what a figure draws around a packet: every node and Pod, whether or not the packet passes it. */
import type { Node, Pod, Service } from '#engine/api/types.generated.ts'
import { machinesOf } from '#engine/cluster/network.ts'
import type { World } from '#engine/cluster/world.ts'
import { uidOnMachine } from '#engine/kinds/core/pod/pod-state.ts'
import { gatewayOf, leaseOf, OVERHEADS, vtepAddress } from '#engine/node/network/cni/flannel.ts'
import { machineLinks, mtuOf } from '#engine/node/network/iproute2.ts'
import { bridgeName, type MachineNetwork, NODE_NETWORK, podLink } from '#engine/node/network/machine-network.ts'
import { tunnelDevices } from '#engine/node/network/tunnel-device.ts'
import { macOf } from '#engine/std/mac-address.ts'
import type { Focus, Moment } from './journey.ts'

export interface Peers {
  readonly pods: readonly Pod[]
  readonly services: readonly Service[]
  readonly nodes: readonly Node[]
}

export interface MapPod {
  readonly name: string
  readonly address: string
  /** The first port that it declares. */
  readonly port: number | undefined
  readonly link: 'up' | 'down' | 'host'
}

export interface MapNode {
  readonly name: string
  readonly address: string
  readonly bridge: string
  /** The tunnel device that its Pods use, if one is up. */
  readonly tunnel: string | undefined
  readonly pods: readonly MapPod[]
}

export interface Annotation {
  readonly key: 'public-ip' | 'VtepMAC'
  readonly published: string
  readonly actual: string
}

export interface Sizes {
  readonly packet: number
  readonly overhead: number
  readonly podMtu: number
  readonly networkMtu: number
}

export interface NetworkMap {
  readonly focus: Focus
  readonly nodes: readonly MapNode[]
  readonly moments: readonly Moment[]
  readonly connections: number
  /** The address of the client outside the cluster, if that is the sender. */
  readonly outside: string | undefined
  readonly clusterIPs: readonly string[]
  /** The name of the Pod or node that has each address. */
  readonly owners: Readonly<Record<string, string>>
  /** What the receiver's node has published for Flannel. */
  readonly published: { readonly node: string; readonly annotations: readonly Annotation[] } | undefined
  readonly sizes: Sizes | undefined
  /** The settings of the Service that is called. */
  readonly service: { readonly isLocal: boolean; readonly hasAffinity: boolean } | undefined
  /** The route that the sender's node chooses. */
  readonly route: string | undefined
}

export interface MapQuery extends Pick<NetworkMap, 'focus' | 'moments' | 'connections' | 'route'> {
  /** Undefined outside the cluster. */
  readonly source: Pod | undefined
  readonly address: string
  readonly port: number
  readonly bytes: number | undefined
}

const MAX_PODS_PER_NODE = 4

/** Once Calico is installed, new Pods no longer use Flannel's device. */
function tunnelOf(network: MachineNetwork) {
  const device = tunnelDevices(network).find(({ name }) => name.startsWith('flannel') === !network.calico)
  return machineLinks(network).find(({ name }) => name === device?.name)?.isDown ? undefined : device
}

function mapPodOf(network: MachineNetwork, pod: Pod): MapPod {
  const veth = podLink(network, uidOnMachine(pod))?.isDown ? 'down' : 'up'
  return {
    name: pod.metadata.name,
    address: pod.status?.podIP ?? '',
    port: pod.spec.containers.flatMap(({ ports = [] }) => ports)[0]?.containerPort,
    link: pod.spec.hostNetwork ? 'host' : veth,
  }
}

/** The sender is drawn first. */
function mapNodeOf(network: MachineNetwork, pods: readonly Pod[], { source, moments }: MapQuery): MapNode {
  const isVisited = (pod: Pod) => moments.some(({ place }) => place.kind === 'pod' && place.name === pod.metadata.name)
  const local = pods
    .filter(({ spec }) => spec.nodeName === network.node)
    .filter((pod, index) => index < MAX_PODS_PER_NODE || isVisited(pod))
    .toSorted((a, b) => Number(b === source) - Number(a === source))
  return {
    name: network.node,
    address: network.address,
    bridge: bridgeName(network),
    tunnel: tunnelOf(network)?.name,
    pods: local.map((pod) => mapPodOf(network, pod)),
  }
}

function ownersOf(networks: readonly MachineNetwork[], pods: readonly Pod[]): NetworkMap['owners'] {
  const ofNodes = networks.flatMap(({ node, address, podCidr }) =>
    [address, ...(podCidr ? [vtepAddress(podCidr), gatewayOf(podCidr)] : [])].map((one) => [one, node]),
  )
  return Object.fromEntries([...pods.map(({ metadata, status }) => [status?.podIP, metadata.name]), ...ofNodes])
}

function publishedBy(network: MachineNetwork | undefined, nodes: readonly Node[]): NetworkMap['published'] {
  const node = nodes.find(({ metadata }) => metadata.name === network?.node)
  const lease = node && leaseOf(node)
  const device = network && tunnelOf(network)
  if (!network || !lease || device?.kind !== 'vxlan') return undefined
  const annotations: readonly Annotation[] = [
    { key: 'public-ip', published: lease.publicIp, actual: network.address },
    { key: 'VtepMAC', published: lease.mac, actual: macOf(network.node, device.name) },
  ]
  return { node: network.node, annotations }
}

function sizesOf(network: MachineNetwork | undefined, { source, bytes }: MapQuery): Sizes | undefined {
  if (!network || !source || bytes === undefined) return undefined
  return {
    packet: bytes,
    overhead: OVERHEADS[tunnelOf(network)?.kind ?? 'host-gw'],
    podMtu: mtuOf(network, 'eth0', uidOnMachine(source)),
    networkMtu: mtuOf(network, 'eth0'),
  }
}

function calledService(services: readonly Service[], { address, port }: MapQuery): NetworkMap['service'] {
  const called = services.find(
    ({ spec }) => spec?.clusterIP === address || spec?.ports?.some(({ nodePort }) => nodePort === port),
  )?.spec
  return (
    called && { isLocal: called.externalTrafficPolicy === 'Local', hasAffinity: called.sessionAffinity === 'ClientIP' }
  )
}

export function networkMapOf(world: World, { pods, services, nodes }: Peers, query: MapQuery): NetworkMap {
  const { focus, moments, connections, route, source, address } = query
  const topology = machinesOf(world)
  const networks = nodes.flatMap(({ metadata }) => topology.network(metadata.name) ?? [])
  const networkOf = (pod: Pod | undefined) => networks.find(({ node }) => node === pod?.spec.nodeName)
  const receiver = pods.find(({ status }) => status?.podIP === address)
  return {
    focus,
    moments,
    connections,
    route,
    nodes: networks.map((network) => mapNodeOf(network, pods, query)),
    outside: source ? undefined : NODE_NETWORK.gateway,
    clusterIPs: services.flatMap(({ spec }) => spec?.clusterIP ?? []),
    owners: ownersOf(networks, pods),
    published: focus === 'annotations' ? publishedBy(networkOf(receiver), nodes) : undefined,
    service: calledService(services, query),
    sizes: sizesOf(networkOf(source), query),
  }
}
