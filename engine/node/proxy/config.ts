/** The settings that a machine's kube-proxy read from its configuration at startup. */

import { weakCache } from '../../std/cache.ts'
import { visitSorted } from '../../std/sorted.ts'
import { recordIn } from '../kubelet/compact-pod.ts'
import { listenerOn } from '../kubelet/prober/local-request.ts'
import type { Machine } from '../machine-state.ts'
import type { ProxyMode } from './mode.ts'
import type { ProxyConfig } from './proxy-state.ts'

export const DEFAULT_PROXY_CONFIG: ProxyConfig = { mode: 'iptables', scheduler: 'rr' }

/** The state of the kube-proxy process. It is empty while the process cannot watch the API server. */
export const formatProxyState = ({ mode, scheduler, clusterCidr = '', masqueradeAll }: ProxyConfig): string =>
  [mode, scheduler, clusterCidr, masqueradeAll ? 'masquerade' : ''].join(' ')

const METRICS_PORT = 10_249

/** Cached by the machine's Pod map, which rarely changes between lookups. */
const stateOn = weakCache<object, string>()

function readState(machine: Machine): string {
  let found = ''
  visitSorted(machine.pods, ({ pod }, uid) => {
    const record = pod.spec.hostNetwork ? recordIn(machine, uid) : undefined
    const server = record && listenerOn(record, METRICS_PORT)
    if (server?.program === 'kube-proxy') found = server.state as string
    return found === ''
  })
  return found
}

/** The settings of the kube-proxy Pod on a machine; undefined if none is running. */
export function runningProxyOf(machine: Machine): ProxyConfig | undefined {
  const state = stateOn.get(machine.pods) ?? readState(machine)
  stateOn.set(machine.pods, state)
  const [mode, scheduler, clusterCidr, masquerade] = state.split(' ')
  if (!scheduler) return undefined
  return {
    mode: mode as ProxyMode,
    scheduler,
    ...(clusterCidr && { clusterCidr }),
    ...(masquerade && { masqueradeAll: true }),
  }
}
