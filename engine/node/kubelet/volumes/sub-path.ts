/**
 * Implements subPath and subPathExpr: extracts the mounted part of a volume, and writes changes back into it. `Files`
 * is a sorted map from path to file, in which the root is ''.
 *
 * Upstream: pkg/volume/util/subpath
 */

import type { VolumeMount } from '../../../api/types.generated.ts'
import { type Files, fileTree, type Mount, noFiles, normalizePath } from '../../../images/file-tree.ts'
import { isWithin } from '../../../std/paths.ts'
import { setSorted, visitSorted } from '../../../std/sorted.ts'
import { expand } from '../envvars/environment.ts'

/** Returns the subtree at `path` as a filesystem of its own. */
export function subtreeAt(files: Files, path: string): Files {
  let subtree = noFiles
  visitSorted(
    files,
    (node, key) => {
      if (isWithin(key, path)) subtree = setSorted(subtree, key.slice(path.length), node)
      return true
    },
    path,
    `${path}/\uffff`,
  )
  return subtree
}

function subPathOf(mount: VolumeMount, variables: ReadonlyMap<string, string>): string {
  if (mount.subPathExpr) return normalizePath(expand(mount.subPathExpr, variables))
  return mount.subPath ? normalizePath(mount.subPath) : ''
}

const followLink = (files: Files, sub: string): string => {
  let found = sub
  visitSorted(files, (node, key) => void (key === sub && node.kind === 'link' && (found = `/${node.text}`)))
  return found
}

const rootMount = (files: Files): Mount => ({ at: '', files, readOnly: false, fileSystem: '', source: '' })

/** Resolves a path through the `..data` symlink. */
function realPath(files: Files, path: string): string {
  const first = followLink(files, `/${path.split('/')[1]}`)
  const data = followLink(files, '/..data')
  if (!first.startsWith('/..data')) return path
  const secondSlash = path.indexOf('/', 1)
  const rest = secondSlash < 0 ? '' : path.slice(secondSlash)
  return data + first.slice('/..data'.length) + rest
}

/** Returns the files at a mount's subPath, and the resolved path within the volume. */
export function resolveSubPath(
  all: Files,
  mount: VolumeMount,
  variables: ReadonlyMap<string, string>,
): { readonly files: Files; readonly real: string } {
  const sub = subPathOf(mount, variables)
  const real = sub && fileTree([rootMount(all)], () => 0).stat(sub) ? realPath(all, sub) : sub
  return { files: real ? subtreeAt(all, real) : all, real }
}

/** Replaces the subtree at `path`. */
export function graftSubtree(files: Files, path: string, subtree: Files): Files {
  let result = noFiles
  visitSorted(files, (node, key) => {
    if (!isWithin(key, path)) result = setSorted(result, key, node)
    return true
  })
  visitSorted(subtree, (node, key) => {
    result = setSorted(result, `${path}${key}`, node)
    return true
  })
  return result
}
