/** Reports a path that is missing because its git submodule is not checked out. */
import { isWithin } from '../../../std/paths.ts'
import { createFinding } from '../../findings/rule.ts'
import { pathNotAllowedRule } from '../../findings/sources/path-not-allowed.ts'
import { type FileTree, isFolder } from '../../model/files/file-tree.ts'
import { join, relative } from '../../model/files/paths.ts'
import type { Finding, Place } from '../../model/findings/finding.ts'
import { toPlatformPath, workTreeOf } from './read-gate.ts'
import { fileText } from './text.ts'

/** Relative if possible, because shards record the paths that they read, and may be merged in another folder. */
function gitmodulesPath(files: FileTree, workTree: string): string {
  const here = files.realPath('.')
  const file = join(workTree, '.gitmodules')
  return isWithin(here, workTree) || isWithin(workTree, here) ? relative(here, file) : toPlatformPath(file)
}

const declaredSubmodules = (files: FileTree, workTree: string): readonly string[] =>
  [...fileText(files, gitmodulesPath(files, workTree)).matchAll(/^[ \t]*path[ \t]*=(.+)/gm)].map(([, value]) =>
    value!.trim().replaceAll('"', ''),
  )

/** Git leaves an empty folder for such a submodule. An entry of .gitmodules without a folder is a leftover. */
export function uninitializedSubmoduleFinding(files: FileTree, place: Place, path: string): Finding | undefined {
  const realPath = files.realPath(path)
  const workTree = workTreeOf(files, realPath)
  if (workTree === undefined) return undefined
  const isEmptyFolder = (folder: string): boolean => isFolder(files, folder) && files.list(folder).length === 0
  const submodule = declaredSubmodules(files, workTree).find((name) => {
    const folder = join(workTree, name)
    return isWithin(realPath, folder) && isEmptyFolder(toPlatformPath(folder))
  })
  if (submodule === undefined) return undefined
  return createFinding(pathNotAllowedRule, { place }, { type: 'uninitialized-submodule', path, submodule })
}
