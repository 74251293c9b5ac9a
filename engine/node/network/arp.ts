/**
 * ARP resolution before the first packet to an address. The bridge floods the request to every Pod on the machine.
 *
 * Upstream: the kernel's neighbor table
 * Left out: ARP between machines, whose entries are assumed present; the reachability probe after five seconds.
 */
import { gatewayOf } from './cni/flannel.ts'
import { bridgeName, bridgePorts, type MachineNetwork, type PodLink, podAt, vethOf } from './machine-network.ts'
import type { Frame } from './packet.ts'
import { bridgeFrame, podFrame } from './packet-state.ts'
import { isLocalAddress } from './route.ts'
import { podNeighbour } from './topology.ts'
import type { PacketState, TraceState } from './trace-state.ts'

interface CapturePoint {
  readonly node: string
  readonly interface: string
  readonly pod?: string
}

const recordArp = (state: TraceState, at: CapturePoint, frame: Frame, message: string): void =>
  void state.hops.push({ hop: 'arp', ...at, frame, message })

const atBridge = (network: MachineNetwork): CapturePoint => ({ node: network.node, interface: bridgeName(network) })
const atVeth = (node: string, link: PodLink): CapturePoint => ({ node, interface: vethOf(link), pod: link.name })
const inPod = (node: string, link: PodLink): CapturePoint => ({ node, interface: 'eth0', pod: link.name })

/** Whether an ARP request is needed. Marks the address as resolved. */
function needsArp(state: TraceState, sender: string, address: string): boolean {
  const key = `${sender} ${address}`
  if (state.resolved.has(key) || (state.machines.hasArpEntry?.(sender, address) ?? true)) return false
  state.resolved.add(key)
  return true
}

/**
 * Sends an ARP request from the bridge. Its sender is the packet's source if that is local, and otherwise the gateway
 * address.
 */
export function arpFromBridge(
  state: TraceState,
  { node, network, packet }: PacketState,
  address: string,
  target: PodLink | undefined,
): void {
  if (target && !needsArp(state, node, address)) return
  const sender = isLocalAddress(network, packet.source) ? packet.source : gatewayOf(network.podCidr!)
  const request = `request who has ${address} tell ${sender}`
  const frame: Frame = { source: bridgeFrame(network), destination: 'broadcast' }
  recordArp(state, atBridge(network), frame, request)
  for (const link of bridgePorts(network)) {
    recordArp(state, atVeth(node, link), frame, request)
    recordArp(state, inPod(node, link), frame, request)
  }
  if (!target) return
  const reply: Frame = { source: podFrame(target), destination: bridgeFrame(network) }
  for (const point of [inPod(node, target), atVeth(node, target), atBridge(network)])
    recordArp(state, point, reply, `${address} is at ${podFrame(target)}`)
}

/** Sends an ARP request from a Pod. In hairpin mode the bridge also floods it back to the sender's port. */
export function arpFromPod(
  state: TraceState,
  node: string,
  network: MachineNetwork,
  link: PodLink,
  address: string,
): void {
  if (!needsArp(state, podNeighbour(node, link.uid), address)) return
  const request = `request who has ${address} tell ${link.address}`
  const frame: Frame = { source: podFrame(link), destination: 'broadcast' }
  recordArp(state, inPod(node, link), frame, request)
  recordArp(state, atVeth(node, link), frame, request)
  for (const port of bridgePorts(network)) {
    recordArp(state, atVeth(node, port), frame, request)
    recordArp(state, inPod(node, port), frame, request)
  }
  recordArp(state, atBridge(network), frame, request)
  const holder = podAt(network, address)
  const name = holder ? podFrame(holder) : bridgeFrame(network)
  // The target of an ARP request learns the sender's address.
  if (!holder) state.resolved.add(`${node} ${link.address}`)
  const reply: Frame = { source: name, destination: podFrame(link) }
  const from = holder ? [inPod(node, holder), atVeth(node, holder)] : [atBridge(network)]
  for (const point of [...from, atVeth(node, link), inPod(node, link)])
    recordArp(state, point, reply, `${address} is at ${name}`)
}
