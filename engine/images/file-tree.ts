/**
 * A container's file system: the image, the writable layer and the mounted volumes as one tree. Each mount is a
 * persistent map from path to node, so a container that never writes costs no memory and an emptyDir shared by two
 * containers is one map. A process mutates the tree while it handles one input, and the runtime stores the changes
 * afterwards.
 *
 * Left out: hard links, access times, quotas.
 */
import { optimizationsEnabled } from '../std/cache.ts'
import { isBelow, isWithin } from '../std/paths.ts'
import { deleteSorted, emptySorted, getSorted, type Sorted, setSorted, visitSorted } from '../std/sorted.ts'
import type { Millis } from '../std/time.ts'
import {
  actsAsOwner,
  type Credentials,
  EXECUTE,
  isCapable,
  isInGroup,
  mayChown,
  permits,
  READ,
  ROOT_USER,
  SETGID,
  STICKY,
  WRITE,
} from './file-permissions.ts'

/** A file, directory or symlink in a container's or a machine's file system. */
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
  /** For an unchanged sample or add-on beside the files that a user has brought: where it was put. A write removes it. */
  readonly samplePath?: string
  /** Set for a block or character device. Devices are never stored. */
  readonly device?: { readonly type: 'b' | 'c'; readonly major: number; readonly minor: number }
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
  /** Read-only only because kubefold derives the files from other state. `removable` files can still be deleted. */
  readonly generated?: 'fixed' | 'removable'
}

export type Errno =
  | 'ENOENT'
  | 'ENOTDIR'
  | 'EISDIR'
  | 'EROFS'
  | 'EEXIST'
  | 'ENOTEMPTY'
  | 'EBUSY'
  | 'EACCES'
  | 'EPERM'
  | 'EXDEV'
  /** A change that a real system allows and kubefold does not model. */
  | 'ENOTSUP'
  /** A file whose contents kubefold does not model. */
  | 'ENODATA'

/** A mount of files that are derived from other state. It is hidden from mount listings. */
export const generatedMount = (at: string, files: Files): Mount => ({
  at,
  files,
  readOnly: true,
  generated: 'fixed',
  fileSystem: '',
  source: '',
})

/** The file operations available to a process. Paths are absolute. */
export interface FileTree {
  /** Undefined also if a directory on the way cannot be searched; `access` tells why. */
  readonly stat: (path: string) => FileNode | undefined
  /** Like `stat`, but does not follow a final symlink. */
  readonly lstat: (path: string) => FileNode | undefined
  readonly read: (path: string) => string | FileError
  readonly list: (path: string) => readonly string[] | FileError
  readonly write: (path: string, text: string, mode?: number, size?: number) => FileError | undefined
  readonly makeDirectory: (path: string) => FileError | undefined
  readonly makeLink: (path: string, target: string) => FileError | undefined
  readonly remove: (path: string) => FileError | undefined
  /** Fails with EXDEV between mounts. */
  readonly rename: (from: string, to: string) => FileError | undefined
  /** Tests for a sum of READ, WRITE and EXECUTE, or with 0 for existence. */
  readonly access: (path: string, access: number) => FileError | undefined
  readonly chmod: (path: string, mode: number) => FileError | undefined
  /** Changes a symlink itself. An undefined ID is left unchanged. */
  readonly lchown: (path: string, uid?: number, gid?: number) => FileError | undefined
  readonly mounts: readonly Mount[]
  readonly user: Credentials
  /** The same files as another user sees them. */
  readonly as: (user: Credentials) => FileTree
}

export interface FileError {
  readonly problem: Errno
}

export const isFileError = (value: unknown): value is FileError =>
  typeof value === 'object' && value !== null && 'problem' in value

const problem = (found: Errno): FileError => ({ problem: found })

/** `/a/./b/../c/` → `['a', 'c']` */
function segmentsOf(path: string): string[] {
  const parts: string[] = []
  for (const part of path.split('/')) {
    if (part === '..') parts.pop()
    else if (part !== '' && part !== '.') parts.push(part)
  }
  return parts
}

/** Matches most normal paths: those in which each segment follows one slash, and none starts with a dot. */
const NORMAL_PATH = /^(?:\/[^/.][^/]*)+$/

/** `/a/./b/../c/` → `/a/c`; the root is ''. */
export function normalizePath(path: string): string {
  if (optimizationsEnabled() && NORMAL_PATH.test(path)) return path
  const parts = segmentsOf(path)
  return parts.length === 0 ? '' : `/${parts.join('/')}`
}

/** `isWithin` for paths as a user wrote them, such as the mount path `/data/`. */
export const isWithinNormalized = (path: string, directory: string): boolean =>
  isWithin(normalizePath(path), normalizePath(directory))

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

/** The mount that contains a path. */
export function mountFor(mounts: readonly Mount[], path: string): Mount {
  let best = mounts[0]!
  for (const mount of mounts) if (mount.at.length >= best.at.length && isWithin(path, mount.at)) best = mount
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
  mounts.some((mount) => isBelow(mount.at, path)) ? ROOT : undefined

const MAX_SYMLINKS = 20

/** Resolves symlinks in a path. The user needs the search permission on every directory on the way. */
export function resolvePath(
  mounts: readonly Mount[],
  path: string,
  followLast: boolean,
  user: Credentials,
): string | FileError {
  let current = ''
  let rest = segmentsOf(path)
  for (let links = 0; rest.length > 0;) {
    const next = `${current}/${rest[0]}`
    const node = nodeAt(mounts, next)
    if (node?.kind === 'link' && (followLast || rest.length > 1)) {
      if (++links > MAX_SYMLINKS) return problem('ENOENT')
      const target = node.text.startsWith('/') ? node.text : `${current}/${node.text}`
      rest = [...segmentsOf(target), ...rest.slice(1)]
      current = ''
    } else {
      if (rest.length > 1 && node?.kind === 'directory' && !permits(user, node, EXECUTE)) return problem('EACCES')
      current = next
      rest.shift()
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
  for (const { at } of mounts) if (isBelow(at, path)) names.add(at.slice(path.length + 1).split('/', 1)[0]!)
  return [...names].sort()
}

/** A process's view of the mounts. */
interface Accessor {
  readonly mounts: readonly Mount[]
  readonly now: () => Millis
  readonly user: Credentials
}

/** A resolved path, and the file there if it exists. */
interface Entry {
  readonly real: string
  readonly mount: Mount
  readonly node: FileNode | undefined
}

type Existing = Entry & { readonly node: FileNode }

type Outcome = FileError | undefined

function lookUp({ mounts, user }: Accessor, path: string, follow = true): Entry | FileError {
  const real = resolvePath(mounts, path, follow, user)
  return isFileError(real) ? real : { real, mount: mountFor(mounts, real), node: nodeAt(mounts, real) }
}

function withExisting<Result>(
  by: Accessor,
  path: string,
  follow: boolean,
  act: (entry: Existing) => Result,
): Result | FileError {
  const entry = lookUp(by, path, follow)
  return isFileError(entry) ? entry : entry.node ? act(entry as Existing) : problem('ENOENT')
}

function put({ mount, real }: Entry, node: FileNode): undefined {
  mount.files = setSorted(mount.files, real.slice(mount.at.length), node)
}

const readOnlyError = ({ generated }: Mount): FileError => problem(generated ? 'ENOTSUP' : 'EROFS')

function checkAccess({ user }: Accessor, { mount, node }: Existing, access: number): Outcome {
  if (access & WRITE && mount.readOnly) return readOnlyError(mount)
  // A volume root without a node of its own is open to everyone.
  return (node === ROOT && mount.at !== '') || permits(user, node, access) ? undefined : problem('EACCES')
}

/** Returns the directory of an entry, if the user may add to it and remove from it. */
function writableParent(by: Accessor, entry: Entry): FileNode | FileError {
  const node = nodeAt(by.mounts, parentOf(entry.real))
  if (node?.kind !== 'directory') return problem(node ? 'ENOTDIR' : 'ENOENT')
  return checkAccess(by, { ...entry, node }, WRITE) ?? node
}

/** In a setgid directory, a new entry gets the directory's group, and a new directory also gets the bit. */
function create(by: Accessor, entry: Entry, node: FileNode): Outcome {
  const parent = writableParent(by, entry)
  if (isFileError(parent)) return parent
  const inherited = parent.mode & SETGID
  const mode = node.kind === 'directory' ? node.mode | inherited : node.mode
  return put(entry, { ...node, mode, uid: by.user.uid, gid: inherited ? parent.gid : by.user.gid })
}

function make(by: Accessor, path: string, node: FileNode): Outcome {
  const entry = lookUp(by, path)
  return isFileError(entry) ? entry : entry.node ? problem('EEXIST') : create(by, entry, node)
}

function writeFile(by: Accessor, path: string, text: string, mode?: number, size?: number): Outcome {
  const entry = lookUp(by, path)
  if (isFileError(entry)) return entry
  if (entry.node?.kind === 'directory') return problem('EISDIR')
  const { size: _before, samplePath: _sample, ...existing } = entry.node ?? textFile('')
  const node = {
    ...existing,
    text,
    modified: by.now(),
    ...(mode !== undefined && { mode }),
    ...(size !== undefined && { size }),
  }
  return entry.node ? (checkAccess(by, entry as Existing, WRITE) ?? put(entry, node)) : create(by, entry, node)
}

function checkUnlink(by: Accessor, entry: Existing): Outcome {
  const isRemovable = entry.mount.generated === 'removable' && entry.node.kind === 'file'
  const parent = writableParent(by, isRemovable ? { ...entry, mount: { ...entry.mount, readOnly: false } } : entry)
  if (isFileError(parent)) return parent
  if (parent.mode & STICKY && parent.uid !== by.user.uid && !actsAsOwner(by.user, entry.node)) return problem('EPERM')
  return entry.mount.at === entry.real ? problem('EBUSY') : undefined
}

function checkRemove(by: Accessor, entry: Existing): Outcome {
  const isFull = entry.node.kind === 'directory' && entriesOf(by.mounts, entry.real).length > 0
  return checkUnlink(by, entry) ?? (isFull ? problem('ENOTEMPTY') : undefined)
}

function unlink({ mount, real }: Entry): undefined {
  mount.files = deleteSorted(mount.files, real.slice(mount.at.length))
}

function rename(by: Accessor, from: Existing, path: string): Outcome {
  const to = lookUp(by, path, false)
  if (isFileError(to)) return to
  if (to.mount !== from.mount) return problem('EXDEV')
  if (to.node && (to.node.kind === 'directory') !== (from.node.kind === 'directory'))
    return problem(to.node.kind === 'directory' ? 'EISDIR' : 'ENOTDIR')
  const failed = checkUnlink(by, from) ?? (to.node ? checkRemove(by, to as Existing) : writableParent(by, to))
  if (isFileError(failed)) return failed
  const top = from.real.slice(from.mount.at.length)
  const move = (node: FileNode, key: string): undefined => {
    unlink({ ...from, real: from.real + key.slice(top.length) })
    put({ ...to, real: to.real + key.slice(top.length) }, node)
  }
  visitSorted(from.mount.files, move, `${top}/`, `${top}/\uffff`)
  return move(from.node, top)
}

function chmod({ user }: Accessor, entry: Existing, mode: number): Outcome {
  if (entry.mount.readOnly) return readOnlyError(entry.mount)
  if (!actsAsOwner(user, entry.node)) return problem('EPERM')
  const keepsSetgid = isInGroup(user, entry.node.gid) || isCapable(user, 'FSETID')
  return put(entry, { ...entry.node, mode: keepsSetgid ? mode : mode & ~SETGID })
}

function chown({ user }: Accessor, entry: Existing, uid = entry.node.uid, gid = entry.node.gid): Outcome {
  const { mount, node } = entry
  if (mount.readOnly) return readOnlyError(mount)
  if (!mayChown(user, node, uid, gid)) return problem('EPERM')
  // A program loses its setuid and setgid bits.
  const lost = node.kind === 'file' ? 0o4000 | (node.mode & 0o010 && SETGID) : 0
  return put(entry, { ...node, uid, gid, mode: node.mode & ~lost })
}

/**
 * Creates a tree that mutates `mounts` in place. The first mount is the root, and the longest matching mount point
 * wins.
 */
export function fileTree(mounts: readonly Mount[], now: () => Millis, user: Credentials = ROOT_USER): FileTree {
  const by: Accessor = { mounts, now, user }
  const statOf = (follow: boolean) => (path: string) => (lookUp(by, path, follow) as Partial<Entry>).node
  const read = (entry: Existing) =>
    checkAccess(by, entry, READ) ?? (entry.node.kind === 'directory' ? problem('EISDIR') : entry.node.text)
  const list = (entry: Existing) =>
    entry.node.kind === 'directory'
      ? (checkAccess(by, entry, READ) ?? entriesOf(mounts, entry.real))
      : problem('ENOTDIR')
  return {
    stat: statOf(true),
    lstat: statOf(false),
    read: (path) => withExisting(by, path, true, read),
    list: (path) => withExisting(by, path, true, list),
    write: (path, text, mode, size) => writeFile(by, path, text, mode, size),
    makeDirectory: (path) => make(by, path, directory(0o755, now())),
    makeLink: (path, target) => make(by, path, link(target, now())),
    remove: (path) => withExisting(by, path, false, (entry) => checkRemove(by, entry) ?? unlink(entry)),
    rename: (from, to) => withExisting(by, from, false, (entry) => rename(by, entry, to)),
    access: (path, access) => withExisting(by, path, true, (entry) => checkAccess(by, entry, access)),
    chmod: (path, mode) => withExisting(by, path, true, (entry) => chmod(by, entry, mode)),
    lchown: (path, uid, gid) => withExisting(by, path, false, (entry) => chown(by, entry, uid, gid)),
    mounts,
    user,
    as: (other) => fileTree(mounts, now, other),
  }
}
