/**
 * A port of the machine that leads into one pod (`hostPort`): whoever asks the machine there gets the pod's answer, from outside as well.
 *
 * Upstream: containernetworking/plugins, plugins/meta/portmap
 * Left out: a chain for each pod.
 */
import { parseCidr } from '../../std/ipv4.ts'
import { comment, jump, type Protocol, type Rule, type Tables } from './rule.ts'

export interface HostPort {
  readonly protocol: Protocol
  readonly port: number
  /** Of the machine's addresses only this one; any when absent. */
  readonly hostIp?: string
  /** Where it leads. */
  readonly address: string
  readonly targetPort: number
  /** Whose it is. */
  readonly uid: string
}

const MARK = 0x2000

const LOOPBACK = { cidr: parseCidr('127.0.0.1/32') }

const TO_LOCAL: readonly Rule[] = [
  { matches: [{ match: 'addrtype', side: 'dst', type: 'LOCAL' }], target: jump('CNI-HOSTPORT-DNAT') },
]

/** A pod that asks for itself by way of its machine, and the machine by its loopback, must hear the answer from the machine. */
function rulesFor({ protocol, port, hostIp, address, targetPort }: HostPort): readonly Rule[] {
  const asked = {
    protocol,
    matches: [{ match: 'port', protocol, port } as const],
    ...(hostIp && { destination: { cidr: parseCidr(`${hostIp}/32`) } }),
  }
  const marked = jump('CNI-HOSTPORT-SETMARK')
  return [
    { ...asked, source: { cidr: parseCidr(`${address}/32`) }, target: marked },
    { ...asked, source: LOOPBACK, target: marked },
    { ...asked, target: { to: 'DNAT', address, port: targetPort } },
  ]
}

export const hostPortRules = (ports: readonly HostPort[]): Tables => ({
  mangle: {},
  filter: {},
  nat: {
    PREROUTING: TO_LOCAL,
    OUTPUT: TO_LOCAL,
    POSTROUTING: [{ matches: [comment('CNI portfwd requiring masquerade')], target: jump('CNI-HOSTPORT-MASQ') }],
    'CNI-HOSTPORT-DNAT': ports.flatMap(rulesFor),
    'CNI-HOSTPORT-SETMARK': [
      { matches: [comment('CNI portfwd masquerade mark')], target: { to: 'MARK', value: MARK, mask: MARK } },
    ],
    'CNI-HOSTPORT-MASQ': [{ matches: [{ match: 'mark', mark: MARK }], target: { to: 'MASQUERADE' } }],
  },
})
