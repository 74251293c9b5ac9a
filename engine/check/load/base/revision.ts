/** Decides which paths, Helm values files and Config to load from the base, the old revision that `--base` names. */

import type { Config } from '../../model/applications/config.ts'
import { type FileTree, isFile } from '../../model/files/file-tree.ts'
import { clean, join, parentOf } from '../../model/files/paths.ts'
import type { SourceBase } from '../../model/results/base.ts'
import type { BaseInfo } from '../../model/results/change-result.ts'
import { owningChart } from '../files/source-folders.ts'
import type { Mounted } from './folder.ts'
import { withEmptyFolders } from './views.ts'

/** The input of the new revision. */
export interface Current {
  readonly files: FileTree
  readonly config: Config
  readonly paths: readonly string[]
  /** The paths of the Helm values files. */
  readonly values: readonly string[]
}

function nearestConfig(files: FileTree, folder: string): string | undefined {
  const found = ['kubefold.yaml', 'kubefold.yml'].map((name) => join(folder, name)).find((file) => isFile(files, file))
  const isTop = files.realPath(folder) === files.realPath(parentOf(folder))
  return found ?? (isTop ? undefined : nearestConfig(files, parentOf(folder)))
}

/** `named` is the file of `--config`. */
export function baseConfigFile(files: FileTree, paths: readonly string[], named?: string): string | undefined {
  if (named !== undefined) return files.stat(named) ? named : undefined
  return (paths.length > 0 ? paths : ['.']).flatMap((path) => nearestConfig(files, files.normalize(path)) ?? [])[0]
}

/** A base without a Config uses the new one, without the entries for files that the base lacks. */
function borrowedConfig(files: FileTree, config: Config): Config {
  const exists = (path: string): boolean => files.stat(files.normalize(path)) !== undefined
  const sources = config.sources
    ?.filter((source) => exists('chart' in source ? source.chart : source.path))
    .map((source) => ('chart' in source ? { ...source, values: source.values.filter(exists) } : source))
  const existing = config.existing?.filter(exists)
  const assumedPaths = config.assumedPaths?.filter(({ path }) => exists(path))
  return {
    ...config,
    ...(sources && { sources }),
    ...(existing && { existing }),
    ...(assumedPaths && { assumedPaths }),
  }
}

/** @param config The Config of the base, if it has one. */
export function sourceBase(base: Mounted & { readonly info: BaseInfo }, current: Current, config?: Config): SourceBase {
  const exists = (path: string): boolean => base.files.stat(path) !== undefined
  // If the base lacks a checked file of a chart, such as a new template, the whole chart is loaded instead.
  const paths = current.paths
    .map((path) => clean(base.files.normalize(path)))
    .map((path) => (exists(path) ? path : (owningChart(current.files, path) ?? path)))
  return {
    ...base,
    paths,
    files: withEmptyFolders(
      base.files,
      paths.filter((path) => !exists(path)),
    ),
    config: config ?? borrowedConfig(base.files, current.config),
    values: current.values.filter((path) => exists(base.files.normalize(path))),
  }
}
