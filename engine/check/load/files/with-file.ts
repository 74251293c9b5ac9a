/** Lays a file that exists only in memory over a `FileTree`. */
import { strToU8 } from 'fflate'
import type { FileTree } from '../../model/files/file-tree.ts'

/** The same tree with one file added or replaced. */
export function withFile(files: FileTree, path: string, text: string): FileTree {
  const bytes = strToU8(text)
  // Comparing the last characters first avoids resolving most paths.
  const isOverlaid = (requested: string): boolean =>
    requested.endsWith(path.slice(-4)) && files.realPath(requested) === files.realPath(path)
  return {
    ...files,
    stat: (requested) => (isOverlaid(requested) ? { isFolder: false, size: bytes.length } : files.stat(requested)),
    read: (requested, purpose) => (isOverlaid(requested) ? bytes : files.read(requested, purpose)),
  }
}
