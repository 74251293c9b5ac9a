/** Types a figure's commands and reads their output. A second terminal lets one command run while another waits. */
import { applyAction, type History } from '#engine/cluster/history.ts'
import { runUntil } from '#engine/cluster/run.ts'
import { SECOND_TERMINAL } from '#engine/cluster/terminal/second-terminal.ts'
import { HOME, isAtPrompt, type Terminal } from '#engine/cluster/terminal/terminal.ts'
import { terminalOf, type World } from '#engine/cluster/world.ts'
import { MAIN_TASK } from '#engine/shell/state.ts'
import { getSorted, hasSorted, lastKey, sortedValues } from '#engine/std/sorted.ts'
import type { Millis } from '#engine/std/time.ts'

const MAIN_TERMINAL = 'main'

function isBusy(world: World, name: string): boolean {
  const terminal = getSorted(world.terminals, name)
  return terminal !== undefined && !isAtPrompt(terminal, world.now)
}

export const runningCommands = (world: World): number =>
  [MAIN_TERMINAL, SECOND_TERMINAL].filter((name) => isBusy(world, name)).length

export const saveFile = (history: History, name: string, text: string): History =>
  applyAction(history, { type: 'file/saved', terminal: MAIN_TERMINAL, path: `${HOME}/${name}`, text })

const RECENT_CHUNKS = 30

/** The end of what the terminal's last command has printed. */
function lastOutput({ printed }: Terminal): { readonly at: Millis; readonly text: string } {
  const recent = sortedValues(printed, (lastKey(printed) ?? 0) - RECENT_CHUNKS)
  const output = recent.slice(recent.findLastIndex(({ stream }) => stream === 'typed') + 1)
  const text = output.map((chunk) => chunk.text).join('')
  return { at: recent.at(-1)?.at ?? 0, text: text.trimEnd() }
}

export interface CommandResult {
  readonly history: History
  /** Undefined while the command is running. */
  readonly exitCode: number | undefined
  readonly output: string
}

/** After `timeout` the command is left running. If both terminals are busy, the second one is interrupted. */
export function typeCommand(history: History, line: string, timeout: Millis): CommandResult {
  const terminal = isBusy(history.world, MAIN_TERMINAL) ? SECOND_TERMINAL : MAIN_TERMINAL
  const idle = isBusy(history.world, terminal)
    ? applyAction(history, { type: 'key/pressed', terminal, press: 'interrupt' })
    : history
  const entered = applyAction(idle, { type: 'line/entered', terminal, line })
  const world = runUntil(entered.world, (later) => !isBusy(later, terminal), entered.world.now + timeout)
  const after = terminalOf(world, terminal)
  return {
    history: { ...entered, world },
    exitCode: isBusy(world, terminal) ? undefined : after.shell.tasks[MAIN_TASK]!.scope.lastCode,
    output: lastOutput(after).text,
  }
}

/** The command that was typed or has printed most recently, unless it did so before `since`. */
export function latestCommand(
  { world, actions }: History,
  since: Millis,
): { readonly command: string; readonly output: string } {
  const typed = actions.flatMap(({ fact }) => (fact.type === 'line/entered' ? [fact] : []))
  const lastOfEach = typed.filter((fact) => typed.findLast(({ terminal }) => terminal === fact.terminal) === fact)
  const latest = lastOfEach
    // A moment of a slow playback can be earlier than the command that opens the second terminal.
    .filter(({ terminal }) => hasSorted(world.terminals, terminal))
    .map(({ terminal, line }) => ({ line, ...lastOutput(terminalOf(world, terminal)) }))
    .filter(({ at }) => at >= since)
    .toSorted((a, b) => a.at - b.at)
    .at(-1)
  return { command: latest?.line ?? '', output: latest?.text ?? '' }
}
