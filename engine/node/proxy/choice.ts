/** What a kube-proxy was told in its configuration when it started; and which one works on a machine. */
import { visitSorted } from '../../std/sorted.ts'
import { listenerOn } from '../kubelet/local-request.ts'
import { recordIn } from '../kubelet/resting-pod.ts'
import type { Machine } from '../slice.ts'
import type { ProxyMode } from './mode.ts'
import type { ProxyNode, ProxyView } from './objects.ts'

export interface ProxyChoice {
  readonly mode: ProxyMode
  /** By which IPVS chooses an endpoint: `rr` takes turns. */
  readonly scheduler: string
}

/** The kube-proxy of a machine: how it works, and from what it has seen. */
export interface Proxying extends ProxyChoice {
  readonly view: ProxyView
  readonly node: ProxyNode
}

const USUAL: ProxyChoice = { mode: 'iptables', scheduler: 'rr' }

const wordAfter = (text: string, key: RegExp): string => key.exec(text)?.[1] ?? ''

/** The two words of its configuration that matter here; empty where it says nothing. */
export const chosenIn = (configuration: string): { readonly mode: string; readonly scheduler: string } => ({
  mode: wordAfter(configuration, /^mode:[ \t]*["']?([^\s"'#]*)/m),
  scheduler: wordAfter(configuration, /^ipvs:\n(?:[ \t].*\n)*?[ \t]+scheduler:[ \t]*["']?([^\s"'#]*)/m),
})

const METRICS_PORT = 10_249

/** By the Pods of a machine, for they change seldom between two looks. */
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

/** Where kube-proxy is no Pod, nobody has chosen anything; where it has just ended, its rules are the usual ones. */
export function choiceOn(machine: Machine): ProxyChoice {
  if (!machine.bare) return USUAL
  const state = stateOn.get(machine.pods) ?? readState(machine)
  stateOn.set(machine.pods, state)
  const [mode, scheduler] = state.split(' ')
  return scheduler ? { mode: mode as ProxyMode, scheduler } : USUAL
}
