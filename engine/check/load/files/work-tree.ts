/** Finds the root of the git work tree that a folder is in. For `shop/deploy/web`, that is `shop` if `shop/.git` exists. */
import type { FileTree } from '../../model/files/file-tree.ts'
import { join, parentOf } from '../../model/files/paths.ts'

/** @param isOutermost Whether the search ends at a folder. By default, it goes up to the root of the file system. */
export function workTreeRootOf(
  files: FileTree,
  folder: string,
  isOutermost = (here: string): boolean => files.realPath(parentOf(here)) === files.realPath(here),
): string | undefined {
  for (let here = folder; files.stat(here); here = parentOf(here)) {
    if (files.stat(join(here, '.git'))) return here
    if (isOutermost(here)) break
  }
  return undefined
}
