/**
 * COPY and ADD: copies files from the build context or another stage into the image.
 *
 * Left out: the contents of URLs and archives in ADD.
 */

import {
  ancestors,
  baseName,
  directory,
  type FileNode,
  type Files,
  noFiles,
  normalizePath,
  parentOf,
  textFile,
} from '../../images/file-tree.ts'
import { matchesRe2 } from '../../lang/regexp/lazy-re2.ts'
import { isFileFailure, type ShellFiles } from '../../shell/command.ts'
import { matchesPattern } from '../../shell/pattern.ts'
import { isBelow } from '../../std/paths.ts'
import { getSorted, setSorted, sortedEntries, sortedFrom } from '../../std/sorted.ts'
import type { Millis } from '../../std/time.ts'

/** Reads a directory on the user's computer recursively, with relative paths. */
export function filesBelow(files: ShellFiles, root: string, below = ''): Files {
  const names = files.list(`${root}${below}`)
  if (isFileFailure(names)) return noFiles
  let found = noFiles
  for (const name of names) {
    const path = `${below}/${name}`
    const stat = files.stat(`${root}${path}`)
    if (!stat) continue
    if (stat.kind === 'directory') {
      found = setSorted(found, path, directory(stat.mode & 0o777))
      for (const [inner, node] of sortedEntries(filesBelow(files, root, path))) found = setSorted(found, inner, node)
    } else {
      const text = files.read(`${root}${path}`)
      found = setSorted(found, path, textFile(typeof text === 'string' ? text : '', stat.mode & 0o777))
    }
  }
  return found
}

interface IgnoreRule {
  /** A Go regular expression. */
  readonly pattern: string
  readonly isIgnored: boolean
}

/** Parses a `.dockerignore` line: `*` stays within a directory, `**` crosses directories, and `!` negates. */
function parseIgnoreRule(line: string): IgnoreRule {
  const source = line
    .replace(/^!/, '')
    .replace(/^\/|\/$/g, '')
    .split(/(\*\*\/?|\*|\?)/)
    .map((part) => WILDCARDS.get(part) ?? part.replace(/[.+^$(){}|\\]/g, '\\$&'))
    .join('')
  return { pattern: `^/${source}(/|$)`, isIgnored: !line.startsWith('!') }
}

const WILDCARDS: ReadonlyMap<string, string> = new Map(
  Object.entries({ '**/': '(.*/)?', '**': '.*', '*': '[^/]*', '?': '[^/]' }),
)

/** Removes ignored files. The last matching rule wins. */
export function withoutIgnored(files: Files): Files {
  const text = getSorted(files, '/.containerignore')?.text ?? getSorted(files, '/.dockerignore')?.text ?? ''
  const lines = text.split('\n').map((line) => line.trim())
  const rules = lines.filter((line) => line !== '' && !line.startsWith('#')).map(parseIgnoreRule)
  if (rules.length === 0) return files
  const isIncluded = (path: string) => !rules.findLast(({ pattern }) => matchesRe2(path, pattern))?.isIgnored
  return sortedFrom(sortedEntries(files).filter(([path]) => isIncluded(path)))
}

export interface CopySpec {
  readonly sources: readonly string[]
  readonly target: string
  readonly owner: { readonly uid: number; readonly gid: number }
  readonly mode?: number
  readonly now: Millis
}

export const isWildcard = (source: string): boolean => /[*?[]/.test(source)

/** Expands a source, which is a path or a glob. */
function expandSource(from: Files, source: string): readonly string[] {
  const path = normalizePath(source)
  if (path === '' || getSorted(from, path)) return [path]
  const patterns = path.split('/')
  return sortedEntries(from).flatMap(([one]) => {
    const names = one.split('/')
    return names.length === patterns.length && names.every((name, at) => matchesPattern(name, patterns[at]!)) ? one : []
  })
}

/** Copies files, or returns the first missing source. `moved` maps source to target paths, for tracking executables. */
export function copyFiles(
  into: Files,
  from: Files,
  { sources, target, owner, mode, now }: CopySpec,
): { readonly files: Files; readonly moved: ReadonlyMap<string, string> } | string {
  let files = into
  const moved = new Map<string, string>()
  const to = normalizePath(target)
  const put = (path: string, node: FileNode, source: string) => {
    for (const above of ancestors(parentOf(path)))
      if (!getSorted(files, above)) files = setSorted(files, above, { ...directory(0o755, now), ...owner })
    const own = { ...node, ...owner, modified: now, ...(mode !== undefined && node.kind === 'file' && { mode }) }
    files = setSorted(files, path, own)
    moved.set(source, path)
  }
  const found = sources.map((source) => expandSource(from, source))
  const paths = found.flat()
  // A wildcard may match nothing, as long as another source does.
  const missing = sources.find((source, at) => found[at]!.length === 0 && (paths.length === 0 || !isWildcard(source)))
  if (missing !== undefined) return missing
  const isInto = /\/\.?$/.test(target) || paths.length > 1 || getSorted(files, to)?.kind === 'directory'
  for (const path of paths) {
    const node = path === '' ? directory() : getSorted(from, path)!
    if (node.kind !== 'directory') put(isInto ? `${to}/${baseName(path)}` : to, node, path)
    else if (to !== '' && !getSorted(files, to)) put(to, node, path)
    if (node.kind === 'directory')
      for (const [inner, one] of sortedEntries(from))
        if (isBelow(inner, path)) put(`${to}${inner.slice(path.length)}`, one, inner)
  }
  return { files, moved }
}
