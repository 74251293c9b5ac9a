/**
 * subPath and subPathExpr mounts.
 *
 * Upstream: pkg/volume/util/subpath
 */
import type { VolumeMount } from '../../api/types.generated.ts'
import { type Files, fileTree, type Mount, noFiles, normalPath } from '../../images/file-tree.ts'
import { setSorted, visitSorted } from '../../std/sorted.ts'
import { expand } from './environment.ts'

/** Returns the subtree at `path` as a filesystem of its own. */
function below(files: Files, path: string): Files {
  let part = noFiles
  visitSorted(
    files,
    (node, key) => {
      if (key === path || key.startsWith(`${path}/`)) part = setSorted(part, key.slice(path.length), node)
      return true
    },
    path,
    `${path}/\uffff`,
  )
  return part
}

function subPathOf(mount: VolumeMount, variables: ReadonlyMap<string, string>): string {
  if (mount.subPathExpr) return normalPath(expand(mount.subPathExpr, variables))
  return mount.subPath ? normalPath(mount.subPath) : ''
}

const resolvedSub = (files: Files, sub: string): string => {
  let found = sub
  visitSorted(files, (node, key) => void (key === sub && node.kind === 'link' && (found = `/${node.text}`)))
  return found
}

const rootMount = (files: Files): Mount => ({ at: '', files, readOnly: false, fileSystem: '', source: '' })

/** Resolves a path through the `..data` symlink. */
function realPath(files: Files, path: string): string {
  const first = resolvedSub(files, `/${path.split('/')[1]}`)
  const data = resolvedSub(files, '/..data')
  return first.startsWith('/..data')
    ? `${data}${first.slice('/..data'.length)}${path.slice(path.indexOf('/', 1) < 0 ? path.length : path.indexOf('/', 1))}`
    : path
}

/** Returns the files at a mount's subPath, and the resolved path within the volume. */
export function partOfVolume(
  all: Files,
  mount: VolumeMount,
  variables: ReadonlyMap<string, string>,
): { readonly files: Files; readonly real: string } {
  const sub = subPathOf(mount, variables)
  const real = sub && fileTree([rootMount(all)], () => 0).stat(sub) ? realPath(all, sub) : sub
  return { files: real ? below(all, real) : all, real }
}

/** Replaces the subtree at `path`. */
export function grafted(files: Files, path: string, part: Files): Files {
  let result = noFiles
  visitSorted(files, (node, key) => {
    if (key !== path && !key.startsWith(`${path}/`)) result = setSorted(result, key, node)
    return true
  })
  visitSorted(part, (node, key) => {
    result = setSorted(result, `${path}${key}`, node)
    return true
  })
  return result
}
