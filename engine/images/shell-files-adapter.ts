/**
 * Adapts a FileTree (a container's file system or a terminal's home directory) to the shell's file interface,
 * converting errno codes to messages.
 */

import type { FileFailure, ShellFiles } from '../shell/command.ts'
import { byteLength } from '../std/byte-length.ts'
import { type Errno, type FileNode, type FileTree, isFileError, mountFor, put, resolveSymlinks } from './file-tree.ts'

export const ERRNO_MESSAGES: Readonly<Record<Errno, string>> = {
  ENOENT: 'No such file or directory',
  ENOTDIR: 'Not a directory',
  EISDIR: 'Is a directory',
  EROFS: 'Read-only file system',
  EEXIST: 'File exists',
  ENOTEMPTY: 'Directory not empty',
  EBUSY: 'Device or resource busy',
  EACCES: 'Permission denied',
}

const failureOf = (value: unknown): FileFailure | undefined =>
  isFileError(value) ? { failure: ERRNO_MESSAGES[value.problem] } : undefined

function replaceNode({ mounts }: FileTree, path: string, node: FileNode) {
  const real = resolveSymlinks(mounts, path, true)!
  return put(mountFor(mounts, real), real, node)
}

/** `ownerOf` returns the owner as displayed, such as `learner learner`. */
export const toShellFiles = (tree: FileTree, ownerOf: (node: FileNode) => string): ShellFiles => ({
  read: (path) => {
    const text = tree.read(path)
    return failureOf(text) ?? (text as string)
  },
  write: (path, text) => failureOf(tree.write(path, text)),
  list: (path) => {
    const names = tree.list(path)
    return failureOf(names) ?? (names as readonly string[])
  },
  stat: (path) => {
    const entry = tree.lstat(path)
    const node = tree.stat(path) ?? entry
    if (!entry || !node) return undefined
    const { kind, mode, size = byteLength(node.text), modified } = node
    return { kind, mode, size, modified, owner: ownerOf(entry), ...(entry.kind === 'link' && { target: entry.text }) }
  },
  makeDirectory: (path) => failureOf(tree.makeDirectory(path)),
  link: (path, target) => failureOf(tree.makeLink(path, target)),
  remove: (path) => failureOf(tree.remove(path)),
  chown: (path, uid, gid) => {
    const node = tree.stat(path)
    const changed = { ...(uid !== undefined && { uid }), ...(gid !== undefined && { gid }) }
    return node ? failureOf(replaceNode(tree, path, { ...node, ...changed })) : undefined
  },
  chmod: (path, mode) => {
    const node = tree.stat(path)
    if (node?.kind === 'directory') return failureOf(replaceNode(tree, path, { ...node, mode }))
    const text = tree.read(path)
    return failureOf(text) ?? failureOf(tree.write(path, text as string, mode))
  },
})
