/**
 * Opens the input of one `kubefold check`: the files, the Config and the base. Files are read through the read gate, a
 * FileTree wrapper that refuses paths outside the git work tree unless the user allowed them.
 */

import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads'
import { besideBase } from '../../engine/check/load/base/locate.ts'
import { type AllowedPaths, checkedPaths, restrictFilesAndLoadConfig } from '../../engine/check/load/files/read-gate.ts'
import type { Config } from '../../engine/check/model/applications/config.ts'
import type { FileTree } from '../../engine/check/model/files/file-tree.ts'
import type { Base } from '../../engine/check/model/results/base.ts'
import { withQueryStore } from '../../engine/check/queries/store.ts'
import { type ParsedArgs, UsageError } from '../arguments/command.ts'
import { cacheFolder } from '../fetch/cache.ts'
import { type Failures, withCache } from '../fetch/mount.ts'
import { configLoader } from './config.ts'
import { findConfig } from './find-config.ts'
import { findBase, loadBase } from './open-base.ts'
import { rememberingDisk } from './remembering-disk.ts'

export interface Input {
  readonly files: FileTree
  /** `files` without the cache of remote sources. */
  readonly localFiles: FileTree
  readonly config: Config
  /** Without the cache of remote sources. */
  readonly base?: Base | undefined
}

/** The file system that the command reads. */
export interface FileSystem {
  readonly files: FileTree
  readonly findConfig: (paths: readonly string[]) => string | undefined
}

const FETCH_FAILURES = 'kubefold-fetch-failures'

/** Adds the download cache of remote charts and kustomize bases to the file tree. */
export const mountCache = (files: FileTree, args: ParsedArgs): FileTree =>
  withCache(files, cacheFolder(args.text('cache')), getEnvironmentData(FETCH_FAILURES) as Failures | undefined)

/** The files after a fetch. Worker threads that start later see the same failures. */
export function filesAfterFetch({ localFiles }: Input, args: ParsedArgs, failures: Failures): FileTree {
  setEnvironmentData(FETCH_FAILURES, failures)
  return mountCache(localFiles, args)
}

export const valuesOf = (args: ParsedArgs): readonly string[] =>
  args.list('values').flatMap((files) => files.split(','))

function allowedPaths(args: ParsedArgs, files: FileTree): readonly string[] {
  const missing = args.list('allow-path').find((path) => !files.stat(path))
  if (missing !== undefined) throw new UsageError(`--allow-path: there is no file or folder "${missing}"`)
  return args.list('allow-path')
}

/** A pipe can be read only once, and `--fetch` loads the input several times. */
function withRememberedPipes(files: FileTree): FileTree {
  const pipes = new Map<string, Uint8Array>()
  const read = (path: string): Uint8Array => {
    const bytes = pipes.get(path) ?? files.read(path)
    if (files.stat(path)?.isSpecial) pipes.set(path, bytes)
    return bytes
  }
  return { ...files, read }
}

/** `others` are further paths to check, such as those of `--each`. */
export async function openInput(
  args: ParsedArgs,
  others: readonly string[] = [],
  stdin?: Uint8Array,
  fileSystem: FileSystem = { files: rememberingDisk(), findConfig },
): Promise<Input> {
  const namedConfig = args.text('config')
  const configFile = namedConfig ?? fileSystem.findConfig(args.positionals)
  const named = [
    ...valuesOf(args),
    ...[namedConfig, args.text('baseline'), args.text('snapshot')].filter((file) => file !== undefined),
  ]
  const paths = [...args.positionals, ...others]
  const access: AllowedPaths = { paths, configFile, named, allowed: allowedPaths(args, fileSystem.files) }
  const name = args.text('base')
  const disk = withRememberedPipes(fileSystem.files)
  const checked = checkedPaths(disk, access)
  const found = name === undefined ? undefined : findBase({ name, disk, stdin, access: { ...access, paths: checked } })
  const visible = found ? besideBase(disk, found, checked) : disk
  const { files, config } = restrictFilesAndLoadConfig(visible, access, await configLoader(configFile))
  const base = found && (await loadBase(found, { files, config, paths, values: valuesOf(args) }, namedConfig))
  const localFiles = withQueryStore(
    files,
    ['fetch', 'fetch-images', 'context'].some((flag) => args.given.includes(flag)) || base !== undefined,
  )
  return { files: mountCache(localFiles, args), localFiles, config, base }
}
