/** The interface between a shell and its host, and the mutable state of one call to `resume`. */
import type { Draw } from '../../std/draw.ts'
import type { Millis } from '../../std/time.ts'
import type { Command, ShellFiles } from '../command.ts'
import type { Task } from '../state.ts'
import type { Script } from '../syntax.ts'

export interface ShellHost {
  readonly files: ShellFiles
  readonly now: () => Millis
  readonly draw: Draw
  readonly command: (name: string) => Command | undefined
  readonly commandNames: () => readonly string[]
  /** What to do instead of a program that is not there. */
  readonly insteadOf?: (name: string) => string | undefined
  /** How a shell other than bash says that there is no such program. */
  readonly notFound?: (name: string) => string | undefined
  /** Its `echo` always reads `\\n` as the end of a line. */
  readonly echoesEscapes?: boolean
  /** How it says that a redirect leads nowhere. */
  readonly notOpened?: (path: string, failure: string, mode: 'read' | 'write') => string | undefined
  /** Sends a signal to a process that this shell did not start; false when there is none of that number. */
  readonly kill?: (pid: number, signal: string) => boolean
  /** A person types at it. */
  readonly interactive: boolean
  readonly columns: number
  readonly rows: number
}

export type ShellInput =
  | { readonly type: 'go' }
  | { readonly type: 'typed'; readonly text: string }
  | { readonly type: 'endOfInput' }
  | { readonly type: 'interrupt' }
  /** A signal for which a trap was set; the trap runs when the command in front has ended. */
  | { readonly type: 'trapped'; readonly script: Script }

export interface Printed {
  readonly stream: 'stdout' | 'stderr'
  readonly text: string
}

export interface ShellOutput {
  readonly printed: readonly Printed[]
  /** When it wants to go on by itself. */
  readonly wakeAt: Millis | undefined
  /** Something in front reads what is typed. */
  readonly reads: boolean
  /** It could go on at once, and wants to as soon as the time for so many steps has passed. */
  readonly isBusy: boolean
  /** The exit code, when nothing is left to do. */
  readonly done: number | undefined
}

/** The working copy of a shell while it runs; nobody else sees it. */
export interface Work {
  /** Builtins such as `exec` start commands, and commands include builtins, so this is passed instead of imported. */
  readonly startCommand: (
    work: Work,
    task: Task,
    argv: readonly string[],
    assignments: Readonly<Record<string, string>>,
  ) => void
  readonly host: ShellHost
  readonly name: string
  readonly tasks: Map<number, Task>
  readonly pipes: Map<number, string>
  readonly printed: Printed[]
  nextId: number
  typed: string
  typedEnd: boolean
  budget: number
}
