/**
 * Builds a read-only file system (a FileTree) that shows a git commit in place of the work tree, and reads everything
 * outside the work tree from the disk.
 */

import { isInGitFolder, toPlatformPath } from '../../engine/check/load/files/read-gate.ts'
import { type FileInfo, type FileTree, isFolder } from '../../engine/check/model/files/file-tree.ts'
import { baseName, join, parentOf } from '../../engine/check/model/files/paths.ts'
import { lazy } from '../../engine/std/cache.ts'
import { isWithin } from '../../engine/std/paths.ts'
import { unlessFailing } from '../../engine/std/unless-failing.ts'
import { UsageError } from '../arguments/command.ts'
import { MAX_LINKS, withLeadingSlash } from '../disk/files.ts'
import { checkoutOf } from './checkout.ts'
import { commandLine } from './git.ts'
import { linkTarget } from './links.ts'
import { commitOf, type WorkTree } from './merge-base.ts'
import { type Entry, readCommit } from './objects.ts'

type Node =
  | { readonly type: 'folder'; readonly names: Set<string>; readonly load?: () => void }
  | {
      readonly type: 'file' | 'link'
      readonly read: () => Uint8Array
      readonly size: () => number
      readonly withNewAttributes: (current: Uint8Array) => Uint8Array
    }
  /** Git does not track it, so both revisions have the work tree's copy. */
  | { readonly type: 'untracked' }

/** The files and folders of the commit, by real path. */
type Nodes = Map<string, Node>

function add(nodes: Nodes, path: string, node: Node): void {
  if (nodes.has(path)) return
  const folder = parentOf(path)
  if (!nodes.has(folder)) add(nodes, folder, { type: 'folder', names: new Set() })
  const parent = nodes.get(folder)
  if (parent?.type !== 'folder') return
  parent.names.add(baseName(path))
  nodes.set(path, node)
}

/** A submodule that is not checked out is an empty folder in both revisions. */
function addSubmodule(nodes: Nodes, disk: FileTree, root: string, { id, path }: Entry): void {
  if (disk.realPath(toPlatformPath(root)) !== root || !disk.stat(join(toPlatformPath(root), '.git'))) return
  if (!commitOf(root, id))
    throw new UsageError(
      `--base: the submodule ${path} lacks commit ${id.slice(0, 12)}, which the base uses. Run:${commandLine(root, false, ['fetch', 'origin', id])}`,
    )
  addCommit(nodes, disk, { root, isHere: false }, id)
}

/**
 * Whether the path is outside git's own folder, and has no empty, `.` or `..` segment. A crafted commit can contain
 * such paths.
 */
const isOrdinary = (path: string): boolean => !isInGitFolder(path) && !/(^|\/)\.{0,2}(\/|$)/.test(path)

function addCommit(nodes: Nodes, disk: FileTree, tree: WorkTree, commit: string): void {
  const { entries, read, sizeOf } = readCommit(tree, commit)
  const checkout = checkoutOf(disk, tree.root, {
    entries: entries.filter(({ path }) => isOrdinary(path)),
    read,
    sizeOf,
  })
  const isLeftOut = (path: string): boolean => path !== '.' && (checkout.leftOut.has(path) || isLeftOut(parentOf(path)))
  for (const entry of entries) {
    if (!isOrdinary(entry.path) || (checkout.leftOut.size > 0 && isLeftOut(entry.path))) continue
    const { type } = entry
    const path = join(tree.root, entry.path)
    const contents = lazy(() => (type === 'link' ? read(entry) : checkout.contentsOf(entry)))
    const withNewAttributes = (current: Uint8Array): Uint8Array => checkout.withNewAttributes(entry, current)
    if (type !== 'submodule')
      add(nodes, path, { type, size: () => sizeOf(entry) ?? 0, read: contents, withNewAttributes })
    else
      add(nodes, path, { type: 'folder', names: new Set(), load: once(() => addSubmodule(nodes, disk, path, entry)) })
  }
  const addIgnored = (path: string): void => {
    if (nodes.get(path)?.type === 'folder' && isFolder(disk, toPlatformPath(path)))
      for (const name of disk.list(toPlatformPath(path))) addIgnored(join(path, name))
    else if (nodes.has(parentOf(path))) add(nodes, path, { type: 'untracked' })
  }
  for (const path of checkout.ignored) addIgnored(join(tree.root, path))
}

/** `lazy` remembers only objects, so the result is wrapped in an array. */
const once = (action: () => void): (() => void) => lazy(() => [action()])

interface Location {
  readonly realPath: string
  /** Absent if the base has nothing there. */
  readonly node?: Node | undefined
}

const ON_DISK: Node = { type: 'untracked' }

/**
 * Returns a function that resolves a path one segment at a time, following the commit's links inside the work tree and
 * the disk's links outside it. `links` counts those followed so far.
 */
function locator(nodes: Nodes, disk: FileTree, root: string): (path: string) => Location {
  const locationCache = new Map<string, Location>()
  const here = disk.realPath('.')
  const step = ({ realPath, node: parent }: Location, name: string, links: number): Location => {
    if (name === '..') return locate(parentOf(realPath), links)
    const path = realPath === '/' ? `/${name}` : `${realPath}/${name}`
    if (!isWithin(realPath, root) || parent?.type === 'untracked') {
      const target = disk.realPath(toPlatformPath(path))
      if (target !== path && isWithin(target, root) && links < MAX_LINKS) return locate(target, links + 1)
      return { realPath: target, node: target === root ? nodes.get(root) : ON_DISK }
    }
    if (parent?.type === 'folder') parent.load?.()
    const node = name === '.git' ? ON_DISK : nodes.get(path)
    if (node?.type === 'untracked') return step({ realPath, node }, name, links)
    if (node?.type !== 'link') return { realPath: path, node }
    const target = links < MAX_LINKS ? linkTarget(realPath, node.read()) : undefined
    return target === undefined ? { realPath: path } : locate(target, links + 1)
  }
  const locate = (path: string, links: number): Location => {
    const known = locationCache.get(path)
    if (known) return known
    const slash = path.lastIndexOf('/')
    const name = path.slice(slash + 1)
    if (path === '') return { realPath: '/', node: root === '/' ? nodes.get(root) : ON_DISK }
    const folder = slash < 0 ? here : path.slice(0, slash)
    if (name === '' || name === '.') return locate(folder, links)
    const location = step(locate(folder, links), name, links)
    locationCache.set(path, location)
    return location
  }
  return (path) => locate(withLeadingSlash(path) || '.', 0)
}

export interface CommitTree extends FileTree {
  /** Whether this is the work tree's copy of something that git ignores. */
  readonly isIgnored: (path: string) => boolean
  /** The bytes of a file of the work tree, as a fresh clone would have them if the change alters its git attributes. */
  readonly withNewAttributes: (realPath: string, current: Uint8Array) => Uint8Array
}

/** Git opens every blob to tell the sizes, and a change that touches no input needs none. */
const fileInfo = (size: () => number): FileInfo => ({
  isFolder: false,
  get size() {
    return size()
  },
})

export function commitTree(disk: FileTree, tree: WorkTree, commit: string): CommitTree {
  const nodes: Nodes = new Map([[tree.root, { type: 'folder', names: new Set() }]])
  addCommit(nodes, disk, tree, commit)
  const locate = locator(nodes, disk, tree.root)
  const missing = (path: string): never => disk.reject(`there is no file or folder "${path}" in the base`)
  // A pipe has no real path that could be opened.
  const diskPath = (path: string): string => (disk.stat(path)?.isSpecial ? path : toPlatformPath(locate(path).realPath))
  const stat = (path: string): FileInfo | undefined => {
    const { node } = locate(path)
    if (node?.type === 'untracked') return disk.stat(diskPath(path))
    if (node?.type === 'folder') return { isFolder: true, size: 0 }
    return node && fileInfo(node.size)
  }
  const list = (path: string): readonly string[] => {
    const { node } = locate(path)
    if (node?.type !== 'folder') return node?.type === 'untracked' ? disk.list(diskPath(path)) : missing(path)
    node.load?.()
    return [...node.names]
  }
  const read = (path: string): Uint8Array => {
    const { node } = locate(path)
    return node?.type === 'file' ? node.read() : node?.type === 'untracked' ? disk.read(diskPath(path)) : missing(path)
  }
  const realPath = (path: string): string => locate(path).realPath
  const isIgnored = (path: string): boolean => locate(path).node === ON_DISK && isWithin(realPath(path), tree.root)
  const withNewAttributes: CommitTree['withNewAttributes'] = (path, current) => {
    // A submodule may lack its old commit, which is an error only if the base reads from it.
    if (!nodes.has(path)) unlessFailing(() => locate(path))
    const node = nodes.get(path)
    return node?.type === 'file' ? node.withNewAttributes(current) : current
  }
  return { ...disk, stat, list, read, realPath, isIgnored, withNewAttributes }
}
