/**
 * Adapts a FileTree (a container's file system or a terminal's home directory) to the shell's file interface,
 * converting errno codes to messages.
 */

import type { FileFailure, ShellFiles } from '../shell/command.ts'
import { byteLength } from '../std/byte-length.ts'
import { type FileNode, type FileProblem, type FileTree, isProblem, mountFor, put, resolved } from './file-tree.ts'

export const PROBLEM_WORDS: Readonly<Record<FileProblem, string>> = {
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
  isProblem(value) ? { failure: PROBLEM_WORDS[value.problem] } : undefined

function replaced({ mounts }: FileTree, path: string, node: FileNode) {
  const real = resolved(mounts, path, true)!
  return put(mountFor(mounts, real), real, node)
}

/** `ownerOf` returns the owner as displayed, such as `learner learner`. */
export const treeFiles = (tree: FileTree, ownerOf: (node: FileNode) => string): ShellFiles => ({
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
    const own = tree.lstat(path)
    const node = tree.stat(path) ?? own
    if (!own || !node) return undefined
    const { kind, mode, size = byteLength(node.text), modified } = node
    return { kind, mode, size, modified, owner: ownerOf(own), ...(own.kind === 'link' && { target: own.text }) }
  },
  makeDirectory: (path) => failureOf(tree.makeDirectory(path)),
  link: (path, target) => failureOf(tree.makeLink(path, target)),
  remove: (path) => failureOf(tree.remove(path)),
  chown: (path, uid, gid) => {
    const node = tree.stat(path)
    const changed = { ...(uid !== undefined && { uid }), ...(gid !== undefined && { gid }) }
    return node ? failureOf(replaced(tree, path, { ...node, ...changed })) : undefined
  },
  chmod: (path, mode) => {
    const node = tree.stat(path)
    if (node?.kind === 'directory') return failureOf(replaced(tree, path, { ...node, mode }))
    const text = tree.read(path)
    return failureOf(text) ?? failureOf(tree.write(path, text as string, mode))
  },
})
