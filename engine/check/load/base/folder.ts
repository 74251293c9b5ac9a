/**
 * Implements `--base FOLDER`: builds a virtual file system in which the old revision of a folder, a file or a chart archive (`before`)
 * appears at the path of the new revision (`after`), so that both load with the same paths.
 */

import { catchTemplateOrLimitError, isTemplateError } from '../../../lang/go-template/errors.ts'
import { isWithin } from '../../../std/paths.ts'
import { type FileTree, isFile, isFolder, memoryFiles } from '../../model/files/file-tree.ts'
import { baseName, clean, join, parentOf, relative, segmentsOf } from '../../model/files/paths.ts'
import type { SourceBase } from '../../model/results/base.ts'
import { readArchive } from '../charts/chart-files.ts'
import { isInGitFolder } from '../files/read-gate.ts'

export interface Roots {
  readonly before: string
  readonly after: string
}

/** The old revision at the paths of the new one. `reportedName` gives the real name of a path for the report, and `pathOf` reverses it. */
export type Mounted = Pick<SourceBase, 'files' | 'reportedName' | 'pathOf'>

export const isArchive = (files: FileTree, path: string): boolean =>
  /\.(tgz|tar\.gz)$/.test(path) && isFile(files, path)

/** Whether the path is relative and does not start with `..`. */
const isBelow = (path: string): boolean => !/^(\.\.(\/|$)|\/|[A-Za-z]:)/.test(path)

/**
 * Decides what `before` is the old revision of: the one checked path, or else the working directory, since it may be a
 * whole checkout.
 *
 * With several checked paths, it is always a copy of the working directory.
 */
export function rootsOf(files: FileTree, before: string, paths: readonly string[]): Roots {
  const [path = '.'] = paths
  // With `k8s --base old`, `old` is a checkout if `old/k8s` exists, unless that is the counterpart of `k8s/k8s`.
  const holdsPath = isBelow(path) && files.stat(join(before, path)) && !files.stat(join(path, path))
  if (paths.length === 1 && !holdsPath) {
    if (!isFile(files, path) || isArchive(files, path)) return { before, after: path }
    // A named file may stand for the chart or kustomization around it.
    if (baseName(before) === baseName(path)) return { before: parentOf(before), after: parentOf(path) }
    return { before, after: isFile(files, join(before, baseName(path))) ? parentOf(path) : path }
  }
  if (!isFolder(files, before)) files.reject(`--base "${before}" is a file, so it can be compared with only one path`)
  const outside = paths.find((one) => !isWithin(files.realPath(one), files.realPath('.')))
  if (outside !== undefined)
    files.reject(
      `with several paths, --base "${before}" stands for the working directory, but "${outside}" is outside it. Check one path at a time`,
    )
  return { before, after: '.' }
}

/** Where a path of the new revision would be in the old one. */
export const counterpartOf = (files: FileTree, { before, after }: Roots, path: string): string =>
  join(before, relative(files.realPath(after), files.realPath(path)) || '.')

/** Shows an archive as the folder of its chart. */
function unpacked(files: FileTree, archive: string): FileTree {
  const chart = catchTemplateOrLimitError(() => readArchive(files, archive))
  if (isTemplateError(chart)) return files.reject(`--base "${archive}" is not a chart archive: ${chart.message}`)
  const root = files.realPath(archive)
  const contents = [...chart].map(([name, { text }]) => [root + clean(`/${name}`), text])
  const members = memoryFiles(Object.fromEntries(contents), files.realPath('.'))
  const treeOf = (path: string): FileTree => (isWithin(files.realPath(path), root) ? members : files)
  return {
    ...files,
    stat: (path) => treeOf(path).stat(files.realPath(path)),
    list: (path) => treeOf(path).list(files.realPath(path)),
    read: (path) => treeOf(path).read(files.realPath(path)),
  }
}

/**
 * `disk` already refuses paths that may not be read. A sibling of the new root, such as `../common`, maps to the sibling of the old root
 * if that exists.
 */
export function mountFolder(disk: FileTree, roots: Roots): Mounted {
  const old = isArchive(disk, roots.before) ? unpacked(disk, roots.before) : disk
  const here = disk.realPath('.')
  const before = disk.realPath(roots.before)
  const after = disk.realPath(roots.after)
  // A Windows path gets a leading slash: `/C:/repo`.
  const absolute = (path: string): string => join(here, path).replace(/^(?=[A-Za-z]:)/, '/')
  const oldPath = (path: string): string | undefined => {
    // The new root may be a link, so a path can start with it as it was typed or as it resolves.
    const from = [absolute(roots.after), after].find((root) => isWithin(absolute(path), root)) ?? after
    const steps = relative(from, absolute(path))
    // `../common` in `../common/base/web.yaml`.
    const sibling = /^(\.\.\/)+(?!\.\.$)[^/]+/.exec(steps)?.[0]
    const isMapped = isBelow(steps) || (sibling !== undefined && disk.stat(join(roots.before, sibling)))
    return isMapped && !isInGitFolder(steps) ? join(roots.before, steps || '.') : undefined
  }
  const route =
    <T>(call: (tree: FileTree, path: string) => T) =>
    (path: string): T => {
      const mapped = oldPath(path)
      return mapped === undefined ? call(disk, path) : call(old, mapped)
    }
  const realPath = (path: string): string => {
    const mapped = oldPath(path)
    return mapped === undefined ? disk.realPath(path) : join(after, relative(before, disk.realPath(mapped)) || '.')
  }
  return {
    files: {
      ...disk,
      realPath,
      stat: route((tree, path) => tree.stat(path)),
      list: route((tree, path) => tree.list(path)),
      read: route((tree, path) => tree.read(path)),
      refusal: route((tree, path) => tree.refusal?.(path)),
    },
    reportedName: (path) => oldPath(path) ?? path,
    pathOf: (name) => {
      const steps = segmentsOf(relative(absolute(roots.before), absolute(name)))
      // If the old root is the working directory, a name does not show which revision it belongs to.
      return steps[0] === '..' || roots.before === '.' ? undefined : join(roots.after, steps.join('/') || '.')
    },
  }
}
