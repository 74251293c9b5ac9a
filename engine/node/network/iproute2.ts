/**
 * The output of `ip` and `bridge` for a machine or Pod, and the CNI plugins' files.
 *
 * Upstream: iproute2; the files of Flannel and the CNI plugins
 * Left out: interfaces unrelated to the cluster; aging of neighbor entries, which are always REACHABLE.
 */

import { formatIpv4, lastOf, parseCidr, parseIpv4 } from '../../std/ipv4.ts'
import { linkLocal, macOf } from '../../std/mac-address.ts'
import { sortedValues } from '../../std/sorted.ts'
import { type FlannelLease, gatewayOf, VNI, VXLAN_PORT, vtepAddress } from './cni/flannel.ts'
import { type MachineNetwork, type PodLink, podLink, vethOf } from './machine-network.ts'
import { routeTexts } from './route.ts'

export interface Link {
  readonly index: number
  readonly name: string
  /** The index of the veth peer in another network namespace: `@if7`. */
  readonly peer?: number
  readonly mtu: number
  readonly master?: string
  readonly isUp?: boolean
  /** Whether this end or its peer is administratively down. */
  readonly isDown?: 'here' | 'there'
  /** A dummy interface, which only holds addresses. */
  readonly isDummy?: true
  readonly queue?: number
  readonly hardware: string
  /** The peer's network namespace, as iproute2 prints it. */
  readonly elsewhere?: string
  readonly addresses: readonly (readonly [family: 'inet' | 'inet6', text: string])[]
}

const FOREVER = '       valid_lft forever preferred_lft forever'

export const isLoopback = ({ name }: Link): boolean => name === 'lo'

const ETHERNET = 'BROADCAST,MULTICAST,UP,LOWER_UP'

const DOWN = { here: 'BROADCAST,MULTICAST', there: 'NO-CARRIER,BROADCAST,MULTICAST,UP' }

function flagsOf(link: Link): string {
  if (isLoopback(link)) return 'LOOPBACK,UP,LOWER_UP'
  if (link.isDummy) return 'BROADCAST,NOARP'
  return link.isDown ? DOWN[link.isDown] : ETHERNET
}

export function stateOf({ isUp, isDown }: Link): string {
  if (isDown) return isDown === 'here' ? 'DOWN' : 'LOWERLAYERDOWN'
  return isUp ? 'UP' : 'UNKNOWN'
}

const queueingOf = ({ isDummy }: Link): string => (isDummy ? 'noop' : 'noqueue')

const hardwareText = (link: Link): string =>
  isLoopback(link) ? `loopback ${link.hardware} brd 00:00:00:00:00:00` : `ether ${link.hardware} brd ff:ff:ff:ff:ff:ff`

export const nameText = ({ name, peer }: Link): string => (peer === undefined ? name : `${name}@if${peer}`)

/** The two lines of `ip link`: iproute2's. */
export const linkLines = (link: Link, mode = ''): readonly string[] => [
  `${link.index}: ${nameText(link)}: <${flagsOf(link)}> mtu ${link.mtu} qdisc ${queueingOf(link)} ${link.master ? `master ${link.master} ` : ''}state ${stateOf(link)} ${mode}group default ${link.queue ? `qlen ${link.queue}` : ''}`,
  `    link/${hardwareText(link)}${link.elsewhere ? ` ${link.elsewhere}` : ''}`,
]

/** The same in busybox, which shows M-DOWN for any peer in another namespace. */
export const busyboxLinkLines = (link: Link): readonly string[] => [
  `${link.index}: ${nameText(link)}: <${flagsOf(link)}${link.peer === undefined ? '' : ',M-DOWN'}> mtu ${link.mtu} qdisc ${queueingOf(link)} ${link.master ? `master ${link.master} ` : ''}${link.queue ? `qlen ${link.queue}` : ''}`,
  `    link/${hardwareText(link)}`,
]

export const addressLines = ({ addresses }: Link): readonly string[] =>
  addresses.flatMap(([family, text]) => [`    ${family} ${text}`, FOREVER])

export const textOf = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('')

const LOOPBACK: Link = {
  index: 1,
  name: 'lo',
  mtu: 65536,
  queue: 1000,
  hardware: '00:00:00:00:00:00',
  addresses: [
    ['inet', '127.0.0.1/8 scope host lo'],
    ['inet6', '::1/128 scope host '],
  ],
}

const linkLocalAddress = (mac: string) => ['inet6', `${linkLocal(mac)}/64 scope link `] as const

const broadcastOf = (cidr: string): string => formatIpv4(lastOf(parseCidr(cidr)))

const lengthOf = (cidr: string): number => parseCidr(cidr).length

/** The MAC addresses of the two ends of a Pod's veth pair. */
export const podMac = ({ uid }: PodLink): string => macOf('pod', uid)
export const vethMac = ({ uid }: PodLink): string => macOf('veth', uid)

function uplinkOf({ node, address, uplink }: MachineNetwork): Link {
  const hardware = macOf(node, 'eth0')
  const assigned = [
    ['inet', `${address}/${lengthOf(uplink.cidr)} scope global eth0`] as const,
    linkLocalAddress(hardware),
  ]
  return { index: 2, name: 'eth0', mtu: 1500, isUp: true, queue: 1000, hardware, addresses: assigned }
}

const OVERLAY_MTU = 1450

function overlayOf({ node, podCidr }: MachineNetwork): Link {
  const hardware = macOf(node, 'flannel.1')
  const assigned = [['inet', `${vtepAddress(podCidr!)}/32 scope global flannel.1`] as const, linkLocalAddress(hardware)]
  return { index: 3, name: 'flannel.1', mtu: OVERLAY_MTU, hardware, addresses: assigned }
}

function bridgeOf({ node, podCidr }: MachineNetwork): Link {
  const hardware = macOf(node, 'cni0')
  const cidr = podCidr!
  const text = `${gatewayOf(cidr)}/${lengthOf(cidr)} brd ${broadcastOf(cidr)} scope global cni0`
  const assigned = [['inet', text] as const, linkLocalAddress(hardware)]
  return { index: 4, name: 'cni0', mtu: OVERLAY_MTU, isUp: true, queue: 1000, hardware, addresses: assigned }
}

function vethLink(link: PodLink): Link {
  const { index, uid, isDown } = link
  const name = vethOf(link)
  const hardware = vethMac(link)
  const ends = { peer: 2, master: 'cni0', elsewhere: `link-netns cni-${uid}` }
  return {
    index,
    name,
    ...ends,
    mtu: OVERLAY_MTU,
    isUp: true,
    ...(isDown && { isDown: 'here' as const }),
    hardware,
    addresses: [linkLocalAddress(hardware)],
  }
}

const byIndex = (a: PodLink, b: PodLink): number => a.index - b.index

const linksOf = (network: MachineNetwork): readonly PodLink[] => sortedValues(network.pods).toSorted(byIndex)

/** The interfaces of the machine itself. */
export const machineLinks = (network: MachineNetwork): readonly Link[] => [
  LOOPBACK,
  uplinkOf(network),
  ...(network.overlay && network.backend === 'vxlan' ? [overlayOf(network)] : []),
  ...(network.bridged ? [bridgeOf(network)] : []),
  ...linksOf(network).map(vethLink),
]

/** The kube-ipvs0 interface that kube-proxy creates in IPVS mode. */
export const ipvsLink = ({ node, nextIndex }: MachineNetwork, addresses: readonly string[]): Link => ({
  index: nextIndex,
  name: 'kube-ipvs0',
  mtu: 1500,
  isDown: 'here',
  isDummy: true,
  hardware: macOf(node, 'kube-ipvs0'),
  addresses: addresses.map((address) => ['inet', `${address}/32 scope global kube-ipvs0`]),
})

/** `ip addr` on the machine. */
export const ipAddr = (network: MachineNetwork): string =>
  textOf(machineLinks(network).flatMap((link) => [...linkLines(link), ...addressLines(link)]))

const otherLeases = ({ leases, node }: MachineNetwork): readonly FlannelLease[] =>
  sortedValues(leases).filter((lease) => lease.node !== node)

const byDestination = (a: string, b: string): number =>
  parseCidr(a.split(' ')[0]!).base - parseCidr(b.split(' ')[0]!).base

/** `ip route` on the machine. */
export function ipRoute(network: MachineNetwork): string {
  const { podCidr, bridged, overlay, backend } = network
  const { leaseText, gatewayText } = routeTexts
  const ranges = [
    ...(overlay ? otherLeases(network).map(backend === 'vxlan' ? leaseText : gatewayText) : []),
    ...(podCidr !== undefined && bridged ? [routeTexts.bridgeText(podCidr)] : []),
    routeTexts.wireText(network),
  ]
  return [routeTexts.defaultText(network), ...ranges.sort(byDestination)].map((line) => `${line} \n`).join('')
}

const sortedLines = (lines: readonly string[]): string =>
  lines
    .toSorted()
    .map((line) => `${line} \n`)
    .join('')

/** The remote VXLAN tunnel endpoints. */
const remoteVteps = (network: MachineNetwork): readonly FlannelLease[] =>
  network.backend === 'vxlan' ? otherLeases(network) : []

/** `ip neigh`. flanneld writes permanent entries for flannel.1, so it needs no ARP. */
export const ipNeigh = (network: MachineNetwork): string =>
  sortedLines([
    ...remoteVteps(network).map(({ podCidr, mac }) => `${vtepAddress(podCidr)} dev flannel.1 lladdr ${mac} PERMANENT`),
    ...linksOf(network).map((link) => `${link.address} dev cni0 lladdr ${podMac(link)} REACHABLE`),
  ])

/** The multicast groups of every Ethernet interface: all hosts, and its IPv6 solicited-node address. */
const multicastEntries = (name: string, mac: string, ...more: readonly string[]): readonly string[] =>
  ['01:00:5e:00:00:01', '33:33:00:00:00:01', `33:33:ff:${mac.slice(9)}`, ...more].map(
    (group) => `${group} dev ${name} self permanent`,
  )

function bridgeEntries({ node, bridged }: MachineNetwork): readonly string[] {
  if (!bridged) return []
  const mac = macOf(node, 'cni0')
  return [
    ...multicastEntries('cni0', mac, '01:00:5e:00:00:6a', '33:33:00:00:00:6a'),
    `${mac} dev cni0 master cni0 permanent`,
  ]
}

const portEntries = (link: PodLink): readonly string[] => [
  ...multicastEntries(vethOf(link), vethMac(link)),
  `${vethMac(link)} dev ${vethOf(link)} master cni0 permanent`,
  `${podMac(link)} dev ${vethOf(link)} master cni0`,
]

/** `bridge fdb show`: the port or remote machine for each MAC address. */
export function bridgeFdb(network: MachineNetwork): string {
  const remote = remoteVteps(network).map(({ mac, publicIp }) => `${mac} dev flannel.1 dst ${publicIp} self permanent`)
  const assigned = multicastEntries('eth0', macOf(network.node, 'eth0'))
  const entries = [...assigned, ...remote, ...bridgeEntries(network), ...linksOf(network).flatMap(portEntries)]
  return entries
    .toSorted()
    .map((line) => (line.endsWith('permanent') ? `${line}\n` : `${line} \n`))
    .join('')
}

/** `bridge link`: the ports of cni0. */
export const bridgeLink = (network: MachineNetwork): string =>
  linksOf(network)
    .map(
      (link) =>
        `${link.index}: ${vethOf(link)}@eth0: <${link.isDown ? DOWN.here : ETHERNET}> mtu ${OVERLAY_MTU} master cni0 state ${link.isDown ? 'disabled' : 'forwarding'} priority 32 cost 2 \n`,
    )
    .join('')

/** The options of flannel.1, as `ip -d link` shows them. */
export const vxlanText = ({ address }: MachineNetwork): string =>
  `vxlan id ${VNI} local ${address} dev eth0 srcport 0 0 dstport ${VXLAN_PORT} nolearning ttl auto ageing 300`

/** The CNI configuration in /etc/cni/net.d. */
export const cniConfig = ({ podCidr, clusterCidr }: MachineNetwork): string =>
  [
    '{"name": "cbr0", "cniVersion": "0.3.1", "plugins": [',
    `  {"type": "bridge", "bridge": "cni0", "isGateway": true, "isDefaultGateway": true, "hairpinMode": true, "ipMasq": false, "mtu": ${OVERLAY_MTU},`,
    `   "ipam": {"type": "host-local", "ranges": [[{"subnet": "${podCidr}"}]], "routes": [{"dst": "${clusterCidr}"}]}},`,
    '  {"type": "portmap", "capabilities": {"portMappings": true}}]}',
    '',
  ].join('\n')

/** The directory in which host-local records its allocations. */
export const HOST_LOCAL_DIR = '/var/lib/cni/networks/cbr0'

/** host-local's files: one per allocated address, the last reserved address and a lock. */
export const hostLocalFiles = (network: MachineNetwork): readonly string[] => [
  ...linksOf(network)
    .map(({ address }) => address)
    .toSorted((a, b) => parseIpv4(a)! - parseIpv4(b)!)
    .map((address) => `${HOST_LOCAL_DIR}/${address}`),
  `${HOST_LOCAL_DIR}/last_reserved_ip.0`,
  `${HOST_LOCAL_DIR}/lock`,
]

/** `sysctl` output for the settings that cluster networking needs. */
export const sysctlText = ({ sysctls }: MachineNetwork): string =>
  Object.entries(sysctls)
    .map(([name, value]) => `${name} = ${value}\n`)
    .join('')

/** The interfaces inside a pod. */
export function podLinks(network: MachineNetwork, uid: string): readonly Link[] {
  const link = podLink(network, uid)
  const cidr = network.podCidr
  if (!link || cidr === undefined) return [LOOPBACK]
  const hardware = podMac(link)
  const text = `${link.address}/${lengthOf(cidr)} brd ${broadcastOf(cidr)} scope global eth0`
  const ends = { peer: link.index, elsewhere: 'link-netnsid 0' }
  const assigned = [['inet', text] as const, linkLocalAddress(hardware)]
  const down = link.isDown && { isDown: 'there' as const }
  return [
    LOOPBACK,
    { index: 2, name: 'eth0', ...ends, mtu: OVERLAY_MTU, isUp: true, ...down, hardware, addresses: assigned },
  ]
}

/** `ip addr` inside a pod (busybox's). */
export const podIpAddr = (network: MachineNetwork, uid: string): string =>
  textOf(podLinks(network, uid).flatMap((link) => [...busyboxLinkLines(link), ...addressLines(link)]))

/** `ip route` inside a pod: everything goes to the bridge. */
export function podIpRoute(network: MachineNetwork, uid: string): string | undefined {
  const link = podLink(network, uid)
  const { podCidr, clusterCidr } = network
  if (!link || podCidr === undefined) return undefined
  const gateway = gatewayOf(podCidr)
  const near = `${podCidr} dev eth0 scope link  src ${link.address} `
  const far = `${clusterCidr} via ${gateway} dev eth0 `
  const isFirst = parseCidr(podCidr).base === parseCidr(clusterCidr).base
  return [`default via ${gateway} dev eth0 `, ...(isFirst ? [near, far] : [far, near]), ''].join('\n')
}
