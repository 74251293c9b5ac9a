/**
 * kube-proxy's `/metrics`: the number of iptables rules, and of Services with a Local traffic policy and no local
 * endpoints.
 *
 * Upstream: pkg/proxy/metrics
 * Left out: counters and latencies.
 */
import type { Chains, Match, Tables } from '../../node/network/rule.ts'
import type { ProxyMode } from '../../node/proxy/mode.ts'
import { gauge, type MetricFamily, type Sample } from './prometheus.ts'

const rulesIn = (chains: Chains): number =>
  Object.entries(chains).reduce((sum, [name, rules]) => sum + (name.startsWith('KUBE-') ? rules.length : 0), 0)

const commentOf = (matches: readonly Match[]): string => {
  const found = matches.find((one) => one.match === 'comment')
  return found?.match === 'comment' ? found.comment : ''
}

/** Counts each Service port once, regardless of its number of addresses. */
function countNoLocalEndpoints(chains: Chains, chain: string): number {
  const comments = (chains[chain] ?? []).map(({ matches }) => commentOf(matches))
  return new Set(comments.filter((text) => text.endsWith('has no local endpoints'))).size
}

/** Derived from the iptables rules in every mode. The rule count is reported only in iptables mode. */
export function kubeProxyMetrics({ filter, nat }: Tables, mode: ProxyMode): readonly MetricFamily[] {
  const family = { ip_family: 'IPv4' }
  const tables: readonly Sample[] = Object.entries({ filter, nat }).map(([table, chains]) => ({
    labels: { table, ...family },
    value: rulesIn(chains),
  }))
  const chainByPolicy = { external: 'KUBE-EXTERNAL-SERVICES', internal: 'KUBE-SERVICES' }
  const policies = Object.entries(chainByPolicy).map(([traffic_policy, chain]) => ({
    labels: { traffic_policy, ...family },
    value: countNoLocalEndpoints(filter, chain),
  }))
  const none = '[ALPHA] Number of services with a Local traffic policy and no endpoints'
  const ruleCounts = gauge(
    'kubeproxy_sync_proxy_rules_iptables_total',
    '[ALPHA] Total number of iptables rules owned by kube-proxy',
    tables,
  )
  const noLocalEndpoints = gauge('kubeproxy_sync_proxy_rules_no_local_endpoints_total', none, policies)
  return mode === 'iptables' ? [ruleCounts, noLocalEndpoints] : [noLocalEndpoints]
}
