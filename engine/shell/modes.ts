/** File modes as the shell's commands read and print them, and the effect of `umask` on new files. */
import type { FileFailure, ShellFiles } from './command.ts'

export const DEFAULT_UMASK = 0o022

/** `rwxr-sr-t`. The setuid, setgid and sticky bits replace an x. */
export const formatPermissions = (mode: number): string =>
  [2, 1, 0]
    .map((at) => {
      const bits = mode >> (3 * at)
      const letters = mode & (0o1000 << at) ? (at === 0 ? 'Tt' : 'Ss') : '-x'
      return `${bits & 4 ? 'r' : '-'}${bits & 2 ? 'w' : '-'}${letters[bits & 1]}`
    })
    .join('')

const CLASSES: Readonly<Record<string, number>> = { u: 0o4700, g: 0o2070, o: 0o1007, a: 0o7777 }
const PERMISSIONS: Readonly<Record<string, number>> = { r: 0o444, w: 0o222, x: 0o111, s: 0o6000, t: 0o1000 }

const CLAUSE = /^([ugoa]*)((?:[-+=](?:[ugo]|[rwxXst]*))+)$/

/** The bits that a letter stands for. `u`, `g` and `o` copy the permissions of that class. */
function bitsOf(letter: string, mode: number, isDirectory: boolean): number {
  if (letter === 'X') return isDirectory || mode & 0o111 ? 0o111 : 0
  return PERMISSIONS[letter] ?? ((mode >> (3 * 'ogu'.indexOf(letter))) & 7) * 0o111
}

/** Applies an octal mode, or a symbolic one such as `u+x,go-w` or `g=u`. Returns undefined if it is invalid. */
export function applyMode(
  text: string,
  before: number,
  isDirectory: boolean,
  umask = DEFAULT_UMASK,
): number | undefined {
  if (/^0*[0-7]{1,4}$/.test(text)) return Number.parseInt(text, 8)
  let mode = before
  for (const clause of text.split(',')) {
    const [, classes, changes] = CLAUSE.exec(clause) ?? []
    if (classes === undefined) return undefined
    const mask = [...(classes || 'a')].reduce((all, letter) => all | CLASSES[letter]!, 0)
    for (const [operator, ...letters] of changes!.match(/[-+=]\w*/g)!) {
      const named = letters.reduce((all, letter) => all | bitsOf(letter, mode, isDirectory), 0)
      const bits = named & mask & ~(classes ? 0 : umask)
      if (operator === '=') mode &= ~(isDirectory ? mask & 0o1777 : mask)
      mode = operator === '-' ? mode & ~bits : mode | bits
    }
  }
  return mode
}

/** Files for a process whose umask is not the default. */
export function withUmask(files: ShellFiles, umask: number | undefined): ShellFiles {
  if (umask === undefined) return files
  const creating = (path: string, mode: number, create: () => FileFailure | undefined) => {
    const isNew = !files.stat(path)
    const failed = create()
    const created = isNew && !failed ? files.stat(path) : undefined
    if (created) files.chmod?.(path, (created.mode & 0o7000) | (mode & ~umask))
    return failed
  }
  return {
    ...files,
    umask,
    write: (path, text, origin) => creating(path, 0o666, () => files.write(path, text, origin)),
    makeDirectory: (path) => creating(path, 0o777, () => files.makeDirectory(path)),
  }
}
