/**
 * The shell side of `vi` and `nano`: a command that blocks until stdin is closed. The terminal's front end opens its
 * own editor on the file, saves it and then sends EOF.
 *
 * Left out: editing inside the terminal; the keys of nano. The course's editor has a Vim mode.
 */
import type { Command } from '../command.ts'

/** The file named in an editor's arguments. */
export const editedPath = (argv: readonly string[]): string | undefined =>
  argv.slice(1).find((arg) => !arg.startsWith('-') && !arg.startsWith('+'))

const editor: Command<null> = {
  description: 'Open a file in the editor: vi FILE.',
  run: (_state, input, { argv }) => {
    if (input.type === 'signal') return [null, { exit: 130 }]
    if (input.type === 'input') return [null, input.end ? { exit: 0 } : { reads: true }]
    const path = editedPath(argv)
    if (path === undefined) return [null, { stderr: `usage: ${argv[0]} FILE\n`, exit: 1 }]
    return [null, { stdout: `"${path}" is open in the editor; press Ctrl-D here to close it.\n`, reads: true }]
  },
}

export const EDITORS: Readonly<Record<string, Command>> = { vi: editor, vim: editor, nano: editor } as Readonly<
  Record<string, Command>
>
