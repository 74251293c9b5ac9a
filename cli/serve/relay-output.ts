/** Sends the output of a process to the channels that the client of an exec or an attach has asked for. */
import type { KubeletRequest } from '../../engine/apiserver/subresources/kubelet.ts'
import { isOn } from '../../engine/cluster/kubelet-logs.ts'
import type { Machine } from '../../engine/node/machine-state.ts'
import type { SessionState } from '../../engine/node/session.ts'
import { unreadText } from '../../engine/std/copy-suffix.ts'
import { getSorted } from '../../engine/std/sorted.ts'
import type { LiveWorld } from '../simulation/live-world.ts'
import { CHANNEL, type Channels, sendOn, translateNewlines } from './channels.ts'
import { isolated } from './isolate.ts'

export interface RelayOptions {
  readonly request: KubeletRequest
  readonly isTerminal: boolean
  readonly read: (machine: Machine) => SessionState
  /** The output from before the client connected. */
  readonly skipped?: SessionState
  /** Returns true for a state whose output is not to be sent. */
  readonly hides?: (state: SessionState) => boolean
  readonly onExit: (state: SessionState, code: number) => void
}

export interface Relay {
  /** Sends new output. It is also called after each change of the world. */
  readonly flush: () => void
  readonly echo: (text: string) => void
}

const KILLED: SessionState = { stdout: '', stderr: '', code: 137 }
const STREAMS = ['stdout', 'stderr'] as const

export function relayOutput(connection: Channels, live: LiveWorld, options: RelayOptions): Relay {
  const { request, isTerminal, skipped } = options
  const sent = { stdout: skipped?.stdout.length ?? 0, stderr: skipped?.stderr.length ?? 0 }
  let isOver = false

  function send(stream: (typeof STREAMS)[number], text: string): void {
    if (isOn(request.parameters[stream])) sendOn(connection, CHANNEL[stream], translateNewlines(text, isTerminal))
  }

  function stop(): void {
    isOver = true
    unsubscribe()
  }

  const flush = isolated(connection.abort, () => {
    if (isOver) return
    const machine = getSorted(live.now().machines, request.node)
    const state = machine ? options.read(machine) : KILLED
    for (const stream of options.hides?.(state) ? [] : STREAMS) {
      send(stream, unreadText(state[stream], sent[stream]))
      sent[stream] = state[stream].length
    }
    if (state.code === undefined) return
    stop()
    options.onExit(state, state.code)
  })

  const unsubscribe = live.listen(flush)
  connection.onClose(stop)
  return { flush, echo: (text) => send('stdout', text) }
}
