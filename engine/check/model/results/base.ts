/**
 * The old revision that `kubefold check --base` compares the input with: a git commit, a folder or a dump of a cluster.
 * `cli/base/` opens it.
 */

import type { Config } from '../applications/config.ts'
import type { FileTree } from '../files/file-tree.ts'
import type { Manifest } from '../objects/manifest.ts'
import type { BaseInfo } from './change-result.ts'

/** A git commit or a folder. Its files have the same paths as in the new revision, so an application has the same name in both. */
export interface SourceBase {
  readonly info: BaseInfo
  /** A path that the change adds is an empty folder here. */
  readonly files: FileTree
  readonly config: Config
  readonly paths: readonly string[]
  /** The files of `--values` that the base has. */
  readonly values: readonly string[]
  /** The name under which a file of the base is reported: `main:app/web.yaml`, `old/web.yaml`. */
  readonly reportedName: (path: string) => string
  /** The inverse of `reportedName`. Undefined for a name that is not in the base. */
  readonly pathOf: (name: string) => string | undefined
  /** True if the list of changed files shows that none is an input. `settings` is a text with the paths that flags and the Config name. */
  readonly touchesNoInput?: ((settings: string) => boolean) | undefined
}

/** The output of `kubectl get`. */
export interface DumpBase {
  readonly info: BaseInfo
  readonly dump: readonly Manifest[]
}

export type Base = SourceBase | DumpBase
