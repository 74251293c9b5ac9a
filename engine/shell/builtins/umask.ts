/** `umask`: prints or sets the permission bits that new files do not get. */
import { write } from '../interpreter/pipes.ts'
import { applyMode, DEFAULT_UMASK, formatPermissions } from '../modes.ts'
import { failWith, withOptions } from './builtin.ts'

const symbolic = (mode: number): string =>
  formatPermissions(mode)
    .replace(/(...)(...)(...)/, 'u=$1,g=$2,o=$3')
    .replaceAll('-', '')

export const umask = withOptions('umask', 'S', (interpreter, task, [text], options) => {
  const mask = task.scope.umask ?? DEFAULT_UMASK
  if (text === undefined) {
    write(interpreter, task, 1, `${options.has('S') ? symbolic(~mask & 0o777) : mask.toString(8).padStart(4, '0')}\n`)
    return 0
  }
  const mode = applyMode(text, ~mask & 0o777, true, 0)
  if (mode === undefined) return failWith(interpreter, task, `umask: ${text}: invalid mode`)
  // A symbolic mode names the permissions that stay.
  task.scope.umask = (/^\d/.test(text) ? mode : ~mode) & 0o777
  return 0
})
