/** Operations on paths with forward slashes. None of them touches a file. */

import { cleanPath, isPlainPath } from '../../../kubectl/paths.ts'
import { isWithin } from '../../../std/paths.ts'

/** Removes `.`, `..` and repeated slashes, but keeps the two slashes that start a Windows network path. */
export const clean = (path: string): string => (/^\/\/[^/]/.test(path) ? `/${cleanPath(path)}` : cleanPath(path))

const ABSOLUTE_PATH = /^(\/|[A-Za-z]:\/)/

/** An absolute `path` replaces the folder. */
export function join(folder: string, path: string): string {
  if (folder === '.' || ABSOLUTE_PATH.test(path)) return clean(path)
  return clean(folder === '/' ? `/${path}` : `${folder}/${path}`)
}

export function parentOf(path: string): string {
  const slash = path.lastIndexOf('/')
  return slash > 0 && isPlainPath(path) ? path.slice(0, slash) : join(path, '..')
}

export const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

export const segmentsOf = (path: string): readonly string[] =>
  path.split('/').filter((segment) => segment !== '' && segment !== '.')

/** The number of leading segments that two paths share. */
export function sharedDepth(one: readonly string[], other: readonly string[]): number {
  const index = one.findIndex((segment, at) => segment !== other[at])
  return index < 0 ? one.length : index
}

/** The path that leads from one absolute path to another; empty if they are the same. */
export function relative(from: string, to: string): string {
  if (from.length > 1 && isWithin(to, from) && isPlainPath(to)) return to.slice(from.length + 1)
  const start = segmentsOf(from)
  const end = segmentsOf(to)
  const depth = sharedDepth(start, end)
  return [...start.slice(depth).map(() => '..'), ...end.slice(depth)].join('/')
}

export function commonFolder(folders: readonly string[]): string {
  const [first = [], ...others] = folders.map((folder) => folder.split('/'))
  const depth = others.reduce((least, other) => Math.min(least, sharedDepth(first, other)), first.length)
  return first.slice(0, depth).join('/') || '.'
}
