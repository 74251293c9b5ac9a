/** Runs command lines: those of the caller, and the kubectl commands behind `logs` and `drain`. */
import { act, runUntil } from '../cluster/run.ts'
import { isAtPrompt, newTerminal, waitsForLine } from '../cluster/terminal/terminal.ts'
import { terminalOf, type World, withTerminal } from '../cluster/world.ts'
import { hasSorted, lastKey, sortedEntries } from '../std/sorted.ts'
import { hours, type Millis } from '../std/time.ts'
import { fail } from './arguments.ts'
import type { Answer } from './types.ts'

const MAIN = 'main'

/** The library's own terminal, which is free even while the caller's runs a command. */
const INTERNAL = 'library'

/** The exit code of timeout(1). */
const STILL_RUNNING = 124

export function runLine(
  before: World,
  line: string,
  terminal = MAIN,
  limit: Millis = hours(1),
): readonly [World, Answer] {
  const hasEnded = (world: World): boolean => isAtPrompt(terminalOf(world, terminal), world.now)
  const isIdle = (world: World): boolean => hasEnded(world) || waitsForLine(terminalOf(world, terminal), world.now)
  const after = runUntil(act(before, { type: 'line/entered', terminal, line }), isIdle, before.now + limit)
  const { printed, shell } = terminalOf(after, terminal)
  const pieces = sortedEntries(printed, (lastKey(terminalOf(before, terminal).printed) ?? 0) + 1)
  const textOf = (stream: string): string =>
    pieces.map(([, piece]) => (piece.stream === stream ? piece.text : '')).join('')
  const code = hasEnded(after) ? shell.tasks[0]!.scope.lastCode : STILL_RUNNING
  return [after, { out: textOf('stdout'), err: textOf('stderr'), code }]
}

/** With kubeadm, the credentials are in the caller's kubeconfig. Otherwise a new terminal has the administrator's. */
function withInternalTerminal(world: World): World {
  const terminal = hasSorted(world.terminals, INTERNAL) ? terminalOf(world, INTERNAL) : newTerminal({})
  const { files } = world.controlPlane ? terminalOf(world, MAIN) : terminal
  return withTerminal(world, INTERNAL, { ...terminal, files })
}

const quoted = (word: string): string => `'${word.replaceAll("'", "'\\''")}'`

export const kubectlLine = (args: readonly string[]): string => `kubectl ${args.map(quoted).join(' ')}`

export const runInternally = (world: World, line: string, limit?: Millis): readonly [World, Answer] =>
  runLine(withInternalTerminal(world), line, INTERNAL, limit)

/** Returns the standard output. Throws the distinct lines of standard error if the command failed. */
export const outputOf = (call: string, { out, err, code }: Answer): string =>
  code === 0 ? out : fail(`${call}: ${[...new Set(err.trim().split('\n'))].join('\n')}`)
