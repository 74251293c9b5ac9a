/** The mode and IPVS scheduler that a machine's kube-proxy read from its configuration at startup. */
import { weakCache } from '../../std/cache.ts'
import { visitSorted } from '../../std/sorted.ts'
import { recordIn } from '../kubelet/compact-pod.ts'
import { listenerOn } from '../kubelet/local-request.ts'
import type { Machine } from '../machine-state.ts'
import type { ProxyMode } from './mode.ts'
import type { ProxyNode, ProxyView } from './objects.ts'

export interface ProxyConfig {
  readonly mode: ProxyMode
  /** The IPVS scheduler, such as `rr` for round-robin. */
  readonly scheduler: string
}

/** A machine's kube-proxy: its configuration and the objects that it has seen. */
export interface ProxyState extends ProxyConfig {
  readonly view: ProxyView
  readonly node: ProxyNode
}

const DEFAULT_CONFIG: ProxyConfig = { mode: 'iptables', scheduler: 'rr' }

const matchValue = (text: string, key: RegExp): string => key.exec(text)?.[1] ?? ''

/** Extracts `mode` and `ipvs.scheduler`. Each is empty if unset. */
export const parseProxyConfig = (configuration: string): { readonly mode: string; readonly scheduler: string } => ({
  mode: matchValue(configuration, /^mode:[ \t]*["']?([^\s"'#]*)/m),
  scheduler: matchValue(configuration, /^ipvs:\n(?:[ \t].*\n)*?[ \t]+scheduler:[ \t]*["']?([^\s"'#]*)/m),
})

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

/** Defaults to iptables mode unless a kube-proxy Pod is running on the machine. */
export function proxyConfigOf(machine: Machine): ProxyConfig {
  if (!machine.bare) return DEFAULT_CONFIG
  const state = stateOn.get(machine.pods) ?? readState(machine)
  stateOn.set(machine.pods, state)
  const [mode, scheduler] = state.split(' ')
  return scheduler ? { mode: mode as ProxyMode, scheduler } : DEFAULT_CONFIG
}
