/**
 * Turns the hops of a packet trace into steps to draw. Address translation is found by comparing consecutive packets,
 * and encapsulation by the shape of a hop, so the picture does not depend on a particular network backend.
 */
import type { Hop, Packet } from '#engine/node/network/packet.ts'

export interface Header {
  readonly protocol: string
  readonly source: string
  readonly destination: string
}

export interface Tunnel {
  /** For example `VXLAN`. */
  readonly name: string
  readonly vni: number | undefined
  readonly outer: Header
}

export type Change = 'DNAT' | 'SNAT' | 'encapsulate' | 'decapsulate'

export interface Step {
  /** Empty outside the cluster. */
  readonly node: string
  /** `pod`, or the kind of the hop. */
  readonly kind: string
  readonly title: string
  /** The matching rules or route. */
  readonly lines: readonly string[]
  /** The packet as it leaves this step. */
  readonly header: Header
  readonly tunnel: Tunnel | undefined
  readonly changes: readonly Change[]
  /** The packet as it entered this step. */
  readonly before: Header
}

const endpoint = (address: string, port: number): string => (port ? `${address}:${port}` : address)

export const headerOf = (packet: Packet): Header => ({
  protocol: packet.protocol.toUpperCase(),
  source: endpoint(packet.source, packet.sourcePort),
  destination: endpoint(packet.destination, packet.destinationPort),
})

interface Payload {
  readonly packet: Packet
  readonly vni?: number
}

const isPayload = (value: unknown): value is Payload => typeof value === 'object' && value !== null && 'packet' in value

/** The headers that a hop shows. If one of its fields holds an inner packet, that is a tunnel named after the field. */
function captureOf(hop: Hop): Pick<Step, 'header' | 'tunnel'> | undefined {
  if (!('packet' in hop)) return undefined
  const [name, payload] = Object.entries(hop).find(([, value]) => isPayload(value)) ?? []
  if (!name || !isPayload(payload)) return { header: headerOf(hop.packet), tunnel: undefined }
  const tunnel = { name: name.toUpperCase(), vni: payload.vni, outer: headerOf(hop.packet) }
  return { header: headerOf(payload.packet), tunnel }
}

const isInPod = (hop: Hop | undefined): boolean => hop?.hop === 'interface' && !!hop.pod && hop.interface === 'eth0'

const isPodSide = (hop: Hop | undefined): boolean => hop?.hop === 'interface' && !!hop.pod

/** tcpdump sees a bridged frame on the outgoing veth before it sees it on the bridge. This restores the path's order. */
function inPathOrder(hops: readonly Hop[]): readonly Hop[] {
  const ordered = [...hops]
  hops.forEach((hop, index) => {
    const isBridge = hop.hop === 'interface' && !hop.pod
    if (isBridge && isPodSide(hops[index - 1]) && isInPod(hops[index + 1]))
      ordered.splice(index - 1, 2, hop, hops[index - 1]!)
  })
  return ordered.filter((hop, index) => !isSameInterface(hop, ordered[index + 1]))
}

const isSameInterface = (a: Hop, b: Hop | undefined): boolean =>
  a.hop === 'interface' && b?.hop === 'interface' && a.node === b.node && a.interface === b.interface && a.pod === b.pod

function describe(hop: Hop): Pick<Step, 'kind' | 'title' | 'lines'> {
  if (hop.hop === 'interface')
    return isInPod(hop)
      ? { kind: 'pod', title: hop.pod!, lines: [] }
      : { kind: hop.hop, title: hop.interface, lines: [] }
  if (hop.hop === 'route') return { kind: hop.hop, title: 'route', lines: [hop.route] }
  if (hop.hop === 'rules' && hop.table === 'policies')
    return { kind: 'policy', title: 'NetworkPolicy', lines: hop.rules }
  if (hop.hop === 'rules') return { kind: hop.hop, title: `${hop.table} ${hop.hook}`, lines: hop.rules }
  return { kind: hop.hop, title: hop.hop === 'process' ? hop.process : hop.hop, lines: [hop.message] }
}

const DNAT_TARGET = /(?:dnat|->).*?(\d+\.\d+\.\d+\.\d+:\d+)/i

/** The header after a nat table. A hop of rules carries no packet, so the result is read from the next one that does. */
function afterRules(hop: Hop, header: Header, next: Header | undefined): Header {
  if (hop.hop !== 'rules' || hop.table !== 'nat') return header
  if (hop.hook === 'POSTROUTING') return { ...header, source: next?.source ?? header.source }
  const destination = next?.destination ?? DNAT_TARGET.exec(hop.rules.at(-1) ?? '')?.[1]
  return { ...header, destination: destination ?? header.destination }
}

/**
 * The tunnel after a hop. Only a process, such as a userspace tunnel, changes it: the next captured packet shows the
 * result.
 */
const tunnelAfter = (
  hop: Hop,
  before: Tunnel | undefined,
  later: readonly ReturnType<typeof captureOf>[],
): Tunnel | undefined => (hop.hop === 'process' ? later.find(Boolean)?.tunnel : before)

/**
 * A tunnel device such as flannel.1 adds the outer header, although a capture on it still shows the inner packet. The
 * header is first seen on the next interface of that node.
 */
function leavingCaptureOf(hop: Hop, next: Hop | undefined): ReturnType<typeof captureOf> {
  const isHandedOn = hop.hop === 'interface' && next?.hop === 'interface' && next.node === hop.node
  const after = isHandedOn ? captureOf(next) : undefined
  return after?.tunnel ? after : captureOf(hop)
}

function changesOf(before: Header, wasTunnel: boolean, header: Header, isTunnel: boolean): readonly Change[] {
  const changes: readonly (Change | false)[] = [
    before.destination !== header.destination && 'DNAT',
    before.source !== header.source && 'SNAT',
    isTunnel && !wasTunnel && 'encapsulate',
    wasTunnel && !isTunnel && 'decapsulate',
  ]
  return changes.filter((change) => change !== false)
}

/** `sent` is the header to assume until a hop shows one. `arrived` is the header at the receiver, if it got there. */
export function stepsOf(allHops: readonly Hop[], sent: Header, arrived?: Header): readonly Step[] {
  const hops = inPathOrder(allHops.filter(({ hop }) => hop !== 'arp'))
  const captures = hops.map((hop, index) => leavingCaptureOf(hop, hops[index + 1]))
  const steps: Step[] = []
  hops.forEach((hop, index) => {
    const previous = steps.at(-1)
    const before = previous?.header ?? captures[0]?.header ?? sent
    const next = captures.slice(index).find(Boolean)?.header ?? arrived
    const { header, tunnel } = captures[index] ?? {
      header: afterRules(hop, before, next),
      tunnel: tunnelAfter(hop, previous?.tunnel, captures.slice(index)),
    }
    const changes = changesOf(before, previous?.tunnel !== undefined, header, tunnel !== undefined)
    steps.push({ node: hop.node ?? '', ...describe(hop), header, tunnel, changes, before })
  })
  return steps
}

export const isVeth = ({ kind, title }: Step): boolean => kind === 'interface' && /^(?:veth|cali)/.test(title)
