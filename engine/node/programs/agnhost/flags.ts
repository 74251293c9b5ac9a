/** Flag parsing for agnhost's subcommands, in cobra's forms: `--port=80`, `--port 80`, `-t 10`. */

import type { ProgramHost } from '../../../images/program.ts'
import { parseDuration } from '../../../std/duration.ts'
import type { Millis } from '../../../std/time.ts'

type Argv = Pick<ProgramHost, 'argv'>

/** Returns the value of the first flag that has one of these names. */
export function flagText({ argv }: Argv, ...names: readonly string[]): string | undefined {
  for (const [index, arg] of argv.entries()) {
    const [, name = '', value] = /^--?([\w-]+)(?:=(.*))?$/s.exec(arg) ?? []
    if (names.includes(name)) return value ?? argv[index + 1]
  }
  return undefined
}

export const flagNumber = (host: Argv, name: string, fallback: number): number =>
  Number(flagText(host, name) ?? fallback)

export function flagDuration(host: Argv, ...names: readonly string[]): Millis {
  const time = parseDuration(flagText(host, ...names) ?? '0s')
  return typeof time === 'number' ? time : 0
}
