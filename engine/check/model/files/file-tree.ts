/**
 * The read-only file system from which sources are loaded. Paths use forward slashes and may be relative to the working directory.
 * The command backs it with the disk, and with the old revision for `--base`. For a remote source, the checker asks the tree for a local
 * copy.
 */

import { strToU8 } from 'fflate'
import { cleanPath } from '../../../kubectl/paths.ts'
import { utf8Bytes } from '../../../std/base64.ts'
import type { Deferral } from './outline.ts'
import type { QueryStore } from './query-store.ts'
import type { Located, RemoteSource } from './remote-source.ts'

export interface FileInfo {
  readonly isFolder: boolean
  readonly size: number
  /** A pipe, socket or device. It is read only if the user names it. */
  readonly isSpecial?: boolean
}

/** Marks a read that does not use the file: discovery looks at what it is, or a chart's folder is read as a whole. */
export type ReadPurpose = 'scan'

export interface FileTree {
  /** Follows symbolic links, and returns undefined if the path does not exist. */
  readonly stat: (path: string) => FileInfo | undefined
  /** The names in a folder, in any order. */
  readonly list: (path: string) => readonly string[]
  /** A tree that wraps another one during a load passes `purpose` on, so that `recordUses` sees it. */
  readonly read: (path: string, purpose?: ReadPurpose) => Uint8Array
  /** The absolute path with symbolic links resolved. It starts with a slash on every platform: `/C:/work`. */
  readonly realPath: (path: string) => string
  /** Why a path may not be read, as the rest of a sentence about it. `stat` treats such a path as missing. */
  readonly refusal?: (path: string) => string | undefined
  /** The URLs of the remotes of the git work tree at this path. They are only compared, never shown. */
  readonly gitRemotes?: (root: string) => readonly string[]
  /** Finds the local copy of a remote source. It never downloads anything. */
  readonly locate?: (source: RemoteSource) => Located
  /** The store of earlier results, which decides what has to be computed again. All trees of one check share it. */
  readonly queries?: QueryStore | undefined
  /** Set if reading a file marks it as deployed by Flux or Argo CD: the tree for a read that only serves a finding. */
  readonly unrecorded?: FileTree | undefined
  /** Set if all shards must read the same files: the tree for a read that depends on the findings and changes only their presentation. */
  readonly outsideShardInputs?: FileTree
  /**
   * Set while `--base` puts off rendering what the change may not affect. Each such chart or kustomization is added here, and gives no
   * objects.
   */
  readonly deferral?: Deferral | undefined
  /** Set if only the objects are wanted, so that nothing looks for Helm values or values files that have no effect. */
  readonly skipsValueChecks?: boolean
  /** Converts a path as the user typed it to forward slashes. */
  readonly normalize: (path: string) => string
  /** Throws the caller's usage error, for a path that the user named and that cannot be used. */
  readonly reject: (message: string, cause?: RejectionCause) => never
}

/** `missing-file`: the input may become valid when a build has generated a file. */
type RejectionCause = 'missing-file'

export const isFolder = (files: FileTree, path: string): boolean => files.stat(path)?.isFolder === true

export function isFile(files: FileTree, path: string): boolean {
  const info = files.stat(path)
  return info !== undefined && !info.isFolder && !info.isSpecial
}

/** Rejects a path that the user named if it may not be read. `context` starts the message: `the values file `. */
export function requireAllowed(files: FileTree, path: string, context = ''): void {
  const refusal = files.refusal?.(path)
  if (refusal) files.reject(`${context}"${path}" ${refusal}`)
}

export const sortedNames = (files: FileTree, folder: string): readonly string[] => files.list(folder).toSorted()

/** The browser keeps a binary file, such as a packaged chart, as a text whose raw bytes are lone surrogates. */
const bytesOf = (text: string): Uint8Array => (/\p{Cs}/u.test(text) ? Uint8Array.from(utf8Bytes(text)) : strToU8(text))

/** A file tree in memory. Relative paths start at `workingDirectory`. */
export function memoryFiles(contents: Readonly<Record<string, string | Uint8Array>>, workingDirectory = '/'): FileTree {
  const realPath = (path: string): string => cleanPath(path.startsWith('/') ? path : `${workingDirectory}/${path}`)
  const files = new Map<string, Uint8Array>()
  const folders = new Map<string, Set<string>>([['/', new Set()]])
  for (const [path, content] of Object.entries(contents)) {
    // Decoded texts are cached by the identity of their bytes, and a user of the library may change a buffer between two checks.
    files.set(realPath(path), typeof content === 'string' ? bytesOf(content) : content.subarray())
    const names = realPath(path).split('/').slice(1)
    for (const [depth, name] of names.entries()) {
      const folder = `/${names.slice(0, depth).join('/')}`
      folders.set(folder, (folders.get(folder) ?? new Set<string>()).add(name))
    }
  }
  const reject = (message: string): never => {
    throw new Error(message)
  }
  return {
    stat: (path) => {
      const file = files.get(realPath(path))
      return file || folders.has(realPath(path)) ? { isFolder: !file, size: file?.length ?? 0 } : undefined
    },
    list: (path) => [...(folders.get(realPath(path)) ?? [])],
    read: (path) => files.get(realPath(path)) ?? reject(`there is no file or folder "${path}"`),
    realPath,
    normalize: (path) => path,
    reject,
  }
}
