/** The mode and IPVS scheduler that a machine's kube-proxy read from its configuration at startup. */
import { visitSorted } from '../../std/sorted.ts'
import { listenerOn } from '../kubelet/local-request.ts'
import { recordIn } from '../kubelet/resting-pod.ts'
import type { Machine } from '../slice.ts'
import type { ProxyMode } from './mode.ts'
import type { ProxyNode, ProxyView } from './objects.ts'

export interface ProxyChoice {
  readonly mode: ProxyMode
  /** The IPVS scheduler, such as `rr` for round-robin. */
  readonly scheduler: string
}

/** A machine's kube-proxy: its configuration and the objects that it has seen. */
export interface Proxying extends ProxyChoice {
  readonly view: ProxyView
  readonly node: ProxyNode
}

const USUAL: ProxyChoice = { mode: 'iptables', scheduler: 'rr' }

const wordAfter = (text: string, key: RegExp): string => key.exec(text)?.[1] ?? ''

/** Extracts `mode` and `ipvs.scheduler`. Each is empty if unset. */
export const chosenIn = (configuration: string): { readonly mode: string; readonly scheduler: string } => ({
  mode: wordAfter(configuration, /^mode:[ \t]*["']?([^\s"'#]*)/m),
  scheduler: wordAfter(configuration, /^ipvs:\n(?:[ \t].*\n)*?[ \t]+scheduler:[ \t]*["']?([^\s"'#]*)/m),
})

const METRICS_PORT = 10_249

/** Cached by the machine's Pod map, which rarely changes between lookups. */
const stateOn = new WeakMap<object, string>()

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
export function choiceOn(machine: Machine): ProxyChoice {
  if (!machine.bare) return USUAL
  const state = stateOn.get(machine.pods) ?? readState(machine)
  stateOn.set(machine.pods, state)
  const [mode, scheduler] = state.split(' ')
  return scheduler ? { mode: mode as ProxyMode, scheduler } : USUAL
}
