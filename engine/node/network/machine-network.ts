/**
 * What one machine knows of the network: its own address, the range its pods get addresses from, the pods plugged
 * into its bridge, and the leases of all other machines. Everything a learner sees with `ip addr`, `ip route` or
 * `bridge fdb` follows from it.
 *
 * Upstream: the kernel's network configuration, as the CNI plugins bridge and host-local and flanneld leave it.
 * Left out: several networks or interfaces per machine, IPv6, traffic shaping.
 */

import { vethName } from '../../std/hardware.ts'
import { emptySorted, getSorted, type Sorted, visitSorted } from '../../std/sorted.ts'
import type { FlannelLease } from './flannel.ts'
import type { HostPort } from './host-ports.ts'

/** One end in the pod as eth0, the other in the machine's bridge. */
export interface PodLink {
  readonly uid: string
  readonly name: string
  readonly address: string
  /** The kernel's number of the machine's end. */
  readonly index: number
  /** Somebody took the machine's end down: nothing passes. */
  readonly isDown?: true
}

/** The wire between the machines. */
export interface Uplink {
  readonly cidr: string
  readonly gateway: string
}

/** The network that the machines share with the learner's own computer. */
export const WIRE: Uplink = { cidr: '172.18.0.0/16', gateway: '172.18.0.1' }

export interface MachineNetwork {
  readonly node: string
  readonly address: string
  readonly uplink: Uplink
  /** The range of all pods of the cluster. */
  readonly clusterCidr: string
  /** Undefined until the Node has been given one: no pod can be plugged in before. */
  readonly podCidr?: string
  /** How Flannel reaches other machines' pods: wrapped into VXLAN, or with the machines themselves as gateways. */
  readonly backend: 'vxlan' | 'host-gw'
  /** flanneld runs and has written subnet.env. */
  readonly overlay: boolean
  /** By the first address of their range; the machine's own among them. */
  readonly leases: Sorted<FlannelLease, number>
  readonly pods: Sorted<PodLink>
  /** Ports of the machine that lead into pods. */
  readonly hostPorts: readonly HostPort[]
  /** What host-local gave last, so that an address just freed is not given again at once. */
  readonly lastReserved?: string
  /** The bridge appears with the first pod and stays. */
  readonly bridged: boolean
  readonly nextIndex: number
  readonly sysctls: Readonly<Record<string, number>>
}

/** lo, eth0, flannel.1 and cni0 come before any pod. */
export const FIRST_POD_INDEX = 5

/** What kube-proxy, the kubelet and the installation need to be so. */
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

/** Who has an address. A machine has few pods, and is asked only when a packet comes. */
export function podAt({ pods }: MachineNetwork, address: string): PodLink | undefined {
  let found: PodLink | undefined
  visitSorted(pods, (link) => {
    if (link.address === address) found = link
    return !found
  })
  return found
}

/** The machine's end of the pair: `veth` and eight letters. */
export const vethOf = ({ uid }: PodLink): string => vethName(uid)

export const podLink = (network: MachineNetwork, uid: string): PodLink | undefined => getSorted(network.pods, uid)
