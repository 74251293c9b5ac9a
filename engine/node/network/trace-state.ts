/**
 * The mutable state of a packet trace, which follows one request and its reply through the simulated network.
 * `TraceState` lasts for the whole trace, and `PacketState` for one packet's passage through one machine.
 */
import type { ConntrackEntry, Tracked } from './conntrack.ts'
import type { MachineNetwork } from './machine-network.ts'
import type { Hop, Packet } from './packet.ts'
import type { FirewallTable, Ruleset } from './rule.ts'
import type { NetworkTopology } from './topology.ts'

/** Something that a machine's kernel records: a message, or the rules and policy whose counters grow. */
export type KernelRecord = { readonly node: string; readonly hopCount: number } & (
  | { readonly message: string }
  | { readonly table: FirewallTable; readonly matched: readonly string[]; readonly bytes: number }
)

/** The state accumulated by one trace, over the request and the reply. */
export interface TraceState {
  readonly machines: NetworkTopology
  readonly hops: Hop[]
  readonly conntrackEntries: Map<string, ConntrackEntry[]>
  readonly affinityUpdates: { readonly node: string; readonly endpointChain: string; readonly source: string }[]
  /** The ARP lookups that this trace has already made, as `sender address`. */
  readonly resolved: Set<string>
  kernelRecords: KernelRecord[]
  /** The lowest segment size that a TCPMSS rule has set. */
  clampedMss?: number
}

export interface PacketState {
  readonly node: string
  readonly network: MachineNetwork
  readonly tables: Ruleset
  /** The interface on which the packet was last seen, or '' if the machine sent it. */
  readonly inputInterface: string
  isUntracked?: true
  packet: Packet
  /** The packet's conntrack entry, and its direction within that connection. */
  tracked: Tracked | undefined
  /** Whether this is the connection's first packet here. Only that one traverses the nat table. */
  isNew: boolean
  mark: number
}
