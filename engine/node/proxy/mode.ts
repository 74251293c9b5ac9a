/**
 * kube-proxy's `mode`: by which means of the kernel it makes Services work. What it decides is the same; how a packet
 * is looked up differs. It reads its configuration once, when it starts.
 *
 * Upstream: cmd/kube-proxy/app/server_linux.go, pkg/proxy/apis/config/validation
 * Left out: of its configuration all but the mode and the scheduler of IPVS; what one mode has written and the next one
 * leaves in the kernel until the machine starts anew.
 */
import type { Tables } from '../network/rule.ts'
import { NO_TABLES } from '../network/tables.ts'
import { iptablesRules } from './iptables.ts'
import { ipvsIptables, ipvsTables } from './ipvs-rules.ts'
import { nftablesRules } from './nftables.ts'
import type { ProxyNode, ProxyView } from './objects.ts'

export type ProxyMode = 'iptables' | 'ipvs' | 'nftables'

/** What the kernel of a machine has from kube-proxy, for a trace to follow. */
export function proxyTables(mode: ProxyMode, view: ProxyView, node: ProxyNode): Tables {
  if (mode === 'nftables') return nftablesRules(view, node).tables
  return mode === 'ipvs' ? ipvsTables(view, node) : iptablesRules(view, node)
}

/** The part of it that `iptables-save` shows: nftables mode leaves iptables alone, IPVS needs it for little. */
export function iptablesShown(mode: ProxyMode, view: ProxyView, node: ProxyNode): Tables {
  if (mode === 'nftables') return NO_TABLES
  return mode === 'ipvs' ? ipvsIptables(view, node) : iptablesRules(view, node)
}
