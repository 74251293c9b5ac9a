/**
 * Mounts the download cache into a FileTree (the file system interface of `kubefold check`) below REMOTE_ROOT. The cached Copy of a remote
 * source becomes visible once `locate` has been called for it.
 */

import type { FileInfo, FileTree } from '../../engine/check/model/files/file-tree.ts'
import {
  isRemotePath,
  type Located,
  REMOTE_ROOT,
  type RemoteSource,
} from '../../engine/check/model/files/remote-source.ts'
import { cleanPath } from '../../engine/kubectl/paths.ts'
import { isWithin } from '../../engine/std/paths.ts'
import { type Absence, type Copy, formerKeyOf, keyOf, readEntry, sha256 } from './cache.ts'

/** The sources that this run failed to fetch, by key. */
export type Failures = ReadonlyMap<string, Extract<Located, { message: string }>>

/** A folder, a file, or a symbolic link with the root of its source. */
type Entry = Set<string> | Uint8Array | { readonly target: string; readonly root: string }

const MAX_LINKS = 40
const MAX_DEPTH = 100

const pathSegment = (text: string): string => text.replace(/[^\w.+-]|^\.+$/g, '_').slice(0, 100)

/** `/<remote>/ghcr.io/acme/web@1.2.3`. Only the last segment has an `@`, so no copy is inside another. */
function rootOf(source: RemoteSource, { version }: Copy): string {
  const address = source.type === 'chart' ? `${source.repository.replace(/\?.*/s, '')}/${source.name}` : source.url
  // Drops the scheme, the user, the query and a final `.git`.
  const bare = address.replace(/^(\w[\w+]*:\/\/)?([^/]*@)?/, '').replace(/[?#].*|\.git\/?$/s, '')
  // A colon separates names, as in `host:path`, unless it starts a port.
  const names = bare.split(/\/|:(?!\d+(?:\/|$))/).filter((name) => name !== '')
  const folders = source.type === 'url' && names.length > 1 ? names.slice(0, -1) : names
  return `${REMOTE_ROOT}/${folders.slice(0, 20).map(pathSegment).join('/')}@${pathSegment(version)}`
}

function add(entries: Map<string, Entry>, path: string, entry: Entry): void {
  const names = path.split('/').slice(2)
  if (names.length > MAX_DEPTH) return
  let folder = REMOTE_ROOT
  for (const name of names) {
    const parent = entries.get(folder) ?? new Set<string>()
    if (!(parent instanceof Set)) return
    entries.set(folder, parent.add(name))
    folder = `${folder}/${name}`
  }
  if (!entries.has(path)) entries.set(path, entry)
}

/** Undefined if a link leaves its source or forms a loop. */
function followLinks(entries: ReadonlyMap<string, Entry>, path: string, links = 0): string | undefined {
  const names = path.split('/').slice(1)
  let current = ''
  for (const [index, name] of names.entries()) {
    const entry = entries.get(`${current}/${name}`)
    if (entry === undefined) break
    if ('target' in entry) {
      const target = cleanPath(`${current}/${entry.target}`)
      if (links === MAX_LINKS || entry.target.startsWith('/') || !isWithin(target, entry.root)) return undefined
      return followLinks(entries, [target, ...names.slice(index + 1)].join('/'), links + 1)
    }
    current = `${current}/${name}`
  }
  return path
}

/** Mounting a copy adds to `entries` and `missingSubmodules`. */
function locator(
  entries: Map<string, Entry>,
  missingSubmodules: string[],
  folder: string,
  failures: Failures,
): (source: RemoteSource) => Located {
  const located = new Map<string, Located>()
  const revisions = new Map<string, string>()
  const mount = (source: RemoteSource, copy: Copy | Absence | undefined): Located => {
    if (!copy) return { state: 'not-fetched' }
    if ('notFound' in copy) return { state: 'not-found', message: `${copy.notFound}, as of the last fetch` }
    const hasSubmodules = source.type === 'git' && source.includesSubmodules && copy.contents.has('.gitmodules')
    const usual = rootOf(source, copy) + (hasSubmodules ? '+submodules' : '')
    // The layers of an artifact share the digest of its manifest.
    const layer = source.type === 'oci' && source.isForFlux ? source.mediaType : undefined
    const revision = `${copy.revision} ${copy.file ?? layer}`
    // Two revisions with the same address and version must not share a folder, so the later one gets a suffix.
    const root = (revisions.get(usual) ?? revision) === revision ? usual : `${usual}-${sha256(revision).slice(0, 12)}`
    if (!revisions.has(root)) {
      revisions.set(root, revision)
      add(entries, root, new Set())
      for (const path of copy.missingSubmodules ?? []) missingSubmodules.push(root + cleanPath(`/${path}`))
      for (const [name, data] of copy.contents)
        add(entries, root + cleanPath(`/${name}`), typeof data === 'string' ? { target: data, root } : data)
    }
    const resolution = { version: copy.version, revision: copy.revision, hasWrongDigest: copy.hasWrongDigest === true }
    return { state: 'present', path: copy.file ? root + cleanPath(`/${copy.file}`) : root, resolution }
  }
  return (source) => {
    const key = keyOf(source)
    const cached = (): Copy | Absence | undefined => readEntry(folder, key) ?? readEntry(folder, formerKeyOf(source))
    if (!located.has(key)) located.set(key, failures.get(key) ?? mount(source, cached()))
    const found = located.get(key)!
    const isForFlux = source.type !== 'url' && source.isForFlux
    // Only a source for Flux keeps its `resolution`.
    return found.state === 'present' && !isForFlux ? { state: 'present', path: found.path } : found
  }
}

function infoOf(entry: Entry | undefined): FileInfo | undefined {
  if (entry instanceof Set) return { isFolder: true, size: 0 }
  return entry === undefined || 'target' in entry ? undefined : { isFolder: false, size: entry.length }
}

/**
 * Adds the cached copies in `folder` to `files`. The limits on what `files` may read do not apply to them. If `folder`
 * is in the checked tree, it is hidden.
 */
export function withCache(files: FileTree, folder: string, failures: Failures = new Map()): FileTree {
  const entries = new Map<string, Entry>()
  const missingSubmodules: string[] = []
  const hidden = files.realPath(folder)
  const route =
    <T>(remote: (path: string) => T, local: (path: string) => T) =>
    (path: string): T => {
      if (!path.startsWith(REMOTE_ROOT)) return local(path)
      const cleaned = cleanPath(path)
      return cleaned === REMOTE_ROOT || isRemotePath(cleaned) ? remote(cleaned) : local(cleaned)
    }
  const entryAt = (path: string): Entry | undefined => entries.get(followLinks(entries, path) ?? '')
  const missing = (path: string): never => files.reject(`there is no file or folder "${path}"`)
  const list = (path: string): readonly string[] => {
    const entry = entryAt(path)
    return entry instanceof Set ? [...entry] : missing(path)
  }
  const read = (path: string): Uint8Array => {
    const entry = entryAt(path)
    return entry === undefined || entry instanceof Set || 'target' in entry ? missing(path) : entry
  }
  const refusal = (path: string): string | undefined => {
    const target = followLinks(entries, path)
    if (!target) return 'is a symbolic link that leads outside its remote source, so it is not read'
    const isUnfetched = missingSubmodules.some((submodule) => isWithin(target, submodule))
    return isUnfetched ? 'is in a git submodule that could not be fetched' : undefined
  }
  return {
    ...files,
    locate: locator(entries, missingSubmodules, folder, failures),
    stat: route(
      (path) => infoOf(entryAt(path)),
      (path) => (files.realPath(path) === hidden ? undefined : files.stat(path)),
    ),
    list: route(list, files.list),
    read: route(read, files.read),
    realPath: route((path) => followLinks(entries, path) ?? path, files.realPath),
    refusal: route(refusal, (path) => files.refusal?.(path)),
    gitRemotes: route<readonly string[]>(
      () => [],
      (root) => files.gitRemotes?.(root) ?? [],
    ),
  }
}
