/**
 * The network state of one machine: its address, its Pod CIDR, the Pods on its bridge, and the Flannel leases. The
 * output of `ip addr`, `ip route` and `bridge fdb` is derived from it.
 *
 * Upstream: the kernel's network configuration, as set up by flanneld and the bridge and host-local CNI plugins
 * Left out: multiple networks or interfaces per machine, IPv6, traffic shaping.
 */

import { vethName } from '../../std/mac-address.ts'
import { emptySorted, getSorted, type Sorted, visitSorted } from '../../std/sorted.ts'
import type { FlannelLease } from './cni/flannel.ts'
import type { HostPort } from './cni/portmap.ts'

/** A veth pair, with eth0 in the Pod and the other end on the bridge. */
export interface PodLink {
  readonly uid: string
  readonly name: string
  readonly address: string
  /** The interface index of the host end. */
  readonly index: number
  /** Set if the host end is administratively down. */
  readonly isDown?: true
}

/** The node network. */
export interface Uplink {
  readonly cidr: string
  readonly gateway: string
}

/** The network that the machines share with the user's computer. */
export const NODE_NETWORK: Uplink = { cidr: '172.18.0.0/16', gateway: '172.18.0.1' }

export interface MachineNetwork {
  readonly node: string
  readonly address: string
  readonly uplink: Uplink
  /** The CIDR of all Pods in the cluster. */
  readonly clusterCidr: string
  /** Undefined until the Node is assigned one. No Pod can be attached before then. */
  readonly podCidr?: string
  /** The Flannel backend: VXLAN encapsulation, or direct routes through the other machines. */
  readonly backend: 'vxlan' | 'host-gw'
  /** flanneld runs and has written subnet.env. */
  readonly overlay: boolean
  /** Keyed by the base address of their Pod CIDR. Includes this machine's own. */
  readonly leases: Sorted<FlannelLease, number>
  readonly pods: Sorted<PodLink>
  readonly hostPorts: readonly HostPort[]
  /** The last address that host-local allocated, so that freed addresses are not reused immediately. */
  readonly lastReserved?: string
  /** Whether cni0 exists. It is created with the first Pod. */
  readonly bridged: boolean
  readonly nextIndex: number
  readonly sysctls: Readonly<Record<string, number>>
}

/** lo, eth0, flannel.1 and cni0 come before any pod. */
export const FIRST_POD_INDEX = 5

/** The sysctls that kube-proxy and the kubelet require. */
const SYSCTLS: Readonly<Record<string, number>> = {
  'net.ipv4.ip_forward': 1,
  'net.ipv4.conf.all.route_localnet': 1,
  'net.bridge.bridge-nf-call-iptables': 1,
  'net.ipv4.conf.cni0.rp_filter': 0,
  'net.ipv4.conf.all.arp_ignore': 0,
}

export const machineNetwork = (
  node: string,
  address: string,
  uplink: Uplink,
  clusterCidr: string = '10.244.0.0/16',
): MachineNetwork => ({
  node,
  address,
  uplink,
  clusterCidr,
  backend: 'vxlan',
  overlay: false,
  leases: emptySorted(),
  pods: emptySorted(),
  hostPorts: [],
  bridged: false,
  nextIndex: FIRST_POD_INDEX,
  sysctls: SYSCTLS,
})

/** Finds a Pod by IP address. A linear scan is enough for the few Pods of a machine. */
export function podAt({ pods }: MachineNetwork, address: string): PodLink | undefined {
  let found: PodLink | undefined
  visitSorted(pods, (link) => {
    if (link.address === address) found = link
    return !found
  })
  return found
}

/** The name of the host end of the veth pair. */
export const vethOf = ({ uid }: PodLink): string => vethName(uid)

export const podLink = (network: MachineNetwork, uid: string): PodLink | undefined => getSorted(network.pods, uid)
