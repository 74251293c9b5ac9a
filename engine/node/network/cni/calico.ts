/**
 * Calico's data plane. There is no bridge: each Pod has a /32 route to its own veth, and each node has a route to every
 * address block of its peers, either direct or through a tunnel.
 *
 * Upstream: projectcalico/calico, felix (routes, tunnel devices, NAT) and confd (BIRD's configuration)
 * Left out: IPv6, eBPF, WireGuard; Felix's per-endpoint iptables chains (policies are evaluated directly).
 */

import { contains, parseCidr, parseIpv4 } from '../../../std/ipv4.ts'
import type { MachineNetwork } from '../machine-network.ts'
import { jump, type Rule, type Tables } from '../rule.ts'
import type { CalicoNetwork, CalicoPool, CalicoRoute } from './cni-state.ts'

export const BGP_PORT = 179

/** Every Pod's gateway. No interface has this address: the host end of the veth answers for it by proxy ARP. */
export const CALICO_GATEWAY = '169.254.1.1'

/** The MAC address of every cali* interface. */
export const CALICO_MAC = 'ee:ee:ee:ee:ee:ee'

export const addressOf = (cidr: string): string => cidr.split('/')[0]!

export const cidrContains = (cidr: string, address: string): boolean =>
  contains(parseCidr(cidr), parseIpv4(address) ?? 0)

/** A node's tunnel device has the first address of its first block. */
export const tunnelAddressOf = ({ blocks }: CalicoNetwork): string => addressOf(blocks[0] ?? '')

export const poolOf = ({ calico }: MachineNetwork, block: string): CalicoPool | undefined =>
  calico?.pools?.find(({ cidr }) => cidrContains(cidr, addressOf(block)))

export const calicoRouteFor = ({ calico }: MachineNetwork, address: string): CalicoRoute | undefined =>
  calico?.routes?.find(({ block }) => cidrContains(block, address))

const OUTGOING = 'cali-nat-outgoing'

/** Felix's rules: Pod traffic is forwarded, and masqueraded when it leaves all pools. */
export function calicoRules(pools: readonly CalicoPool[]): Tables {
  const rule = (side: 'source' | 'destination', cidr: string, to: 'ACCEPT' | 'RETURN' | 'MASQUERADE'): Rule => ({
    [side]: { cidr: parseCidr(cidr) },
    matches: [],
    target: { to },
  })
  const jumpTo = (chain: string): readonly Rule[] => [{ matches: [], target: jump(chain) }]
  return {
    mangle: {},
    nat: {
      POSTROUTING: jumpTo('cali-POSTROUTING'),
      'cali-POSTROUTING': jumpTo(OUTGOING),
      [OUTGOING]: [
        ...pools.map(({ cidr }) => rule('destination', cidr, 'RETURN')),
        ...pools.filter(({ natOutgoing }) => natOutgoing).map(({ cidr }) => rule('source', cidr, 'MASQUERADE')),
      ],
    },
    filter: {
      FORWARD: jumpTo('cali-FORWARD'),
      'cali-FORWARD': pools.flatMap(({ cidr }) => [
        rule('source', cidr, 'ACCEPT'),
        rule('destination', cidr, 'ACCEPT'),
      ]),
    },
  }
}
