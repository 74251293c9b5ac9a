/** Divides what a simulated terminal has printed into commands and their output. */
import { foregroundPrompt, isAtPrompt, type PrintedText, type Terminal } from '#engine/cluster/terminal/terminal.ts'
import { lastKey, sortedEntries } from '#engine/std/sorted.ts'
import type { Millis } from '#engine/std/time.ts'

export interface EnteredCommand {
  readonly line: string
  readonly output: string
  /** The line was typed in a shell of a container or a node. */
  readonly isNested: boolean
  /** The command has ended with an error. Not known for a nested one, or if the next one has already started. */
  readonly hasFailed: boolean
  readonly hasNotice?: boolean
}

/** Only this many characters of a command line and of the end of its output are searched. */
export const MAX_SEARCHED = 4000

/** Such as `~/app$ `. The workstation echoes a typed line with its prompt. */
const WORKSTATION_PROMPT = /^[~/][^$]*\$ /
/** The end of a prompt such as `/ # `, which the shell of a container or a node prints as output. */
const NESTED_PROMPT = /[#$] $/

/** Returns the commands that have ended since the last call. */
export type CommandReader = (terminal: Terminal, now: Millis) => readonly EnteredCommand[]

export function commandReader(initial: Terminal | undefined): CommandReader {
  let lastRead = (initial && lastKey(initial.printed)) ?? 0
  let isNested = initial !== undefined && foregroundPrompt(initial) !== undefined
  const commands: { -readonly [Key in keyof EnteredCommand]: EnteredCommand[Key] }[] = []

  function read({ stream, text, notices }: PrintedText): void {
    const running = commands.at(-1)
    if (stream !== 'typed') {
      if (running && stream !== 'note') running.output = (running.output + text).slice(-MAX_SEARCHED)
      if (running && notices) running.hasNotice = true
      isNested = NESTED_PROMPT.test(text)
      return
    }
    const typed = text.slice(0, MAX_SEARCHED).trimEnd()
    const line = typed.replace(WORKSTATION_PROMPT, '')
    // Any other input is data, such as the body of a here-document, or is echoed again when it runs.
    if (line !== typed || isNested) commands.push({ line, output: '', isNested: line === typed, hasFailed: false })
    else if (running?.line.endsWith('\\'))
      running.line = (running.line.slice(0, -1) + typed.replace(/^> +/, '')).slice(0, MAX_SEARCHED)
    isNested = false
  }

  return (terminal, now) => {
    for (const [number, piece] of sortedEntries(terminal.printed, lastRead + 1)) {
      read(piece)
      lastRead = number
    }
    const last = commands.at(-1)
    const isIdle = isAtPrompt(terminal, now) && terminal.pending === ''
    if (last && isIdle) last.hasFailed = terminal.shell.tasks[0]!.scope.lastCode !== 0
    const hasEnded = isIdle || foregroundPrompt(terminal) !== undefined
    // A command that is still running stays for the next call.
    return commands.splice(0, hasEnded ? commands.length : commands.length - 1)
  }
}
