/** The log of commands that exited with a code other than 0. Only terminals and machines under test keep one. */
import { type Sorted, setSorted } from '../std/sorted.ts'

export interface FailedCommand {
  /** The source text of the list that the command is part of. */
  readonly text: string
  readonly code: number
  /** Its position in a pipeline, from 1. */
  readonly stage?: number
  /** It stands before a `||`. */
  readonly hasFallback?: boolean
}

/** By sequence number, from 0. */
export type FailedCommands = Sorted<FailedCommand, number>

export const withFailure = (log: FailedCommands, failure: FailedCommand): FailedCommands =>
  setSorted(log, log.size, failure)
