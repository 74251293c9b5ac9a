/**
 * Divides what a simulated terminal has printed into commands and their output, so that `command-notes.ts` can examine each command. A
 * terminal keeps only a list of typed and printed pieces, and the prompts tell what they are:
 *
 *     typed     ~$ kubectl exec -it app -- sh     a command, because it starts with the workstation's prompt
 *     output    / #                               the prompt of a shell in the container
 *     typed     wget example.com                  a nested command, because it follows such a prompt
 *     output    wget: bad address 'example.com'   the output of that command
 */
import {
  foregroundPrompt,
  isAtPrompt,
  lastExitCode,
  type PrintedText,
  type Terminal,
} from '#engine/cluster/terminal/terminal.ts'
import { lastKey, sortedEntries } from '#engine/std/sorted.ts'
import type { Millis } from '#engine/std/time.ts'

export interface EnteredCommand {
  readonly line: string
  readonly output: string
  /** The line was typed in a shell of a container or a node. */
  readonly isNested: boolean
  /** The command has ended with an error. Not known for a nested one, or if the next one has already started. */
  readonly hasFailed: boolean
  /** The output already says that kubefold lacks something. */
  readonly hasNotice?: boolean
}

/** Only this many characters of a command line and of the end of its output are searched. */
export const MAX_SEARCHED = 4000

/** Such as `~/app$ `. The workstation echoes a typed line with its prompt. */
const WORKSTATION_PROMPT = /^[~/][^$]*\$ /
/** The end of a prompt such as `/ # `, which the shell of a container or a node prints as output. */
const NESTED_PROMPT = /[#$] $/
/** Follows a line that ends with a backslash. */
const CONTINUATION_PROMPT = /^> +/

/** Returns the commands that have ended since the last call. */
export type CommandReader = (terminal: Terminal, now: Millis) => readonly EnteredCommand[]

type CommandSoFar = { -readonly [Key in keyof EnteredCommand]: EnteredCommand[Key] }

/** Creates the reader for one terminal. It skips what `initial` has printed already. */
export function commandReader(initial: Terminal | undefined): CommandReader {
  let lastRead = (initial && lastKey(initial.printed)) ?? 0
  let isAtNestedPrompt = initial !== undefined && foregroundPrompt(initial) !== undefined
  const commands: CommandSoFar[] = []

  function readOutput({ stream, text, notices }: PrintedText): void {
    isAtNestedPrompt = NESTED_PROMPT.test(text)
    const running = commands.at(-1)
    if (!running) return
    if (stream !== 'note') running.output = (running.output + text).slice(-MAX_SEARCHED)
    if (notices) running.hasNotice = true
  }

  /**
   * Starts a command, or continues one that ended with a backslash. Other input is ignored: it is data, such as the body of a
   * here-document, or is echoed again when it runs.
   */
  function readInput({ text }: PrintedText): void {
    const typed = text.slice(0, MAX_SEARCHED).trimEnd()
    const running = commands.at(-1)
    if (WORKSTATION_PROMPT.test(typed))
      commands.push({ line: typed.replace(WORKSTATION_PROMPT, ''), output: '', isNested: false, hasFailed: false })
    else if (isAtNestedPrompt) commands.push({ line: typed, output: '', isNested: true, hasFailed: false })
    else if (running?.line.endsWith('\\'))
      running.line = (running.line.slice(0, -1) + typed.replace(CONTINUATION_PROMPT, '')).slice(0, MAX_SEARCHED)
    isAtNestedPrompt = false
  }

  return (terminal, now) => {
    for (const [number, piece] of sortedEntries(terminal.printed, lastRead + 1)) {
      if (piece.stream === 'typed') readInput(piece)
      else readOutput(piece)
      lastRead = number
    }
    const last = commands.at(-1)
    const isIdle = isAtPrompt(terminal, now) && terminal.pending === ''
    if (last && isIdle) last.hasFailed = lastExitCode(terminal) !== 0
    const hasEnded = isIdle || foregroundPrompt(terminal) !== undefined
    // A command that is still running stays for the next call.
    return commands.splice(0, hasEnded ? commands.length : commands.length - 1)
  }
}
