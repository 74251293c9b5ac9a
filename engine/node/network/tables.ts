/** Merges the iptables rules of kube-proxy, the kubelet, Flannel, Calico and portmap into one machine's tables. */

import { weakCache } from '../../std/cache.ts'
import { parseCidr } from '../../std/ipv4.ts'
import { calicoRules } from './cni/calico.ts'
import { flannelRules } from './cni/flannel.ts'
import { type HostPort, hostPortRules } from './cni/portmap.ts'
import type { MachineNetwork } from './machine-network.ts'
import { type Chains, comment, type Rule, type Tables } from './rule.ts'

const LOOPBACK = parseCidr('127.0.0.0/8')

const TO_FIREWALL: readonly Rule[] = [{ matches: [], target: { to: 'chain', chain: 'KUBE-FIREWALL' } }]

/** Blocks remote access to 127.0.0.0/8, which route_localnet would otherwise allow for NodePorts. */
const BLOCK_MARTIANS: Rule = {
  source: { cidr: LOOPBACK, not: true },
  destination: { cidr: LOOPBACK },
  matches: [
    comment('block incoming localnet connections'),
    { match: 'conntrack', states: ['RELATED', 'ESTABLISHED', 'DNAT'], not: true },
  ],
  target: { to: 'DROP' },
}

/** The kubelet's rules. Upstream: pkg/kubelet/kubelet_network_linux.go */
const KUBELET: Tables = {
  mangle: { 'KUBE-IPTABLES-HINT': [], 'KUBE-KUBELET-CANARY': [] },
  nat: { 'KUBE-KUBELET-CANARY': [] },
  filter: { INPUT: TO_FIREWALL, OUTPUT: TO_FIREWALL, 'KUBE-FIREWALL': [BLOCK_MARTIANS], 'KUBE-KUBELET-CANARY': [] },
}

function mergeChains(parts: readonly Chains[]): Chains {
  const chains: Record<string, readonly Rule[]> = { ...parts[0] }
  for (const part of parts.slice(1))
    for (const chain of Object.keys(part)) chains[chain] = [...(chains[chain] ?? []), ...part[chain]!]
  return chains
}

const byProxy = weakCache<Tables, Map<string, Tables>>()

const mergeTables = (parts: readonly Tables[]): Tables => ({
  mangle: mergeChains(parts.map(({ mangle }) => mangle)),
  nat: mergeChains(parts.map(({ nat }) => nat)),
  filter: mergeChains(parts.map(({ filter }) => filter)),
})

/**
 * A machine's tables, given kube-proxy's (`NO_TABLES` if it never ran). The other rules depend only on the CIDRs and
 * the masquerade settings.
 */
export function machineTables(network: MachineNetwork, proxy: Tables): Tables {
  const pools = network.calico?.pools
  const nat = `${network.flannel?.withoutMasquerade} ${JSON.stringify(pools)}`
  const key = `${network.clusterCidr} ${network.overlay ? network.podCidr : ''} ${nat}`
  const perProxy = byProxy.get(proxy) ?? new Map<string, Tables>()
  byProxy.set(proxy, perProxy)
  const tables =
    perProxy.get(key) ?? mergeTables([proxy, KUBELET, flannelRules(network), pools ? calicoRules(pools) : NO_TABLES])
  perProxy.set(key, tables)
  return network.hostPorts.length === 0 ? tables : withHostPorts(tables, network.hostPorts)
}

const byPorts = weakCache<readonly HostPort[], { readonly rest: Tables; readonly tables: Tables }>()

function withHostPorts(rest: Tables, ports: readonly HostPort[]): Tables {
  const cached = byPorts.get(ports)
  if (cached?.rest === rest) return cached.tables
  const tables = mergeTables([rest, hostPortRules(ports)])
  byPorts.set(ports, { rest, tables })
  return tables
}

export const NO_TABLES: Tables = { mangle: {}, nat: {}, filter: {} }
