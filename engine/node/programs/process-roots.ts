/**
 * `/proc/<pid>/root`: the root file system of another process, through which a debug container reads its target's
 * files.
 *
 * Left out: writes through this path.
 */

import type { FileTree } from '../../images/file-tree.ts'
import { withUsualFiles } from './nginx/usual-files.ts'
import type { NodeHost } from './node-host.ts'
import { filesOfProcess } from './tools/processes.ts'

const ROOT = /^\/proc\/(\d+)\/root(\/.*)?$/

/** Returns the file tree that a path refers to and the path within it. */
function behind(host: NodeHost, own: FileTree, path: string): readonly [FileTree, string] {
  const [, pid, inside = ''] = path.startsWith('/proc/') ? (ROOT.exec(path) ?? []) : []
  const tree = pid === undefined ? undefined : filesOfProcess(host, Number(pid))
  return tree ? [tree, inside] : [own, path]
}

function withRoots(host: NodeHost, own: FileTree): FileTree {
  const through =
    <Found>(look: (tree: FileTree, path: string) => Found) =>
    (path: string): Found =>
      look(...behind(host, own, path))
  return {
    ...own,
    stat: through((tree, path) => tree.stat(path)),
    lstat: through((tree, path) => tree.lstat(path)),
    read: through((tree, path) => tree.read(path)),
    list: through((tree, path) => tree.list(path)),
  }
}

export function withProcessRoots(plain: NodeHost): NodeHost {
  const host = withUsualFiles(plain)
  return { ...host, files: () => withRoots(host, host.files()) }
}
