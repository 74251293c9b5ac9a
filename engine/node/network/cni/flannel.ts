/**
 * Flannel, the cluster's CNI network. Each flanneld publishes its address in Node annotations and routes the other
 * Nodes' Pod CIDRs through a VXLAN overlay (flannel.1), through flanneld itself (udp) or directly (host-gw). The API
 * server is its only datastore.
 *
 * Upstream: flannel-io/flannel, pkg/subnet/kube and pkg/backend
 * Left out: the other backends, such as WireGuard; IPv6; lease renewal (a lease lasts as long as its Node).
 */

import type { KubeObject } from '../../../api/object.ts'
import { weakCache } from '../../../std/cache.ts'
import { networkOf, nth, parseCidr, parseIpv4 } from '../../../std/ipv4.ts'
import { macOf } from '../../../std/mac-address.ts'
import { deleteSorted, emptySorted, getSorted, type Sorted, setSorted, visitSorted } from '../../../std/sorted.ts'
import type { MachineNetwork } from '../machine-network.ts'
import { comment, type Range, type Rule, type Tables } from '../rule.ts'
import type { FlannelLease } from './cni-state.ts'

export type FlannelLeases = Sorted<FlannelLease, number>

/** The Node fields that flanneld reads. */
export interface FlannelNode extends KubeObject {
  readonly spec?: { readonly podCIDR?: string }
}

const PREFIX = 'flannel.alpha.coreos.com'

export const VNI = 1

/** The bytes that encapsulation adds: an IP header, plus UDP, plus VXLAN and the inner Ethernet header. */
export const OVERHEADS = { 'host-gw': 0, ipip: 20, udp: 28, vxlan: 50 } as const

/** The MTU that flanneld gives to its device and to new Pods. */
export const flannelMtu = ({ backend, flannel }: MachineNetwork): number => (flannel?.mtu ?? 1500) - OVERHEADS[backend]

const vtepData = (node: string, vni = VNI): string => `{"VNI":${vni},"VtepMAC":"${macOf(node, `flannel.${vni}`)}"}`

/** The annotations flanneld writes on its own Node. The udp backend leaves its type empty. */
export const flannelAnnotations = ({
  node,
  address,
  backend,
  flannel,
}: MachineNetwork): Readonly<Record<string, string>> => ({
  [`${PREFIX}/backend-data`]: backend === 'vxlan' ? vtepData(node, flannel?.vni) : 'null',
  [`${PREFIX}/backend-type`]: backend === 'udp' ? '' : backend,
  [`${PREFIX}/kube-subnet-manager`]: 'true',
  [`${PREFIX}/public-ip`]: address,
})

/** The condition that flanneld sets, which removes the network-unavailable taint. */
export const FLANNEL_CONDITION = {
  type: 'NetworkUnavailable',
  status: 'False',
  reason: 'FlannelIsUp',
  message: 'Flannel is running on this node',
} as const

const VTEP_MAC = /"VtepMAC":"([0-9a-f:]+)"/

/** Reads a Node's lease. Undefined until it has a Pod CIDR and flanneld's annotations. */
export function leaseOf({ metadata, spec }: FlannelNode): FlannelLease | undefined {
  const publicIp = metadata.annotations?.[`${PREFIX}/public-ip`]
  const data = metadata.annotations?.[`${PREFIX}/backend-data`]
  if (!spec?.podCIDR || !publicIp || data === undefined) return undefined
  const mac = VTEP_MAC.exec(data)?.[1] ?? ''
  const backend = metadata.annotations?.[`${PREFIX}/backend-type`] ?? ''
  return { node: metadata.name, podCidr: spec.podCIDR, publicIp, mac, backend }
}

const keyOf = ({ podCidr }: FlannelLease): number => parseCidr(podCidr).base

const sameLease = (a: FlannelLease | undefined, b: FlannelLease | undefined): boolean =>
  a === b ||
  (a?.node === b?.node &&
    a?.podCidr === b?.podCidr &&
    a?.publicIp === b?.publicIp &&
    a?.mac === b?.mac &&
    a?.backend === b?.backend)

/**
 * Updates the leases after a Node change. Returns the same map if the lease is unchanged, so that machines can share
 * it.
 */
export function withNode(
  leases: FlannelLeases,
  before: FlannelNode | undefined,
  after: FlannelNode | undefined,
): FlannelLeases {
  const old = before && leaseOf(before)
  const now = after && leaseOf(after)
  if (sameLease(old, now)) return leases
  const rest = old && getSorted(leases, keyOf(old))?.node === old.node ? deleteSorted(leases, keyOf(old)) : leases
  return now ? setSorted(rest, keyOf(now), now) : rest
}

const leasesByNodes = weakCache<Sorted<KubeObject>, FlannelLeases>()

/** The leases of all Nodes in a store, memoized on the collection. */
export function leasesOf(nodes: Sorted<KubeObject>): FlannelLeases {
  const cached = leasesByNodes.get(nodes)
  if (cached) return cached
  let leases: FlannelLeases = emptySorted()
  visitSorted(nodes, (node) => {
    leases = withNode(leases, undefined, node)
    return true
  })
  leasesByNodes.set(nodes, leases)
  return leases
}

/** Sets the leases that a machine's flanneld sees. Routes, neighbor and FDB entries are derived from them. */
export const withFlannelLeases = (network: MachineNetwork, leases: FlannelLeases): MachineNetwork =>
  network.leases === leases ? network : { ...network, leases }

/** Restores a deleted subnet.env, which flanneld writes each time it starts. */
function withSubnetFile(network: MachineNetwork): MachineNetwork {
  if (!network.subnetFileRemoved) return network
  const { subnetFileRemoved: _removed, ...restored } = network
  return restored
}

/** Starts flanneld with the Node's Pod CIDR, which creates subnet.env and flannel.1. */
export const withFlannelStarted = (network: MachineNetwork, podCidr: string): MachineNetwork =>
  withSubnetFile(network.overlay && network.podCidr === podCidr ? network : { ...network, podCidr, overlay: true })

/** Finds the remote lease that contains an address. All Pod CIDRs have the same prefix length. */
export function leaseFor({ leases, podCidr, node }: MachineNetwork, address: string): FlannelLease | undefined {
  if (podCidr === undefined) return undefined
  const lease = getSorted(leases, networkOf(parseIpv4(address) ?? 0, parseCidr(podCidr).length))
  return lease && lease.node !== node ? lease : undefined
}

/** The address of flannel.1 or flannel0: the first in the Pod CIDR. */
export const vtepAddress = (podCidr: string): string => nth(parseCidr(podCidr), 0)

/** The address of the bridge, the Pods' gateway: the second in the Pod CIDR. */
export const gatewayOf = (podCidr: string): string => nth(parseCidr(podCidr), 1)

/** /run/flannel/subnet.env, from which the flannel CNI plugin configures the bridge plugin. */
export function subnetEnv(network: MachineNetwork): string {
  const { clusterCidr, podCidr, flannel } = network
  if (podCidr === undefined) return ''
  return [
    `FLANNEL_NETWORK=${clusterCidr}`,
    `FLANNEL_SUBNET=${gatewayOf(podCidr)}/${parseCidr(podCidr).length}`,
    `FLANNEL_MTU=${flannelMtu(network)}`,
    `FLANNEL_IPMASQ=${!flannel?.withoutMasquerade}`,
    '',
  ].join('\n')
}

const range = (text: string): Range => ({ cidr: parseCidr(text) })
const notInRange = (text: string): Range => ({ ...range(text), not: true })

const MASQUERADE = [comment('flanneld masq')]
const FORWARD = [comment('flanneld forward')]

const masquerade = (source: Range, destination: Range, to: 'RETURN' | 'MASQUERADE'): Rule => ({
  source,
  destination,
  matches: MASQUERADE,
  target: { to },
})

/** Traffic between Pods keeps its source IP; traffic that leaves the Pod network is masqueraded. */
const masqueradeRules = (pods: string, own: string): readonly Rule[] => [
  { matches: [{ match: 'mark', mark: 0x4000 }, ...MASQUERADE], target: { to: 'RETURN' } },
  masquerade(range(own), range(pods), 'RETURN'),
  masquerade(range(pods), range(own), 'RETURN'),
  masquerade(notInRange(pods), range(own), 'RETURN'),
  masquerade(range(pods), notInRange('224.0.0.0/4'), 'MASQUERADE'),
  masquerade(notInRange(pods), range(pods), 'MASQUERADE'),
]

/** The rules flanneld writes. */
export function flannelRules({ clusterCidr, podCidr, overlay, flannel }: MachineNetwork): Tables {
  if (!overlay || podCidr === undefined) return { mangle: {}, nat: {}, filter: {} }
  const jump = (chain: string, matches: Rule['matches']): readonly Rule[] => [
    { matches, target: { to: 'chain', chain } },
  ]
  return {
    mangle: {},
    nat: flannel?.withoutMasquerade
      ? {}
      : {
          POSTROUTING: jump('FLANNEL-POSTRTG', MASQUERADE),
          'FLANNEL-POSTRTG': masqueradeRules(clusterCidr, podCidr),
        },
    filter: {
      FORWARD: jump('FLANNEL-FWD', FORWARD),
      'FLANNEL-FWD': [
        { source: range(clusterCidr), matches: FORWARD, target: { to: 'ACCEPT' } },
        { destination: range(clusterCidr), matches: FORWARD, target: { to: 'ACCEPT' } },
      ],
    },
  }
}
