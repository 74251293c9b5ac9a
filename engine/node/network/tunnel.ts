/**
 * The two ends of a tunnel. The kernel encapsulates VXLAN and IP-in-IP. With Flannel's udp backend, flanneld does it in user space, and
 * counts as one more router at each end.
 *
 * Upstream: the kernel's vxlan, ipip and tun drivers; flannel-io/flannel, pkg/backend/udp/proxy_amd64.c
 */

import { draw } from '../../std/draw.ts'
import { macOf } from '../../std/mac-address.ts'
import { OVERHEADS } from './cni/flannel.ts'
import type { MachineNetwork } from './machine-network.ts'
import type { Frame, InterfaceHop, Packet } from './packet.ts'
import { recordHop, type Stopped, stoppedWith } from './packet-state.ts'
import type { Remote, TunnelRoute } from './route.ts'
import type { PacketState, TraceState } from './trace-state.ts'
import { type TunnelDevice, tunnelDevices } from './tunnel-device.ts'

/** A packet on its way through a tunnel. */
export interface Encapsulated extends TunnelRoute {
  readonly outer: Packet
  readonly inner: Packet
  /** The frame on the tunnel devices. */
  readonly frame: Frame
  /** The inner packet, as a hop on the node network shows it. */
  readonly payload: Pick<InterfaceHop, 'vxlan' | 'udp' | 'ipip'>
}

const EPHEMERAL_FIRST = 32768
const EPHEMERAL_COUNT = 28232

/** The outer source port of VXLAN is a hash of the inner flow, which keeps each connection on one path. */
const flowPort = ({ source, sourcePort, destination, destinationPort }: Packet): number =>
  EPHEMERAL_FIRST + Math.floor(draw(0, 'vxlan', source, sourcePort, destination, destinationPort) * EPHEMERAL_COUNT)

const outerPacket = (inner: Packet, source: string, { kind, port }: TunnelDevice, { publicIp }: Remote): Packet => ({
  protocol: kind === 'ipip' ? 'ipip' : 'udp',
  source,
  sourcePort: kind === 'vxlan' ? flowPort(inner) : port,
  destination: publicIp,
  destinationPort: port,
  ttl: kind === 'ipip' ? inner.ttl : 64,
  length: inner.length + OVERHEADS[kind],
  flagsOrType: '',
})

/** flanneld decrements the TTL of each packet that it copies. */
function throughFlanneld(state: TraceState, node: string, packet: Packet, message: string): Packet {
  state.hops.push({ hop: 'process', node, process: 'flanneld', message })
  return { ...packet, ttl: packet.ttl - 1 }
}

/** Passes a packet through the sender's tunnel device. */
export function encapsulate(state: TraceState, current: PacketState, tunnel: TunnelRoute): Encapsulated {
  const { node, network, packet } = current
  const { device, remote } = tunnel
  const { name, kind, port, vni = 0 } = device
  const frame: Frame = { source: `${node}/${name}`, destination: `${remote.node}/${name}` }
  recordHop(state, { node, interface: name, frame, packet })
  const message = `in user space: reads the packet from ${name} and sends it to ${remote.publicIp}:${port} over UDP`
  const inner = kind === 'udp' ? throughFlanneld(state, node, packet, message) : packet
  const payload = kind === 'vxlan' ? { vxlan: { vni, frame, packet } } : { [kind]: { packet: inner } }
  return { ...tunnel, outer: outerPacket(inner, network.address, device, remote), inner, frame, payload }
}

const ENDPOINTS: Readonly<Record<TunnelDevice['kind'], (device: TunnelDevice) => string>> = {
  vxlan: ({ vni, port }) => `no VXLAN device has VNI ${vni} and UDP port ${port}`,
  udp: ({ port }) => `flanneld does not listen on UDP port ${port}`,
  ipip: () => 'there is no IP-in-IP device',
}

/** Passes a packet that has reached the other machine through its tunnel device, and returns the inner packet. */
export function decapsulate(state: TraceState, network: MachineNetwork, sent: Encapsulated): Packet | Stopped {
  const { node } = network
  const { name, kind, port, vni } = sent.device
  const device = tunnelDevices(network).find((one) => one.kind === kind && one.port === port && one.vni === vni)
  if (!device) return stoppedWith('lost', `${node} drops the packet: ${ENDPOINTS[kind](sent.device)}`)
  const { mac } = sent.remote
  if (kind === 'vxlan' && mac !== undefined && mac !== macOf(node, name))
    return stoppedWith('lost', `${name} of ${node} drops the packet: its destination MAC address ${mac} does not match`)
  const message = `in user space: receives the packet on UDP port ${port} and writes it to ${name}`
  const packet = kind === 'udp' ? throughFlanneld(state, node, sent.inner, message) : sent.inner
  recordHop(state, { node, interface: name, frame: sent.frame, packet })
  return packet
}
