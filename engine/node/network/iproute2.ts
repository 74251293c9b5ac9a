/**
 * The output of `ip` and `bridge` for a machine or Pod, and the CNI plugins' files.
 *
 * Upstream: iproute2; the files of Flannel and the CNI plugins
 * Left out: interfaces unrelated to the cluster; aging of neighbor entries, which are always REACHABLE.
 */

import { formatIpv4, lastOf, parseCidr, parseIpv4 } from '../../std/ipv4.ts'
import { linkLocal, macOf } from '../../std/mac-address.ts'
import { sortedValues } from '../../std/sorted.ts'
import { CALICO_GATEWAY, CALICO_MAC } from './cni/calico.ts'
import type { FlannelLease } from './cni/cni-state.ts'
import { flannelMtu, gatewayOf, vtepAddress } from './cni/flannel.ts'
import { linkSettingsOf, settingKey } from './kernel-settings.ts'
import { lostRoutesOf } from './lost-routes.ts'
import {
  bridgeName,
  bridgePorts,
  type MachineNetwork,
  type PodLink,
  podLink,
  podMtu,
  vethOf,
} from './machine-network.ts'
import { leaseRoute, mainTable } from './route.ts'
import { flannelDevice, type TunnelDevice, tunnelDevices } from './tunnel-device.ts'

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
  /** A device without an Ethernet header: a TUN device or an IP-in-IP tunnel. */
  readonly type?: 'tun' | 'ipip'
  readonly queue?: number
  readonly hardware: string
  /** The peer's network namespace, as iproute2 prints it. */
  readonly peerNamespace?: string
  readonly addresses: readonly (readonly [family: 'inet' | 'inet6', text: string])[]
}

const FOREVER = '       valid_lft forever preferred_lft forever'

export const isLoopback = ({ name }: Link): boolean => name === 'lo'

const ETHERNET = 'BROADCAST,MULTICAST,UP,LOWER_UP'

const DOWN = { here: 'BROADCAST,MULTICAST', there: 'NO-CARRIER,BROADCAST,MULTICAST,UP' }

function flagsOf(link: Link): string {
  if (isLoopback(link)) return 'LOOPBACK,UP,LOWER_UP'
  if (link.isDummy) return 'BROADCAST,NOARP'
  if (link.type) return `${link.type === 'tun' ? 'POINTOPOINT,MULTICAST,' : ''}NOARP,UP,LOWER_UP`
  return link.isDown ? DOWN[link.isDown] : ETHERNET
}

export function stateOf({ isUp, isDown }: Link): string {
  if (isDown) return isDown === 'here' ? 'DOWN' : 'LOWERLAYERDOWN'
  return isUp ? 'UP' : 'UNKNOWN'
}

const queueingOf = ({ isDummy, type }: Link): string => (isDummy ? 'noop' : type === 'tun' ? 'pfifo_fast' : 'noqueue')

function hardwareText(link: Link): string {
  if (link.type) return link.type === 'tun' ? 'none ' : 'ipip 0.0.0.0 brd 0.0.0.0'
  return isLoopback(link)
    ? `loopback ${link.hardware} brd 00:00:00:00:00:00`
    : `ether ${link.hardware} brd ff:ff:ff:ff:ff:ff`
}

export const nameText = ({ name, peer, type }: Link): string =>
  type === 'ipip' ? `${name}@NONE` : peer === undefined ? name : `${name}@if${peer}`

/** The two lines of `ip link`: iproute2's. */
export const linkLines = (link: Link, mode = ''): readonly string[] => [
  `${link.index}: ${nameText(link)}: <${flagsOf(link)}> mtu ${link.mtu} qdisc ${queueingOf(link)} ${link.master ? `master ${link.master} ` : ''}state ${stateOf(link)} ${mode}group default ${link.queue ? `qlen ${link.queue}` : ''}`,
  `    link/${hardwareText(link)}${link.peerNamespace ? ` ${link.peerNamespace}` : ''}`,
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
export const vethMac = ({ uid, cali }: PodLink): string => (cali ? CALICO_MAC : macOf('veth', uid))

function uplinkOf({ node, address, uplink }: MachineNetwork): Link {
  const hardware = macOf(node, 'eth0')
  const assigned = [
    ['inet', `${address}/${lengthOf(uplink.cidr)} scope global eth0`] as const,
    linkLocalAddress(hardware),
  ]
  return { index: 2, name: 'eth0', mtu: 1500, isUp: true, queue: 1000, hardware, addresses: assigned }
}

function tunnelLink({ node }: MachineNetwork, { kind, name, address, mtu }: TunnelDevice, index: number): Link {
  const hardware = macOf(node, name)
  const inet = ['inet', `${address}/32 scope global ${name}`] as const
  if (kind === 'vxlan') return { index, name, mtu, hardware, addresses: [inet, linkLocalAddress(hardware)] }
  if (kind === 'ipip') return { index, name, mtu, type: 'ipip', queue: 1000, hardware: '0.0.0.0', addresses: [inet] }
  const inet6 = ['inet6', `${linkLocal(hardware)}/64 scope link stable-privacy `] as const
  return { index, name, mtu, type: 'tun', queue: 500, hardware: '', addresses: [inet, inet6] }
}

/** A bridge has the lowest MTU of its ports. */
function bridgeMtu(network: MachineNetwork): number {
  const ports = bridgePorts(network)
  return ports.length > 0 ? Math.min(...ports.map(podMtu)) : flannelMtu(network)
}

function bridgeOf(network: MachineNetwork): Link {
  const name = bridgeName(network)
  const hardware = macOf(network.node, name)
  const cidr = network.podCidr!
  const text = `${gatewayOf(cidr)}/${lengthOf(cidr)} brd ${broadcastOf(cidr)} scope global ${name}`
  const assigned = [['inet', text] as const, linkLocalAddress(hardware)]
  return { index: 4, name, mtu: bridgeMtu(network), isUp: true, queue: 1000, hardware, addresses: assigned }
}

function vethLink(network: MachineNetwork, link: PodLink): Link {
  const { index, uid, isDown } = link
  const name = vethOf(link)
  const hardware = vethMac(link)
  const ends = { peer: 2, ...(!link.cali && { master: bridgeName(network) }), peerNamespace: `link-netns cni-${uid}` }
  return {
    index,
    name,
    ...ends,
    mtu: podMtu(link),
    isUp: true,
    ...(isDown && { isDown: 'here' as const }),
    hardware,
    addresses: [linkLocalAddress(hardware)],
  }
}

const byIndex = (a: PodLink, b: PodLink): number => a.index - b.index

const linksOf = (network: MachineNetwork): readonly PodLink[] => sortedValues(network.pods).toSorted(byIndex)

/** Applies what `ip link set` has changed. */
function withSettings(network: MachineNetwork, link: Link, podUid?: string): Link {
  const settings = linkSettingsOf(network, settingKey(link.name, podUid))
  return settings ? { ...link, mtu: settings.mtu ?? link.mtu, ...(settings.isDown && { isDown: 'here' }) } : link
}

/** The MTU of an interface of the machine, or of a Pod. */
export const mtuOf = (network: MachineNetwork, name: string, podUid?: string): number =>
  (podUid ? podLinks(network, podUid) : machineLinks(network)).find((link) => link.name === name)?.mtu ?? 1500

/** The interfaces of the machine itself. A second tunnel device is numbered after all veths. */
export const machineLinks = (network: MachineNetwork): readonly Link[] =>
  [
    LOOPBACK,
    uplinkOf(network),
    ...tunnelDevices(network).map((device, at) =>
      tunnelLink(network, device, device.index ?? (at === 0 ? 3 : network.nextIndex + at)),
    ),
    ...(network.bridged ? [bridgeOf(network)] : []),
    ...linksOf(network).map((link) => vethLink(network, link)),
  ]
    .map((link) => withSettings(network, link))
    .sort((a, b) => a.index - b.index)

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

/**
 * `ip addr` on the machine.
 * @internal `node tests/replay/main.ts` compares it with a recording.
 */
export const ipAddr = (network: MachineNetwork): string =>
  textOf(machineLinks(network).flatMap((link) => [...linkLines(link), ...addressLines(link)]))

/** `ip route` on the machine. */
export const ipRoute = (network: MachineNetwork): string => textOf(mainTable(network).map(({ text }) => `${text} `))

const sortedLines = (lines: readonly string[]): string =>
  lines
    .toSorted()
    .map((line) => `${line} \n`)
    .join('')

/** The remote VXLAN tunnel endpoints. */
const remoteVteps = (network: MachineNetwork): readonly FlannelLease[] =>
  network.backend === 'vxlan' ? sortedValues(network.leases).filter((lease) => leaseRoute(network, lease)?.tunnel) : []

/** `ip neigh`. flanneld writes permanent entries for flannel.1, so it needs no ARP. */
export const ipNeigh = (network: MachineNetwork): string =>
  sortedLines([
    ...remoteVteps(network)
      .filter(() => !lostRoutesOf(network, flannelDevice(network)!.name))
      .map(({ podCidr, mac }) => `${vtepAddress(podCidr)} dev ${flannelDevice(network)!.name} lladdr ${mac} PERMANENT`),
    ...linksOf(network)
      .filter((link) => !lostRoutesOf(network, link.cali ?? bridgeName(network)))
      .map((link) => `${link.address} dev ${link.cali ?? bridgeName(network)} lladdr ${podMac(link)} REACHABLE`),
  ])

/** The multicast groups of every Ethernet interface: all hosts, and its IPv6 solicited-node address. */
const multicastEntries = (name: string, mac: string, ...more: readonly string[]): readonly string[] =>
  ['01:00:5e:00:00:01', '33:33:00:00:00:01', `33:33:ff:${mac.slice(9)}`, ...more].map(
    (group) => `${group} dev ${name} self permanent`,
  )

function bridgeEntries(network: MachineNetwork): readonly string[] {
  if (!network.bridged) return []
  const name = bridgeName(network)
  const mac = macOf(network.node, name)
  return [
    ...multicastEntries(name, mac, '01:00:5e:00:00:6a', '33:33:00:00:00:6a'),
    `${mac} dev ${name} master ${name} permanent`,
    ...bridgePorts(network).flatMap((link) => [
      ...multicastEntries(vethOf(link), vethMac(link)),
      `${vethMac(link)} dev ${vethOf(link)} master ${name} permanent`,
      `${podMac(link)} dev ${vethOf(link)} master ${name}`,
    ]),
  ]
}

/** `bridge fdb show`: the port or remote machine for each MAC address. */
export function bridgeFdb(network: MachineNetwork): string {
  const remote = remoteVteps(network).map(
    ({ mac, publicIp }) => `${mac} dev ${flannelDevice(network)!.name} dst ${publicIp} self permanent`,
  )
  const assigned = multicastEntries('eth0', macOf(network.node, 'eth0'))
  const entries = [...assigned, ...remote, ...bridgeEntries(network)]
  return entries
    .toSorted()
    .map((line) => (line.endsWith('permanent') ? `${line}\n` : `${line} \n`))
    .join('')
}

/** `bridge link`: the ports of the bridge. */
export const bridgeLink = (network: MachineNetwork): string =>
  bridgePorts(network)
    .toSorted(byIndex)
    .map(
      (link) =>
        `${link.index}: ${vethOf(link)}@eth0: <${link.isDown ? DOWN.here : ETHERNET}> mtu ${podMtu(link)} master ${bridgeName(network)} state ${link.isDown ? 'disabled' : 'forwarding'} priority 32 cost 2 \n`,
    )
    .join('')

/**
 * The options of flannel.1, as `ip -d link` shows them.
 * @internal `node tests/replay/main.ts` compares it with a recording.
 */
export function vxlanText(network: MachineNetwork): string {
  const { vni, port } = flannelDevice(network) ?? {}
  return `vxlan id ${vni} local ${network.address} dev eth0 srcport 0 0 dstport ${port} nolearning ttl auto ageing 300`
}

/**
 * The CNI configuration in /etc/cni/net.d.
 * @internal `node tests/replay/main.ts` compares it with a recording.
 */
export const cniConfig = ({ podCidr, clusterCidr }: MachineNetwork): string =>
  [
    '{"name": "cbr0", "cniVersion": "0.3.1", "plugins": [',
    `  {"type": "bridge", "bridge": "cni0", "isGateway": true, "isDefaultGateway": true, "hairpinMode": true, "ipMasq": false, "mtu": 1450,`,
    `   "ipam": {"type": "host-local", "ranges": [[{"subnet": "${podCidr}"}]], "routes": [{"dst": "${clusterCidr}"}]}},`,
    '  {"type": "portmap", "capabilities": {"portMappings": true}}]}',
    '',
  ].join('\n')

/** The directory in which host-local records its allocations. */
export const HOST_LOCAL_DIR = '/var/lib/cni/networks/cbr0'

/**
 * host-local's files: one per allocated address, the last reserved address and a lock.
 * @internal `node tests/replay/main.ts` compares it with a recording.
 */
export const hostLocalFiles = (network: MachineNetwork): readonly string[] => [
  ...linksOf(network)
    .map(({ address }) => address)
    .toSorted((a, b) => parseIpv4(a)! - parseIpv4(b)!)
    .map((address) => `${HOST_LOCAL_DIR}/${address}`),
  `${HOST_LOCAL_DIR}/last_reserved_ip.0`,
  `${HOST_LOCAL_DIR}/lock`,
]

/**
 * `sysctl` output for the settings that cluster networking needs.
 * @internal `node tests/replay/main.ts` compares it with a recording.
 */
export const sysctlText = ({ sysctls }: MachineNetwork): string =>
  Object.entries(sysctls)
    .map(([name, value]) => `${name} = ${value}\n`)
    .join('')

/** The interfaces inside a pod. */
export function podLinks(network: MachineNetwork, uid: string): readonly Link[] {
  const link = podLink(network, uid)
  if (!link) return [LOOPBACK]
  const cidr = link.cali ? undefined : network.podCidr
  const hardware = podMac(link)
  const text = `${link.address}/${cidr ? `${lengthOf(cidr)} brd ${broadcastOf(cidr)}` : 32} scope global eth0`
  const ends = { peer: link.index, peerNamespace: 'link-netnsid 0' }
  const assigned = [['inet', text] as const, linkLocalAddress(hardware)]
  const down = link.isDown && { isDown: 'there' as const }
  return [
    LOOPBACK,
    withSettings(
      network,
      { index: 2, name: 'eth0', ...ends, mtu: podMtu(link), isUp: true, ...down, hardware, addresses: assigned },
      uid,
    ),
  ]
}

/**
 * `ip addr` inside a pod (busybox's).
 * @internal `node tests/replay/main.ts` compares it with a recording.
 */
export const podIpAddr = (network: MachineNetwork, uid: string): string =>
  textOf(podLinks(network, uid).flatMap((link) => [...busyboxLinkLines(link), ...addressLines(link)]))

/** The address and MAC address of a Pod's gateway. */
export const podGateway = (network: MachineNetwork, uid: string): { readonly address: string; readonly mac: string } =>
  podLink(network, uid)?.cali || network.podCidr === undefined
    ? { address: CALICO_GATEWAY, mac: CALICO_MAC }
    : { address: gatewayOf(network.podCidr), mac: macOf(network.node, bridgeName(network)) }

/** `ip route` inside a pod: everything goes to the gateway. */
export function podIpRoute(network: MachineNetwork, uid: string): string | undefined {
  const link = podLink(network, uid)
  const { podCidr, clusterCidr } = network
  const lost = lostRoutesOf(network, 'eth0', uid)
  if (lost === 'all' || (lost && link?.cali)) return ''
  if (link?.cali) return `default via ${CALICO_GATEWAY} dev eth0 \n${CALICO_GATEWAY} dev eth0 scope link \n`
  if (!link || podCidr === undefined) return undefined
  const gateway = gatewayOf(podCidr)
  const near = `${podCidr} dev eth0 scope link  src ${link.address} `
  if (lost) return `${near}\n`
  const far = `${clusterCidr} via ${gateway} dev eth0 `
  const isFirst = parseCidr(podCidr).base === parseCidr(clusterCidr).base
  return [`default via ${gateway} dev eth0 `, ...(isFirst ? [near, far] : [far, near]), ''].join('\n')
}
