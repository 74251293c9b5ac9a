/** The source text that code frames show. */
import type { Base, SourceBase } from '../../../engine/check/changes/base.ts'
import { STDIN_NAME } from '../../../engine/check/sources/discover.ts'
import { type FileTree, isFile } from '../../../engine/check/sources/file-tree.ts'
import { decodeText } from '../../../engine/check/sources/text.ts'
import { diskFiles } from '../files.ts'

export type ReadSource = (file: string) => string | undefined

/** Only regular files are read: opening a named pipe a second time would block. */
function readText(files: FileTree, file: string): string | undefined {
  try {
    return isFile(files, file) ? decodeText(files.read(file)) : undefined
  } catch {
    return undefined
  }
}

export const sourceReader =
  (stdin: string | Uint8Array = '', files: FileTree = diskFiles, base?: Base): ReadSource =>
  (file) => {
    const path = base && 'files' in base ? base.pathOf(file) : undefined
    if (path !== undefined) return readText((base as SourceBase).files, path)
    if (file !== STDIN_NAME) return readText(files, file)
    return typeof stdin === 'string' ? stdin : decodeText(stdin)
  }

/** Environment files hold the values of generated Secrets, so they have no lines to show. */
export function lineReader(readSource: ReadSource): (file: string) => readonly string[] {
  const cache = new Map<string, readonly string[]>()
  return (file) => {
    if (/\.(env|properties)\b[^/]*$/.test(file)) return []
    if (!cache.has(file)) cache.set(file, (readSource(file) ?? '').split(/\r\n?|\n/))
    return cache.get(file)!
  }
}
