/**
 * A container's file system: the image, the writable layer and the mounted volumes as one tree. Each mount is a
 * persistent map from path to node, so a container that never writes costs no memory and an emptyDir shared by two
 * containers is one map. A process mutates the tree while it handles one input, and the runtime stores the changes
 * afterwards.
 *
 * Left out: hard links, devices, access times, quotas. Write permissions are enforced; read permissions are only
 * displayed.
 */
import { deleteSorted, emptySorted, getSorted, type Sorted, setSorted, visitSorted } from '../std/sorted.ts'
import type { Millis } from '../std/time.ts'

export interface FileNode {
  readonly kind: 'file' | 'directory' | 'link'
  /** Permission bits: 0o644. */
  readonly mode: number
  readonly uid: number
  readonly gid: number
  /** The content of a file or the target of a symlink. */
  readonly text: string
  readonly modified: Millis
  /** The reported size in bytes, if it differs from the length of `text`. */
  readonly size?: number
}

/** Absolute path → node. `/` always exists. */
export type Files = Sorted<FileNode>

export const noFiles: Files = emptySorted()

export const directory = (mode = 0o755, modified = 0): FileNode => ({
  kind: 'directory',
  mode,
  uid: 0,
  gid: 0,
  text: '',
  modified,
})

export const textFile = (text: string, mode = 0o644, modified = 0): FileNode => ({
  kind: 'file',
  mode,
  uid: 0,
  gid: 0,
  text,
  modified,
})

export const link = (target: string, modified = 0): FileNode => ({
  kind: 'link',
  mode: 0o777,
  uid: 0,
  gid: 0,
  text: target,
  modified,
})

/** A mount point. `at` has no trailing slash; the root is ''. */
export interface Mount {
  readonly at: string
  files: Files
  readonly readOnly: boolean
  /** The type in `/proc/mounts`: overlay, ext4, tmpfs. */
  readonly fileSystem: string
  /** Identifies where the runtime stores changes to these files. */
  readonly source: string
  /** A single file is mounted, not a directory. */
  readonly single?: true
}

export type Errno = 'ENOENT' | 'ENOTDIR' | 'EISDIR' | 'EROFS' | 'EEXIST' | 'ENOTEMPTY' | 'EBUSY' | 'EACCES'

/** The file operations available to a process. Paths are absolute. */
export interface FileTree {
  readonly stat: (path: string) => FileNode | undefined
  /** Like `stat`, but does not follow a final symlink. */
  readonly lstat: (path: string) => FileNode | undefined
  readonly read: (path: string) => string | FileError
  readonly list: (path: string) => readonly string[] | FileError
  readonly write: (path: string, text: string, mode?: number, size?: number) => FileError | undefined
  readonly makeDirectory: (path: string) => FileError | undefined
  readonly makeLink: (path: string, target: string) => FileError | undefined
  readonly remove: (path: string) => FileError | undefined
  readonly mounts: readonly Mount[]
}

export interface FileError {
  readonly problem: Errno
}

export const isFileError = (value: unknown): value is FileError =>
  typeof value === 'object' && value !== null && 'problem' in value

const problem = (found: Errno): FileError => ({ problem: found })

/** `/a/./b/../c/` → `/a/c`; the root is ''. */
export function normalizePath(path: string): string {
  const parts: string[] = []
  for (const part of path.split('/')) {
    if (part === '..') parts.pop()
    else if (part !== '' && part !== '.') parts.push(part)
  }
  return parts.length === 0 ? '' : `/${parts.join('/')}`
}

export const parentOf = (path: string): string => path.slice(0, Math.max(0, path.lastIndexOf('/')))

/** All directories above a path, from the top, and the path itself. */
export const ancestors = (path: string): readonly string[] => (path === '' ? [] : [...ancestors(parentOf(path)), path])

/** Adds a text file and its parent directories. */
export const withTextFile = (files: Files, [path, text]: readonly [path: string, text: string]): Files =>
  setSorted(
    ancestors(parentOf(path)).reduce((all, part) => setSorted(all, part, directory()), files),
    path,
    textFile(text),
  )

export const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

const ROOT = directory()

export function mountFor(mounts: readonly Mount[], path: string): Mount {
  let best = mounts[0]!
  for (const mount of mounts)
    if (mount.at.length >= best.at.length && (path === mount.at || path.startsWith(`${mount.at}/`))) best = mount
  return best
}

function nodeAt(mounts: readonly Mount[], path: string): FileNode | undefined {
  const mount = mountFor(mounts, path)
  const relativePath = path.slice(mount.at.length)
  if (relativePath !== '') return getSorted(mount.files, relativePath) ?? mountParent(mounts, path)
  return getSorted(mount.files, '') ?? ROOT
}

/** A directory that exists only because something is mounted below it. */
const mountParent = (mounts: readonly Mount[], path: string): FileNode | undefined =>
  mounts.some((mount) => mount.at.startsWith(`${path}/`)) ? ROOT : undefined

const MAX_SYMLINKS = 20

/** Resolves symlinks in a path. Returns undefined for a symlink loop. */
export function resolveSymlinks(mounts: readonly Mount[], path: string, followLast: boolean): string | undefined {
  let current = ''
  let rest = normalizePath(path).split('/').slice(1)
  for (let links = 0; rest.length > 0; ) {
    const next = `${current}/${rest[0]}`
    const node = nodeAt(mounts, next)
    if (node?.kind === 'link' && (followLast || rest.length > 1)) {
      if (++links > MAX_SYMLINKS) return undefined
      const target = node.text.startsWith('/') ? node.text : `${current}/${node.text}`
      rest = [...normalizePath(target).split('/').slice(1), ...rest.slice(1)]
      current = ''
    } else {
      current = next
      rest = rest.slice(1)
    }
  }
  return current
}

function entriesOf(mounts: readonly Mount[], path: string): string[] {
  const names = new Set<string>()
  const mount = mountFor(mounts, path)
  const from = `${path.slice(mount.at.length)}/`
  visitSorted(
    mount.files,
    (_node, key) => void (key.length > from.length && names.add(key.slice(from.length).split('/', 1)[0]!)),
    from,
    `${from}\uffff`,
  )
  for (const { at } of mounts) if (at.startsWith(`${path}/`)) names.add(at.slice(path.length + 1).split('/', 1)[0]!)
  return [...names].sort()
}

export function put(mount: Mount, path: string, node: FileNode): FileError | undefined {
  if (mount.readOnly) return problem('EROFS')
  mount.files = setSorted(mount.files, path.slice(mount.at.length), node)
  return undefined
}

function removeNode(mounts: readonly Mount[], path: string, node: FileNode): FileError | undefined {
  const mount = mountFor(mounts, path)
  if (mount.at === path) return problem('EBUSY')
  if (node.kind === 'directory' && entriesOf(mounts, path).length > 0) return problem('ENOTEMPTY')
  if (mount.readOnly) return problem('EROFS')
  mount.files = deleteSorted(mount.files, path.slice(mount.at.length))
  return undefined
}

/** The identity that owns new files and is checked for write permission. */
export interface Owner {
  readonly uid: number
  readonly gid: number
  readonly groups?: readonly number[]
}

const ROOT_OWNER: Owner = { uid: 0, gid: 0 }

/** The setgid bit: new entries inherit the directory's group. */
const SETGID = 0o2000

/** Checks the write permission bits; root bypasses them. A volume root without its own node is writable by everyone. */
function canWrite({ at }: Mount, node: FileNode, { uid, gid, groups = [] }: Owner): boolean {
  if (uid === 0 || (node === ROOT && at !== '')) return true
  if (uid === node.uid) return (node.mode & 0o200) !== 0
  return (node.mode & (gid === node.gid || groups.includes(node.gid) ? 0o020 : 0o002)) !== 0
}

/**
 * Creates a tree that mutates `mounts` in place. The first mount is the root, and the longest matching mount point
 * wins.
 */
export function fileTree(mounts: readonly Mount[], now: () => Millis, owner: Owner = ROOT_OWNER): FileTree {
  const owned = (node: FileNode, parent: FileNode): FileNode => ({
    ...node,
    uid: owner.uid,
    gid: parent.mode & SETGID ? parent.gid : owner.gid,
  })
  const find = (path: string, follow = true) => {
    const real = resolveSymlinks(mounts, path, follow)
    return real === undefined ? undefined : { real, node: nodeAt(mounts, real) }
  }
  const read = (path: string) => {
    const node = find(path)?.node
    if (!node) return problem('ENOENT')
    return node.kind === 'directory' ? problem('EISDIR') : node.text
  }
  const list = (path: string) => {
    const found = find(path)
    if (!found?.node) return problem('ENOENT')
    return found.node.kind === 'directory' ? entriesOf(mounts, found.real) : problem('ENOTDIR')
  }
  const write = (path: string, text: string, mode?: number, size?: number) => {
    const found = find(path)
    if (!found) return problem('ENOENT')
    if (found.node?.kind === 'directory') return problem('EISDIR')
    const parent = nodeAt(mounts, parentOf(found.real))
    if (!parent) return problem('ENOENT')
    if (parent.kind !== 'directory') return problem('ENOTDIR')
    const mount = mountFor(mounts, found.real)
    if (!mount.readOnly && !canWrite(mount, found.node ?? parent, owner)) return problem('EACCES')
    const { size: _before, ...existing } = found.node ?? owned(textFile(''), parent)
    const node = {
      ...existing,
      text,
      modified: now(),
      ...(mode !== undefined && { mode }),
    }
    return put(mount, found.real, size === undefined ? node : { ...node, size })
  }
  const make = (path: string, node: FileNode) => {
    const real = resolveSymlinks(mounts, path, true)
    if (real === undefined) return problem('ENOENT')
    if (nodeAt(mounts, real)) return problem('EEXIST')
    const parent = nodeAt(mounts, parentOf(real))
    if (!parent) return problem('ENOENT')
    if (parent.kind !== 'directory') return problem('ENOTDIR')
    const mount = mountFor(mounts, real)
    if (!mount.readOnly && !canWrite(mount, parent, owner)) return problem('EACCES')
    return put(mount, real, owned(node, parent))
  }
  const remove = (path: string) => {
    const found = find(path, false)
    if (!found?.node) return problem('ENOENT')
    const parent = nodeAt(mounts, parentOf(found.real))
    const isDenied = parent && !canWrite(mountFor(mounts, found.real), parent, owner)
    return isDenied ? problem('EACCES') : removeNode(mounts, found.real, found.node)
  }
  return {
    stat: (path) => find(path)?.node,
    lstat: (path) => find(path, false)?.node,
    read,
    list,
    write,
    makeDirectory: (path) => make(path, directory(0o755, now())),
    makeLink: (path, target) => make(path, link(target, now())),
    remove,
    mounts,
  }
}
