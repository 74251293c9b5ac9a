/**
 * Records what one run of `--watch` learns from the disk, and tells later what is no longer true. It compares states and does not
 * interpret events, so it does not matter how an editor saves a file, or whether it does so during the run.
 */
import { fstatSync, readdirSync, type Stats, statSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { onceForEachPath } from '../../../engine/check/load/files/read-gate.ts'
import type { FileInfo, FileTree } from '../../../engine/check/model/files/file-tree.ts'
import { unlessFailing } from '../../../engine/std/unless-failing.ts'
import { diskFiles } from '../../disk/files.ts'
import type { FileSystem } from '../access.ts'
import { CONFIG_FILES, findConfig } from '../find-config.ts'
import { rememberingDisk } from '../remembering-disk.ts'

/** The present state of each absolute path that has changed. */
export type Changes = ReadonlyMap<string, string>

/** By absolute path. */
export type ReadFiles = ReadonlyMap<string, { readonly version: string; readonly bytes: Uint8Array }>

export interface Inputs {
  /** The disk. Until `release`, a file keeps its first contents, so a report quotes the text whose secrets it knows. */
  readonly fileSystem: FileSystem
  /** Returns the files that were read, for the next run. */
  readonly release: () => ReadFiles
  /** Observes the contents of a file that the run may depend on without reading it. */
  readonly observe: (path: string) => void
  /** Whether the run read this file, or a file in this folder. */
  readonly hasRead: (path: string) => boolean
  /** The folders in which a change is likely. */
  readonly folders: () => ReadonlySet<string>
  readonly changes: () => Changes
}

const MEBIBYTE = 1024 * 1024

/** The swap and lock files of Vim and Emacs, which change while the user types. */
const EDITOR_FILE = /^(\..*\.sw[a-px]|\.#.*|#.*#)$/

const statsOf = (path: string): Stats | undefined => unlessFailing(() => statSync(path, { throwIfNoEntry: false }))

/** The rough size counts, because a file may have been skipped as empty or too large. */
function typeOf(info: FileInfo | undefined): string {
  if (!info) return 'absent'
  return info.isFolder ? 'folder' : `file ${Math.ceil(info.size / MEBIBYTE)}`
}

const typeAt = (path: string): string => typeOf(unlessFailing(() => diskFiles.stat(path)))

function versionAt(path: string): string {
  const stats = statsOf(path)
  return stats ? `${stats.ino} ${stats.size} ${stats.mtimeMs} ${stats.ctimeMs}` : 'absent'
}

const namesIn = (folder: string): ReadonlySet<string> => new Set(unlessFailing(() => readdirSync(folder)))

/** True for the file of `> check.log`. A chart would read it like any other of its files. */
function isRedirectedOutput(path: string): boolean {
  const stats = statsOf(path)
  const streams = [1, 2].map((descriptor) => unlessFailing(() => fstatSync(descriptor)))
  return streams.some((stream) => stream?.isFile() && stream.ino === stats?.ino && stream.dev === stats.dev)
}

/** The first state of each absolute path. It is taken no later than the run looks, so a save in between counts as a change. */
interface Observed {
  readonly types: Map<string, string>
  readonly versions: Map<string, string>
  readonly listings: Map<string, ReadonlySet<string>>
}

function remember<State>(states: Map<string, State>, path: string, stateAt: (path: string) => State): State {
  const absolute = resolve(path)
  if (!states.has(absolute)) states.set(absolute, stateAt(path))
  return states.get(absolute)!
}

function* changedPaths({ types, versions, listings }: Observed): Generator<string> {
  for (const [path, version] of versions) if (versionAt(path) !== version) yield path
  for (const [path, type] of types) if (typeAt(path) !== type) yield path
  for (const [folder, before] of listings) {
    const now = namesIn(folder)
    const addedOrRemoved = [...now, ...before].filter((name) => now.has(name) !== before.has(name))
    yield* addedOrRemoved.map((name) => join(folder, name))
  }
}

/** An absolute path and all folders above it. */
const withAncestors = (path: string): readonly string[] =>
  dirname(path) === path ? [path] : [path, ...withAncestors(dirname(path))]

const configCandidates = (paths: readonly string[]): readonly string[] =>
  (paths.length > 0 ? paths : ['.'])
    .flatMap((path) => withAncestors(resolve(path)))
    .flatMap((folder) => CONFIG_FILES.map((name) => join(folder, name)))

/**
 * @param outputs The files that the command writes. They never count as changed.
 * @param earlier An unchanged file keeps its bytes, so that comparing, decoding and hashing them costs nothing.
 */
export function recordInputs(outputs: readonly string[], earlier: ReadFiles = new Map()): Inputs {
  const observed: Observed = { types: new Map(), versions: new Map(), listings: new Map() }
  let contents = new Map<string, { readonly version: string; readonly bytes: Uint8Array }>()
  const readPaths = new Set<string>()
  const realOutputs = new Set(outputs.map(diskFiles.realPath))
  const isIgnored = (path: string): boolean =>
    EDITOR_FILE.test(basename(path)) || realOutputs.has(diskFiles.realPath(path)) || isRedirectedOutput(path)
  const observe = (path: string): void => void remember(observed.versions, path, versionAt)
  const readFirst = (path: string) => {
    const version = remember(observed.versions, path, versionAt)
    if (!realOutputs.size || !isIgnored(path)) for (const one of withAncestors(resolve(path))) readPaths.add(one)
    const known = earlier.get(resolve(path))
    return known?.version === version ? known : { version, bytes: diskFiles.read(path) }
  }
  const disk = rememberingDisk()
  const files: FileTree = {
    ...disk,
    stat: onceForEachPath((path) => {
      const info = unlessFailing(() => diskFiles.stat(path))
      remember(observed.types, path, () => typeOf(info))
      // Asking again reports why the path cannot be read, if that is the reason.
      return info ?? diskFiles.stat(path)
    }),
    list: onceForEachPath((path) => {
      const names = unlessFailing(() => disk.list(path))
      remember(observed.listings, path, () => new Set(names))
      return names ?? disk.list(path)
    }),
    read: (path) => remember(contents, path, readFirst).bytes,
  }
  const findObservedConfig = (paths: readonly string[]): string | undefined => {
    for (const candidate of configCandidates(paths)) observe(candidate)
    return findConfig(paths)
  }
  return {
    fileSystem: { files, findConfig: findObservedConfig },
    release() {
      const released = contents
      contents = new Map()
      return released
    },
    observe,
    hasRead: (path) => readPaths.has(path),
    folders() {
      const existing = [...observed.versions].filter(([, version]) => version !== 'absent')
      return new Set([...observed.listings.keys(), ...existing.map(([path]) => dirname(path))])
    },
    changes() {
      const paths = [...changedPaths(observed)].filter((path) => !isIgnored(path))
      return new Map(paths.map((path) => [path, versionAt(path)]))
    },
  }
}
