/** The input type and output formatting shared by crictl subcommands. */

import { digestOf } from '../../../images/registry/image-content.ts'
import type { CommandOutput } from '../../../shell/command.ts'
import { joinLines } from '../../../shell/commands/arguments.ts'
import { goQuote } from '../../../std/go-text.ts'
import { alignRows } from '../../../std/tabwriter.ts'
import { timestamp } from '../../../std/time.ts'
import type { NodeContext } from '../../node-context.ts'
import type { NodeHost } from '../../programs/node-host.ts'
import type { RuntimeName } from '../../runtime/runtimes.ts'
import type { CommandLine, Flags } from './flags.ts'

export interface Invocation extends CommandLine {
  readonly ctx: NodeContext
  readonly host: NodeHost
  /** The runtime that answers. */
  readonly runtime: RuntimeName
}

export type CrictlOutput = CommandOutput

export interface Subcommand {
  /** The supported flags, in the grammar of `parseCommandLine`. */
  readonly flags: string
  readonly run: (invocation: Invocation) => CrictlOutput
}

export const printText = (stdout: string): CrictlOutput => ({ stdout, exit: 0 })

export const printLines = (lines: readonly string[]): CrictlOutput => printText(joinLines(lines))

export const printTable = (rows: readonly (readonly string[])[]): CrictlOutput =>
  printText(alignRows(rows, { minimum: 20, padding: 3 }))

export const fail = ({ host }: Pick<Invocation, 'host'>, message: string): CrictlOutput => ({
  stderr: host.isAtTerminal
    ? `ERRO[0000] ${message}\n`
    : `time=${goQuote(timestamp(host.now()))} level=error msg=${goQuote(message)}\n`,
  exit: 1,
})

const TRUNCATED_ID_LENGTH = 13

/** Truncates an ID for a table, unless --no-trunc is set. */
export const formatId = (flags: Flags, id: string): string =>
  flags.has('no-trunc') ? id : id.replace('sha256:', '').slice(0, TRUNCATED_ID_LENGTH)

/** Derives an image ID from a digest, which may have a repository prefix. */
export const imageId = (digest: string): string => digestOf(`image ${digest.slice(digest.indexOf('@') + 1)}`)
