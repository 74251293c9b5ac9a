/**
 * Derives `ping` and `traceroute` results from a packet trace.
 *
 * Left out: the ICMP error that a sender's own kernel generates when ARP fails.
 */

import { sourceFor } from './forwarding.ts'
import type { Hop, NetworkLocation } from './packet.ts'
import type { Protocol } from './rule.ts'
import type { NetworkTopology } from './topology.ts'
import { type Trace, type TraceQuery, trace } from './trace.ts'

export interface Echo extends Pick<Trace, 'icmpError' | 'exceededMtu'> {
  readonly address: string
  readonly hasReply: boolean
  /** The TTL of the reply on arrival. */
  readonly ttl: number
  /** The intermediate machines, each by the address from which it would reply. */
  readonly routers: readonly string[]
  /** Whether the packet leaves the sender's machine. */
  readonly isRemote: boolean
}

const INITIAL_TTL = 64

function ttlOf(replyHops: readonly Hop[]): number {
  const last = replyHops.findLast((hop) => hop.hop === 'interface')
  return last?.packet.ttl ?? INITIAL_TTL
}

/** The machines that routed the request, excluding the sender. */
function routersOn(
  machines: NetworkTopology,
  requestHops: readonly Hop[],
  from: NetworkLocation,
  source: string,
): readonly string[] {
  const nodes = requestHops.flatMap((hop) => (hop.hop === 'route' ? hop.node : []))
  return (from.kind === 'machine' ? nodes.slice(1) : nodes).map((node) => sourceFor(machines.network(node)!, source))
}

/** Outside the cluster, only the gateway and hosts on the node network reply. There is no Internet. */
const isReachable = (
  machines: NetworkTopology,
  place: NetworkLocation,
  from: NetworkLocation,
  address: string,
): boolean =>
  place.kind !== 'outside' ||
  machines.isNeighbour?.(address) ||
  (from.kind !== 'outside' && machines.network(from.node)?.uplink.gateway === address)

export function echo(
  machines: NetworkTopology,
  from: NetworkLocation,
  address: string,
  protocol: Protocol,
  options: Pick<TraceQuery, 'attempt' | 'fromAddress' | 'payload'>,
  onTrace?: (traced: Trace) => void,
): Echo {
  const port = protocol === 'icmp' ? {} : { port: 33434 }
  const traced = trace(machines, { from, protocol, address, ...port, ...options })
  onTrace?.(traced)
  const { hops, replyStart, verdict, reached, icmpError, exceededMtu } = traced
  const requestHops = hops.slice(0, replyStart)
  const first = requestHops.find((hop) => hop.hop === 'interface')
  const hasAnswer = verdict.outcome === 'answered' || verdict.outcome === 'closed'
  return {
    address,
    ...(icmpError && { icmpError }),
    ...(exceededMtu !== undefined && { exceededMtu }),
    hasReply: hasAnswer && reached !== undefined && isReachable(machines, reached.location, from, address),
    ttl: ttlOf(hops.slice(replyStart)),
    routers: first ? routersOn(machines, requestHops, from, first.packet.source) : [],
    isRemote: requestHops.some((hop) => hop.hop === 'interface' && hop.interface === 'eth0' && hop.pod === undefined),
  }
}
