/**
 * kube-proxy in IPVS mode. Each Service address and port is a virtual server with the endpoints as real servers, and
 * ipsets keep the number of iptables rules constant.
 *
 * Upstream: pkg/proxy/ipvs/proxier.go, ipset.go
 * Left out: graceful termination of real servers with weight 0.
 */
import { contains, parseCidr, parseIpv4 } from '../../std/ipv4.ts'
import { type Endpoint, endpointsOf, type UsableEndpoints, usableEndpoints } from './endpoints.ts'
import type { ProxyNode, ProxyView } from './objects.ts'
import { type ServicePort, servicePorts } from './service-port.ts'
import { slicesOf } from './slices.ts'

interface PortEndpoints {
  readonly port: ServicePort
  readonly all: readonly Endpoint[]
  readonly usable: UsableEndpoints
}

function portEndpoints({ services, endpointSlices }: ProxyView, node: ProxyNode): readonly PortEndpoints[] {
  return services.flatMap((service) => {
    const slices = slicesOf(endpointSlices, service)
    return servicePorts(service).map((port) => {
      const all = endpointsOf(slices, port, node.name)
      return { port, all, usable: usableEndpoints(all, port, node) }
    })
  })
}

export interface VirtualServer {
  readonly address: string
  readonly port: number
  readonly protocol: string
  /** The session affinity timeout in seconds. */
  readonly persistent: number | undefined
  readonly endpoints: readonly Endpoint[]
}

/** A Local policy uses local endpoints, and falls back to all if there are none. */
const realServers = ({ cluster, local }: UsableEndpoints, isLocal: boolean): readonly Endpoint[] =>
  isLocal && local.length > 0 ? local : cluster

const compareServers = (a: VirtualServer, b: VirtualServer): number =>
  Number(a.protocol > b.protocol) - Number(a.protocol < b.protocol) ||
  parseIpv4(a.address)! - parseIpv4(b.address)! ||
  a.port - b.port

/** The virtual servers in `ipvsadm` order. NodePorts are served on every node address. */
export function virtualServers(
  view: ProxyView,
  node: ProxyNode,
  nodeAddresses: readonly string[],
): readonly VirtualServer[] {
  const servers = portEndpoints(view, node).flatMap(({ port, usable }) => {
    const { protocol, affinitySeconds: persistent } = port
    const at = (address: string, number: number, isLocal: boolean): VirtualServer => ({
      address,
      port: number,
      protocol,
      persistent,
      endpoints: realServers(usable, isLocal),
    })
    return [
      at(port.clusterIp, port.port, port.internalLocal),
      ...[...port.externalIps, ...port.loadBalancerIps].map((address) => at(address, port.port, port.externalLocal)),
      ...(port.nodePort ? nodeAddresses.map((address) => at(address, port.nodePort, port.externalLocal)) : []),
    ]
  })
  return servers.sort(compareServers)
}

/** The addresses bound to kube-ipvs0, which make the kernel treat Service traffic as local. */
export function boundAddresses({ services }: ProxyView, nodeAddresses: readonly string[]): readonly string[] {
  const ports = services.flatMap(servicePorts)
  const addresses = ports.flatMap(({ clusterIp, externalIps, loadBalancerIps }) => [
    clusterIp,
    ...[...externalIps, ...loadBalancerIps].filter((address) => !nodeAddresses.includes(address)),
  ])
  return [...new Set(addresses)]
}

export type SetType = 'bitmap:port' | 'hash:ip' | 'hash:ip,port' | 'hash:ip,port,ip' | 'hash:ip,port,net'

export interface IpSet {
  readonly name: string
  readonly type: SetType
  readonly entries: readonly string[]
}

const TYPES: Readonly<Record<string, SetType>> = {
  'KUBE-LOOP-BACK': 'hash:ip,port,ip',
  'KUBE-CLUSTER-IP': 'hash:ip,port',
  'KUBE-EXTERNAL-IP': 'hash:ip,port',
  'KUBE-EXTERNAL-IP-LOCAL': 'hash:ip,port',
  'KUBE-LOAD-BALANCER': 'hash:ip,port',
  'KUBE-LOAD-BALANCER-FW': 'hash:ip,port',
  'KUBE-LOAD-BALANCER-LOCAL': 'hash:ip,port',
  'KUBE-LOAD-BALANCER-SOURCE-IP': 'hash:ip,port,ip',
  'KUBE-LOAD-BALANCER-SOURCE-CIDR': 'hash:ip,port,net',
  'KUBE-NODE-PORT-TCP': 'bitmap:port',
  'KUBE-NODE-PORT-LOCAL-TCP': 'bitmap:port',
  'KUBE-NODE-PORT-UDP': 'bitmap:port',
  'KUBE-NODE-PORT-LOCAL-UDP': 'bitmap:port',
  'KUBE-NODE-PORT-SCTP-HASH': 'hash:ip,port',
  'KUBE-NODE-PORT-LOCAL-SCTP-HASH': 'hash:ip,port',
  'KUBE-HEALTH-CHECK-NODE-PORT': 'bitmap:port',
  'KUBE-IPVS-IPS': 'hash:ip',
}

type Entry = readonly [set: string, entry: string]

function loadBalancerEntries(port: ServicePort, { address }: ProxyNode): readonly Entry[] {
  return port.loadBalancerIps.flatMap((ip): readonly Entry[] => {
    const entry = `${ip},${port.protocol}:${port.port}`
    const ranges = port.sourceRanges
    const isAllowed = ranges.some((range) => contains(parseCidr(range), parseIpv4(address)!))
    return [
      ['KUBE-LOAD-BALANCER', entry],
      ...(port.externalLocal ? [['KUBE-LOAD-BALANCER-LOCAL', entry] as const] : []),
      ...(ranges.length > 0 ? [['KUBE-LOAD-BALANCER-FW', entry] as const] : []),
      ...ranges.map((range) => ['KUBE-LOAD-BALANCER-SOURCE-CIDR', `${entry},${range}`] as const),
      ...(isAllowed ? [['KUBE-LOAD-BALANCER-SOURCE-IP', `${entry},${ip}`] as const] : []),
    ]
  })
}

function nodePortEntries(
  { nodePort, protocol, externalLocal }: ServicePort,
  nodeAddresses: readonly string[],
): readonly Entry[] {
  if (!nodePort) return []
  const isHashed = protocol === 'sctp'
  const end = `${protocol.toUpperCase()}${isHashed ? '-HASH' : ''}`
  const entries = isHashed ? nodeAddresses.map((address) => `${address},${protocol}:${nodePort}`) : [String(nodePort)]
  const sets = externalLocal ? [`KUBE-NODE-PORT-${end}`, `KUBE-NODE-PORT-LOCAL-${end}`] : [`KUBE-NODE-PORT-${end}`]
  return sets.flatMap((set) => entries.map((entry) => [set, entry] as const))
}

function entriesOf({ port, all }: PortEndpoints, node: ProxyNode, nodeAddresses: readonly string[]): readonly Entry[] {
  const { protocol } = port
  const external = port.externalLocal ? 'KUBE-EXTERNAL-IP-LOCAL' : 'KUBE-EXTERNAL-IP'
  return [
    ...all
      .filter(({ local }) => local)
      .map((one) => ['KUBE-LOOP-BACK', `${one.address},${protocol}:${one.port},${one.address}`] as const),
    ['KUBE-CLUSTER-IP', `${port.clusterIp},${protocol}:${port.port}`],
    ...port.externalIps.map((ip) => [external, `${ip},${protocol}:${port.port}`] as const),
    ...loadBalancerEntries(port, node),
    ...nodePortEntries(port, nodeAddresses),
    ...(port.healthCheckNodePort ? [['KUBE-HEALTH-CHECK-NODE-PORT', String(port.healthCheckNodePort)] as const] : []),
  ]
}

/** All ipsets, including empty ones. */
export function ipSets(view: ProxyView, node: ProxyNode, nodeAddresses: readonly string[]): readonly IpSet[] {
  const entries = portEndpoints(view, node).flatMap((one) => entriesOf(one, node, nodeAddresses))
  const bound = boundAddresses(view, nodeAddresses).map((address) => ['KUBE-IPVS-IPS', address] as const)
  return Object.entries(TYPES).map(([name, type]) => {
    const found = [...entries, ...bound].filter(([set]) => set === name).map(([, entry]) => entry)
    return { name, type, entries: [...new Set(found)].sort() }
  })
}
