/**
 * The CNI portmap plugin, which implements `hostPort` with DNAT rules.
 *
 * Upstream: containernetworking/plugins, plugins/meta/portmap
 * Left out: per-Pod chains.
 */
import { parseCidr } from '../../../std/ipv4.ts'
import { comment, jump, type Protocol, type Rule, type Tables } from '../rule.ts'

export interface HostPort {
  readonly protocol: Protocol
  readonly port: number
  /** Restricts the mapping to one host address. */
  readonly hostIp?: string
  /** The Pod IP. */
  readonly address: string
  readonly targetPort: number
  /** The Pod's UID. */
  readonly uid: string
}

const MARK = 0x2000

const LOOPBACK = { cidr: parseCidr('127.0.0.1/32') }

const TO_LOCAL: readonly Rule[] = [
  { matches: [{ match: 'addrtype', side: 'dst', type: 'LOCAL' }], target: jump('CNI-HOSTPORT-DNAT') },
]

/** Hairpin and loopback traffic is masqueraded, so that replies return through the host. */
function rulesFor({ protocol, port, hostIp, address, targetPort }: HostPort): readonly Rule[] {
  const baseRule = {
    protocol,
    matches: [{ match: 'port', protocol, port } as const],
    ...(hostIp && { destination: { cidr: parseCidr(`${hostIp}/32`) } }),
  }
  const marked = jump('CNI-HOSTPORT-SETMARK')
  return [
    { ...baseRule, source: { cidr: parseCidr(`${address}/32`) }, target: marked },
    { ...baseRule, source: LOOPBACK, target: marked },
    { ...baseRule, target: { to: 'DNAT', address, port: targetPort } },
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
