/**
 * Stores each machine's packet log: the record of its traffic that tools such as conntrack and tcpdump show. The logs are kept outside the
 * machines' state, because traffic can pass through a machine whose state is being updated.
 */

import { emptyPacketLog, type PacketLog, recordTrace } from '../node/network/packet-log.ts'
import type { Trace } from '../node/network/trace.ts'
import { emptySorted, getSorted, setSorted } from '../std/sorted.ts'
import { machineOf, type World } from './world.ts'

export function packetLogOn(world: World, name: string): PacketLog {
  const { bootId } = machineOf(world, name).identity
  const log = world.packetLogs && getSorted(world.packetLogs, name)
  return log?.bootId === bootId ? log : emptyPacketLog(bootId)
}

export const withPacketLog = (world: World, name: string, log: PacketLog): World => ({
  ...world,
  packetLogs: setSorted(world.packetLogs ?? emptySorted(), name, log),
})

/** The machines that a trace passed through. */
export const machinesIn = ({ hops, kernelRecords }: Trace): readonly string[] => [
  ...new Set([...hops, ...kernelRecords].flatMap(({ node }) => node ?? [])),
]

export const withTrace = (world: World, traced: Trace): World =>
  machinesIn(traced).reduce((next, name) => {
    const log = recordTrace(packetLogOn(next, name), machineOf(next, name).network, traced, next.now)
    return withPacketLog(next, name, log)
  }, world)
