/**
 * Holds what is typed between a command such as `vi` and the moment its editor has the focus. The editor then takes the
 * keys. If no editor opens, or it is closed before it has taken them all, they go to the shell.
 *
 * It also holds an Enter that is pressed before the cluster has started, and all that follows it. The line stays at the prompt meanwhile.
 */

import { sessionQueries } from '../../session/cluster-worker.ts'
import type { TerminalName } from '../../session/messages.ts'
import { getState, subscribe } from '../../session/state.ts'

/** Keys arrive before the worker reports an editor, so the line is a first hint: `sudo vi f`, `k -n a edit pod b`. */
const MAY_OPEN_EDITOR = /(^|[;&|]|sudo)\s*(vim?|nano|k(ubectl)?( .*)? edit) /m

/** How long a running command has to open its editor. In `cat; vi f`, the keys are meant for `cat`. */
const PATIENCE_MILLIS = 3000

/** Ctrl-C and Ctrl-D must work even if the editor never loads. */
const CANCEL_KEYS = ['\u0003', '\u0004']

const ENTER_KEYS = ['\r', '\n']

interface HeldInput {
  /** `sent`: the worker has not run the line yet. `running`: it has, and there is no editor so far. */
  phase: 'idle' | 'sent' | 'running' | 'loading' | 'editing'
  chunks: string[]
}

const held: Record<TerminalName, HeldInput> = {
  main: { phase: 'idle', chunks: [] },
  second: { phase: 'idle', chunks: [] },
}

export interface TypeAhead {
  /** Call after a command has been sent to the worker. */
  readonly entered: (command: string) => void
  /** Passes raw terminal input to the shell, or holds it. */
  readonly input: (data: string) => void
  /** Whether the line at the prompt runs as soon as the cluster has started. */
  readonly awaitsCluster: () => boolean
  /** Forgets the input that waits for the cluster. */
  readonly discardEarly: () => void
  readonly dispose: () => void
}

export function newTypeAhead(terminal: TerminalName, toShell: (data: string) => void): TypeAhead {
  const state = held[terminal]
  let timer: ReturnType<typeof setTimeout> | undefined
  const early: string[] = []
  const awaitsCluster = () => early.length > 0
  const discardEarly = () => void early.splice(0)
  const input = (data: string) => {
    const cancels = CANCEL_KEYS.includes(data)
    if (cancels) {
      state.chunks = []
      discardEarly()
    }
    if (awaitsCluster() || (ENTER_KEYS.includes(data) && !getState().frame)) early.push(data)
    else if (cancels || state.phase === 'idle' || (state.phase === 'editing' && state.chunks.length === 0))
      toShell(data)
    else state.chunks.push(data)
  }
  const release = () => {
    state.phase = 'idle'
    for (const data of state.chunks.splice(0)) input(data)
  }
  const followFrame = () => {
    const { frame } = getState()
    const isBusy = (terminal === 'main' ? frame : frame?.second)?.busy
    const isWaiting = state.phase === 'sent' || (state.phase === 'running' && isBusy)
    if (!frame) Object.assign(state, { phase: 'idle', chunks: [] })
    else if (frame.editingIn === terminal) state.phase = state.phase === 'editing' ? 'editing' : 'loading'
    else if (!isWaiting) release()
    if (frame) for (const data of early.splice(0)) input(data)
  }
  const onStarted = () => {
    if (state.phase !== 'sent') return
    state.phase = 'running'
    clearTimeout(timer)
    timer = setTimeout(() => state.phase === 'running' && release(), PATIENCE_MILLIS)
    followFrame()
  }
  const entered = (command: string) => {
    if (state.phase !== 'idle' || !MAY_OPEN_EDITOR.test(command)) return
    state.phase = 'sent'
    sessionQueries.commandsApplied().then(onStarted, onStarted)
  }
  return { entered, input, awaitsCluster, discardEarly, dispose: subscribe(followFrame) }
}

/** The editor calls this once it has the focus. Returns the oldest held input, if there is any. */
export function takeHeldInput(): string | undefined {
  const terminal = getState().frame?.editingIn
  if (!terminal) return undefined
  held[terminal].phase = 'editing'
  return held[terminal].chunks.shift()
}
