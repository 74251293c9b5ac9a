/** The page's side of the two terminals: their output, and the commands that the page suggests. */
import { emitter } from '../platform/emitter.ts'
import { sendCommand } from './cluster-worker.ts'
import type { OutputChunk, TerminalName } from './messages.ts'
import { showPane } from './panes.ts'

/** `prompt` is the one that follows the output. Without it, the terminal keeps its prompt. */
type Printed = [pieces: readonly OutputChunk[], shouldClear: boolean, prompt?: string | undefined]

/** The output so far, for a terminal that mounts later. */
const printed: Record<TerminalName, readonly OutputChunk[]> = { main: [], second: [] }
const printing = { main: emitter<Printed>(), second: emitter<Printed>() }

export function print(terminal: TerminalName, ...[pieces, shouldClear, prompt]: Printed): void {
  printed[terminal] = shouldClear ? pieces : [...printed[terminal], ...pieces]
  printing[terminal].emit(pieces, shouldClear, prompt)
}

export function onPrinted(terminal: TerminalName, listener: (...printed: Printed) => void): () => void {
  listener(printed[terminal], true)
  return printing[terminal].on(listener)
}

/** Prints a line of the page's own. It is not part of the session, and cannot control the terminal. */
export const printNote = (terminal: TerminalName, text: string): void =>
  print(terminal, [{ stream: 'note', text: `${text.trim().replace(/\p{Cc}/gu, ' ')}\n` }], false)

const suggestions = emitter<[command: string, shouldRun: boolean]>()

export const onCommandSuggested = suggestions.on

/** Puts a command at the prompt of the active terminal. It may quote a dump, so it loses its control characters. */
export function suggestCommand(command: string, { shouldRun = false } = {}): void {
  suggestions.emit(command.replace(/[^\P{Cc}\t\n]/gu, ''), shouldRun)
  showPane('terminal')
}

const entering = emitter<[command: string]>()

/** Subscribes to the commands that the page enters, so that the terminal can add them to its history. */
export const onCommandEntered = entering.on

/** Runs a command in the main terminal. The terminal is not shown, and a line that the user has begun stays at its prompt. */
export function enterCommand(command: string): void {
  entering.emit(command)
  sendCommand({ type: 'enter', lines: command.split('\n'), terminal: 'main' })
}

export const clearPrompt = (): void => suggestions.emit('', false)

const secondTerminal = emitter()

export const onSecondTerminalWanted = secondTerminal.on

export function showSecondTerminal(): void {
  showPane('terminal')
  secondTerminal.emit()
}
