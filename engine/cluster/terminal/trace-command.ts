/**
 * `trace POD HOST:PORT` prints a connection's path through the cluster, one line per hop and matching rule. On a real
 * cluster this takes tcpdump, ip route and iptables on each node.
 */
import { collectionOf } from '../../etcd/store.ts'
import { type Hop, innerPacket, type Packet } from '../../node/network/packet.ts'
import { trace } from '../../node/network/trace.ts'
import type { CommandResult } from '../../shell/command.ts'
import { getSorted } from '../../std/sorted.ts'
import { machinesOf, resolveHost } from '../network.ts'
import { storeOf, type World } from '../world.ts'

const USAGE = `usage: trace [NAMESPACE/]POD HOST:PORT

Trace a TCP connection from a Pod. Prints each interface, route and packet filter rule that the request and the
reply pass, then the result. Exits with 1 if the connection fails.
`

const packetText = ({ protocol, source, sourcePort, destination, destinationPort }: Packet): string =>
  protocol === 'ipip' ? `${source} > ${destination}` : `${source}:${sourcePort} > ${destination}:${destinationPort}`

function hopLines(hop: Hop): readonly string[] {
  switch (hop.hop) {
    case 'interface': {
      const payload = innerPacket(hop)
      const tunnel = hop.vxlan ? 'VXLAN' : hop.udp ? 'UDP' : 'IP-in-IP'
      const inner = payload ? `, encapsulating ${packetText(payload)} in ${tunnel}` : ''
      return [`${(hop.node ?? 'external').padEnd(8)} ${hop.interface.padEnd(12)} ${packetText(hop.packet)}${inner}`]
    }
    case 'arp':
      return [`${(hop.node ?? 'external').padEnd(8)} ${hop.interface.padEnd(12)} ${hop.message}`]
    case 'process':
      return [`${hop.node.padEnd(8)} ${hop.process.padEnd(12)} ${hop.message}`]
    case 'route':
      return [`${hop.node.padEnd(8)} ${'route'.padEnd(12)} ${hop.route}`]
    case 'rules':
      return hop.rules.map((rule) => `${hop.node.padEnd(8)} ${hop.hook.padEnd(12)} ${hop.table}: ${rule}`)
  }
}

type RunningPod = { readonly metadata: { readonly uid: string }; readonly spec: { readonly nodeName?: string } }

export function traceFrom(world: World, [, pod = '', target = '']: readonly string[]): CommandResult {
  const [, host = '', port = ''] = /^([^:]+):(\d+)$/.exec(target) ?? []
  if (pod === '--help' || pod === '-h') return { out: USAGE }
  if (host === '') return { err: USAGE, code: 1 }
  const key = pod.includes('/') ? pod : `default/${pod}`
  const found = getSorted(collectionOf(storeOf(world), 'pods').objects, key) as RunningPod | undefined
  if (!found) return { err: `trace: Pod ${key} not found\n`, code: 1 }
  if (!found.spec.nodeName) return { err: `trace: Pod ${key} is not scheduled to a node\n`, code: 1 }
  const from = { machine: found.spec.nodeName, pod: found.metadata.uid }
  const address = resolveHost(world, from, host)
  if ('error' in address) return { err: `trace: Pod ${key} cannot resolve host "${host}"\n`, code: 1 }
  const { hops, replyStart, verdict } = trace(machinesOf(world), {
    from: { kind: 'pod', node: from.machine, uid: from.pod },
    protocol: 'tcp',
    address: address.address,
    port: Number(port),
    attempt: world.factCount,
  })
  const reply = hops.slice(replyStart).flatMap(hopLines)
  const lines = [...hops.slice(0, replyStart).flatMap(hopLines), ...(reply.length > 0 ? ['reply:', ...reply] : [])]
  const isConnected = verdict.outcome === 'answered'
  return {
    out: `${lines.join('\n')}\n${isConnected ? 'connected' : verdict.outcome}: ${verdict.explanation}\n`,
    code: isConnected ? 0 : 1,
  }
}
