/** The input type and output formatting shared by crictl subcommands. */

import { digestOf } from '../../../images/registry/image-content.ts'
import type { CommandOutput } from '../../../shell/command.ts'
import { joinLines } from '../../../shell/commands/arguments.ts'
import { goQuote } from '../../../std/go-text.ts'
import { alignRows } from '../../../std/table.ts'
import { timestamp } from '../../../std/time.ts'
import type { NodeHost } from '../../programs/node-host.ts'
import type { Turn } from '../../turn.ts'
import type { Flags, Line } from './line.ts'

export interface Question extends Line {
  readonly turn: Turn
  readonly host: NodeHost
}

export type Answer = CommandOutput

export interface Verb {
  /** The supported flags, in the grammar of `parseCommandLine`. */
  readonly flags: string
  readonly answer: (question: Question) => Answer
}

export const say = (stdout: string): Answer => ({ stdout, exit: 0 })

export const sayLines = (lines: readonly string[]): Answer => say(joinLines(lines))

export const sayTable = (rows: readonly (readonly string[])[]): Answer =>
  say(alignRows(rows, { minimum: 20, padding: 3 }))

export const fail = ({ host }: Pick<Question, 'host'>, why: string): Answer => ({
  stderr: host.isAtTerminal
    ? `ERRO[0000] ${why}\n`
    : `time=${goQuote(timestamp(host.now()))} level=error msg=${goQuote(why)}\n`,
  exit: 1,
})

const SHORT = 13

/** Truncates an ID for a table, unless --no-trunc is set. */
export const shown = (flags: Flags, id: string): string =>
  flags.has('no-trunc') ? id : id.replace('sha256:', '').slice(0, SHORT)

/** Derives an image ID from a digest, which may have a repository prefix. */
export const imageId = (digest: string): string => digestOf(`image ${digest.slice(digest.indexOf('@') + 1)}`)
