/**
 * kube-proxy's metrics endpoint (port 10249) and its health check for load balancers (port 10256).
 *
 * Upstream: cmd/kube-proxy/app/server.go, pkg/proxy/healthcheck/proxy_health.go
 * Left out: failing health checks when rule syncs are late; `/configz`.
 */
import type { Node } from '../../api/types.generated.ts'
import { getObject } from '../../etcd/store.ts'
import { kubeProxyMetrics } from '../../metrics/exposition/kube-proxy.ts'
import { programMetrics } from '../../metrics/exposition/program.ts'
import { iptablesRules } from '../../node/proxy/iptables.ts'
import { microTimestamp } from '../../std/time.ts'
import { proxyingOn } from '../network.ts'
import { cohortOf, machineOf } from '../world.ts'
import { type Asked, json, metrics, nothingThere, type Pages, text } from './asked.ts'

function measured({ world, machine }: Asked) {
  const { mode, view, node } = proxyingOn(world, machine)
  const own = kubeProxyMetrics(iptablesRules(view, node), mode)
  return metrics([...programMetrics(machineOf(world, machine).kubelet.startedAt), ...own])
}

const LEAVING = 'ToBeDeletedByClusterAutoscaler'

/** A node that is being deleted receives no load balancer traffic. */
function isEligible({ world, machine }: Asked): boolean {
  const node = getObject(cohortOf(world, 'kube-proxies').seen, 'nodes', machine) as Node | undefined
  const isLeaving = node?.spec?.taints?.some(({ key }) => key === LEAVING) ?? false
  return node !== undefined && node.metadata?.deletionTimestamp === undefined && !isLeaving
}

function health(asked: Asked, more: object = {}) {
  const now = microTimestamp(asked.world.now)
  return { lastUpdated: now, currentTime: now, healthy: true, ...more }
}

const BALANCERS_PORT = 10_256

export const kubeProxyPage: Pages = (asked) => {
  const { path, port } = asked
  if (port !== BALANCERS_PORT) {
    if (path === '/proxyMode') return text(proxyingOn(asked.world, asked.machine).mode)
    if (path === '/metrics') return measured(asked)
    return path === '/healthz' ? text('ok') : nothingThere()
  }
  if (path === '/livez') return json(health(asked))
  if (path !== '/healthz') return nothingThere()
  const nodeEligible = isEligible(asked)
  return { ...json(health(asked, { nodeEligible })), code: nodeEligible ? 200 : 503 }
}
