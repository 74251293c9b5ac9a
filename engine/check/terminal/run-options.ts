/** The options of the checker in the terminal of the course. */

import { findConfigIn, type HostPaths } from '../config/find.ts'
import { loadConfigFile } from '../config/load.ts'
import { DEFAULT_TIMEOUT } from '../deploy/cluster/deploy.ts'
import { type Config, DEFAULT_CONFIG } from '../model/applications/config.ts'
import type { FileTree } from '../model/files/file-tree.ts'
import { relative } from '../model/files/paths.ts'
import type { RunOptions } from '../options.ts'

export const DEFAULT_SEED = 1

type TerminalRequest = Pick<RunOptions, 'paths' | 'seed'> & Partial<Pick<RunOptions, 'runs' | 'isSelfContained'>>

const hostPathsOf = (files: FileTree): HostPaths => ({
  resolve: (...parts) => files.realPath(parts.join('/')),
  relative: (path) => relative(files.realPath('.'), path),
  exists: (path) => files.stat(path) !== undefined,
  reject: files.reject,
})

export function configOf(files: FileTree, paths: readonly string[]): Config {
  const file = findConfigIn(hostPathsOf(files), paths)
  return file === undefined ? DEFAULT_CONFIG : loadConfigFile(files, file)
}

export const runOptionsOf = (files: FileTree, { paths, seed, runs, isSelfContained }: TerminalRequest): RunOptions => ({
  paths,
  // Nothing is written, so the diff may name any file of the learner.
  editablePaths: ['.', ...paths],
  seed,
  runs,
  isSelfContained,
  config: configOf(files, paths),
  timeout: DEFAULT_TIMEOUT,
  nodeCount: undefined,
  lints: {},
  scenarios: undefined,
  isStatic: false,
  forbidsAssumptions: false,
  // The engine does not know the address of the site that it runs in.
  page: undefined,
})
