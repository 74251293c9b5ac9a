/** Flags of agnhost's commands, as cobra reads them: `--port=80`, `--port 80`, `-t 10`. */

import type { ProgramHost } from '../../../images/program.ts'
import { parseDuration } from '../../../std/duration.ts'
import type { Millis } from '../../../std/time.ts'

type Argv = Pick<ProgramHost, 'argv'>

/** The value of the first of these names that was given. */
export function flagText({ argv }: Argv, ...names: readonly string[]): string | undefined {
  for (const [at, word] of argv.entries()) {
    const [, name = '', value] = /^--?([\w-]+)(?:=(.*))?$/s.exec(word) ?? []
    if (names.includes(name)) return value ?? argv[at + 1]
  }
  return undefined
}

export const flagNumber = (host: Argv, name: string, fallback: number): number =>
  Number(flagText(host, name) ?? fallback)

export function flagDuration(host: Argv, ...names: readonly string[]): Millis {
  const time = parseDuration(flagText(host, ...names) ?? '0s')
  return typeof time === 'number' ? time : 0
}
