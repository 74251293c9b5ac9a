/** Resolves the symbolic links in a path of a shell's file system. */
import { absolutePath, type ShellFiles } from './command.ts'

/** More symlinks than this indicate a loop. */
const MAX_SYMLINKS = 40

/** `path` is absolute. Undefined if its links form a loop. */
export function realPath(files: Pick<ShellFiles, 'stat'>, path: string, links = 0): string | undefined {
  let at = ''
  let remaining = path.split('/').filter(Boolean)
  while (remaining.length > 0) {
    const next = `${at}/${remaining[0]}`
    remaining = remaining.slice(1)
    const target = files.stat(next)?.target
    if (target === undefined) at = next
    else if (links > MAX_SYMLINKS) return undefined
    else return realPath(files, [absolutePath(at || '/', target), ...remaining].join('/'), links + 1)
  }
  return at || '/'
}
