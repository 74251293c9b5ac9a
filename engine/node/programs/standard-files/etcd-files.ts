/**
 * Fills in etcd's database and write-ahead log when a shell reads them, on the node or through a hostPath volume.
 *
 * Left out: a data directory that etcd has stopped using does not keep its last contents, but shows the current ones.
 */

import { snapshotHeader } from '../../../images/etcd/snapshot-file.ts'
import { type FileNode, type FileTree, isFileError, mountFor, normalizePath } from '../../../images/file-tree.ts'
import type { NodeContext } from '../../node-context.ts'
import { hostPathOfMount } from './standard-files.ts'

const DATA_FILE = /\/member\/(?:snap\/db|wal\/0{16}-0{16}\.wal)$/

/** etcd allocates each log file in advance. */
const WAL_SIZE = 64_000_000

const mayBeDataFile = (path: string): boolean => path.endsWith('.wal') || path.endsWith('/db')

function withCurrentData(
  ctx: NodeContext,
  { mounts }: FileTree,
  given: string,
  node: FileNode | undefined,
): FileNode | undefined {
  const isLog = given.endsWith('.wal')
  if (node?.kind !== 'file' || !mayBeDataFile(given)) return node
  const path = normalizePath(given)
  const mount = mountFor(mounts, path)
  const hostPath = hostPathOfMount(mount)?.concat(path.slice(mount.at.length)) ?? ''
  const data = DATA_FILE.test(hostPath) ? ctx.env.cluster?.().etcdData(ctx.machine.name) : undefined
  if (!data) return node
  const isUnusedCopy = node.text !== '' && !hostPath.startsWith(`${data.directory}/member/`)
  if (isUnusedCopy) return node
  return {
    ...node,
    size: isLog ? WAL_SIZE : data.databaseSize,
    // Encoding the store is slow, and most callers need only the size.
    get text() {
      return isLog ? data.log() : snapshotHeader(node.text) + data.database()
    },
  }
}

export function withEtcdFiles(base: FileTree, ctx: NodeContext): FileTree {
  const stat = (path: string) => withCurrentData(ctx, base, path, base.stat(path))
  return {
    ...base,
    stat,
    lstat: (path) => withCurrentData(ctx, base, path, base.lstat(path)),
    read: (path) => {
      const stored = base.read(path)
      return isFileError(stored) || !mayBeDataFile(path) ? stored : (stat(path)?.text ?? stored)
    },
  }
}
