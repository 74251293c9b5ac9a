/**
 * The definition of a kubectl command, like cobra.Command: its name, flags and handlers. Help, completion and
 * suggestions are derived from the command tree.
 */

import type { Millis } from '../std/time.ts'
import type { Completion } from './completion.ts'
import type { KubectlError } from './errors.ts'
import type { Flags, FlagValues } from './flags.ts'
import type { Session } from './session.ts'

/** Serializable state from which a long-running command resumes. */
export type Progress = object

/** The result of a command that is still running: its saved state and the maximum delay until it is resumed. */
export interface Continuation {
  readonly progress: Progress
  readonly resumeAfter: Millis
  /** A program to run first in the same terminal. `resume` receives its result as `ended`. */
  readonly runs?: readonly string[]
  /**
   * The command reads terminal input; on resume, the client's stdin holds the new input. With `keys` it also receives
   * Ctrl-C.
   */
  readonly readsInput?: boolean | 'keys'
  /** With `readsInput`: the input is only forwarded, to a process that is not waiting for it. */
  readonly isWorking?: boolean
}

export type CommandResult = undefined | KubectlError | Continuation

export interface Invocation {
  /** `kubectl create secret tls` */
  readonly path: string
  readonly args: readonly string[]
  /** The number of arguments before `--`, or -1 if there is no `--`. */
  readonly dashAt: number
  readonly flags: FlagValues
  readonly session: Session
}

/** The result of a program that a command started. */
export interface ProgramResult {
  readonly code: number
  readonly output: string
}

export type CommandGroup =
  | 'Basic Commands (Beginner)'
  | 'Basic Commands (Intermediate)'
  | 'Deploy Commands'
  | 'Cluster Management Commands'
  | 'Troubleshooting and Debugging Commands'
  | 'Advanced Commands'
  | 'Settings Commands'
  | 'Other Commands'

export interface Command {
  readonly name: string
  readonly aliases?: readonly string[]
  /** The argument synopsis that follows the name in the usage line. */
  readonly usage: string
  readonly short: string
  readonly help?: string
  readonly examples?: readonly string[]
  readonly flags: Flags
  readonly commands?: readonly Command[]
  readonly group?: CommandGroup
  readonly hidden?: true
  readonly deprecated?: string
  /** If absent, the command only has subcommands and prints its help. */
  readonly run?: (invocation: Invocation) => CommandResult
  /** Resumes the command from the state that `run` or the previous `resume` returned. */
  readonly resume?: (invocation: Invocation, progress: Progress, ended?: ProgramResult) => CommandResult
  /** Returns completions for the next argument. */
  readonly complete?: (invocation: Invocation, prefix: string) => readonly string[] | Completion | undefined
  /** `--help` shows an empty line. */
  readonly hasNoHelp?: true
  /** A parent command that exits with 0 when it is run without a subcommand. */
  readonly succeedsWithoutSubcommand?: true
  /** The stream that help is printed to when the subcommand is missing. */
  readonly helpOn?: 'out'
  /** The exit code for errors. Defaults to 1. */
  readonly exit?: number
}

export const continueWith = (progress: Progress, resumeAfter: Millis = 1000): Continuation => ({
  progress,
  resumeAfter,
})

export const isContinuation = (result: CommandResult): result is Continuation =>
  result !== undefined && 'progress' in result
