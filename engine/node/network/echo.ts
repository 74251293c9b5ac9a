/**
 * Derives `ping` and `traceroute` results from a packet trace.
 *
 * Left out: ICMP errors for unassigned addresses.
 */
import type { Machines } from './machines.ts'
import type { Hop, Place } from './packet.ts'
import type { Protocol } from './rule.ts'
import { type Question, trace } from './trace.ts'
import { sourceFor } from './walk.ts'

export interface Echo {
  readonly address: string
  readonly isAnswered: boolean
  /** The TTL of the reply on arrival. */
  readonly ttl: number
  /** The intermediate machines, each by the address from which it would reply. */
  readonly routers: readonly string[]
  /** Whether the packet leaves the sender's machine. */
  readonly isFar: boolean
}

const FRESH_TTL = 64

function ttlOf(back: readonly Hop[]): number {
  const last = back.findLast((hop) => hop.hop === 'interface')
  return last?.packet.ttl ?? FRESH_TTL
}

/** The machines that routed the request, excluding the sender. */
function routersOn(machines: Machines, there: readonly Hop[], from: Place, source: string): readonly string[] {
  const nodes = there.flatMap((hop) => (hop.hop === 'route' ? hop.node : []))
  return (from.of === 'machine' ? nodes.slice(1) : nodes).map((node) => sourceFor(machines.network(node)!, source))
}

/** Outside the cluster, only the gateway and hosts on the node network reply. There is no Internet. */
const isThere = (machines: Machines, place: Place, from: Place, address: string): boolean =>
  place.of !== 'outside' ||
  machines.isNeighbour?.(address) ||
  (from.of !== 'outside' && machines.network(from.node)?.uplink.gateway === address)

export function echo(
  machines: Machines,
  from: Place,
  address: string,
  protocol: Protocol,
  more: Pick<Question, 'attempt' | 'fromAddress'>,
): Echo {
  const port = protocol === 'icmp' ? {} : { port: 33434 }
  const { hops, turn, verdict, reached } = trace(machines, { from, protocol, address, ...port, ...more })
  const there = hops.slice(0, turn)
  const first = there.find((hop) => hop.hop === 'interface')
  const hasAnswer = verdict.outcome === 'answered' || verdict.outcome === 'closed'
  return {
    address,
    isAnswered: hasAnswer && reached !== undefined && isThere(machines, reached.place, from, address),
    ttl: ttlOf(hops.slice(turn)),
    routers: first ? routersOn(machines, there, from, first.packet.source) : [],
    isFar: there.some((hop) => hop.hop === 'interface' && hop.interface === 'eth0' && hop.pod === undefined),
  }
}
