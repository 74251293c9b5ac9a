/**
 * What `ping` and `traceroute` see of a trace: who answers, how often the answer was passed on, and which machines passed the question on.
 * The same rules, routes and cut links as for every other packet.
 *
 * Left out: what a machine says of an address that nobody has.
 */
import type { Machines } from './machines.ts'
import type { Hop, Place } from './packet.ts'
import type { Protocol } from './rule.ts'
import { type Question, trace } from './trace.ts'
import { sourceFor } from './walk.ts'

export interface Echo {
  readonly address: string
  readonly isAnswered: boolean
  /** Of the answer, when it arrives. */
  readonly ttl: number
  /** Machines on the way, by the address under which each of them speaks to the asker. */
  readonly routers: readonly string[]
  /** It goes over a wire, and not only through one machine. */
  readonly isFar: boolean
}

const FRESH_TTL = 64

function ttlOf(back: readonly Hop[]): number {
  const last = back.findLast((hop) => hop.hop === 'interface')
  return last?.packet.ttl ?? FRESH_TTL
}

/** The machines that routed the question, without the one that asked it. */
function routersOn(machines: Machines, there: readonly Hop[], from: Place, source: string): readonly string[] {
  const nodes = there.flatMap((hop) => (hop.hop === 'route' ? hop.node : []))
  return (from.of === 'machine' ? nodes.slice(1) : nodes).map((node) => sourceFor(machines.network(node)!, source))
}

/** Of the world outside only the gateway and neighbours are there: there is no Internet behind them. */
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
