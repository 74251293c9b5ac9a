/** Finds the files that a command runs, and what keeps such a file from running. */

import { absolutePath } from '../../shell/command.ts'
import { crlfShebangFailure } from '../../shell/shebang.ts'
import { type Command, SHELL, shellCallOf, simpleCommandsOf } from './shell.ts'

/** `args` without `command` go to the image's entrypoint, which need not execute them, so they count only if they begin with a shell. */
function commandLinesOf(command: Command): readonly (readonly string[])[] {
  const argv = command.words.map(({ text }) => text)
  const shell = SHELL.test(argv[0] ?? '') ? shellCallOf(command) : undefined
  if (shell?.hasScript) return simpleCommandsOf(shell.operand?.text ?? '')
  return shell || !command.followsEntrypoint ? [argv] : []
}

/** With `isExecuted`, the kernel executes the file. Otherwise a shell reads it, as in `sh FILE`. */
export const filesRunBy = (command: Command, workingDir?: string): readonly { path: string; isExecuted: boolean }[] =>
  commandLinesOf(command).flatMap(([program = '', ...args]) => {
    const isExecuted = !SHELL.test(program)
    const name = isExecuted ? program : (args.find((arg) => !arg.startsWith('-')) ?? '')
    // A program without a directory is looked up in PATH.
    return isExecuted && !name.includes('/') ? [] : { path: absolutePath(workingDir ?? '/', name), isExecuted }
  })

/** A shell tolerates a carriage return after `echo`, but not after a keyword or an option of `set`. */
const BREAKS_SHELL = /^[ \t]*(?:fi|done|esac|set -[\w -]+)\r$/m

export const failsOnLineEndings = (text: string, isExecuted: boolean): boolean =>
  text.includes('\r\n') && (isExecuted ? crlfShebangFailure(text) !== undefined : BREAKS_SHELL.test(text))

const EXECUTE_BITS = 0o111

export function lacksExecutePermission(command: Command, path: string, mode: number, text = ''): boolean {
  // A script is split without regard to quotes, so the path in `sed 's|/data/a.conf|x|'` looks like a command too.
  const isProgram = /\.(?:sh|bash|py|rb|pl)$/.test(path) || text.startsWith('#!')
  return (mode & EXECUTE_BITS) === 0 && (isProgram || !shellCallOf(command)?.hasScript)
}
