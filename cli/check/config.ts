/** Loads `kubefold.yaml`. */

import { type Config, DEFAULT_CONFIG } from '../../engine/check/model/applications/config.ts'
import type { FileTree } from '../../engine/check/model/files/file-tree.ts'
import { diskFiles } from '../disk/files.ts'
import { findConfig } from './find-config.ts'

/** Returns a function that reads the Config from a file tree. Without a file, that returns `DEFAULT_CONFIG`. */
export async function configLoader(file: string | undefined): Promise<(files: FileTree) => Config> {
  if (file === undefined) return () => DEFAULT_CONFIG
  // zod is slow to load, so only runs that have a Config pay for it.
  const { loadConfigFile } = await import('../../engine/check/config/load.ts')
  return (files) => loadConfigFile(files, file)
}

/** Loads `explicitFile` (`--config`), or else the Config of the paths. The Config is trusted: it may name any path. */
export const loadConfig = async (paths: readonly string[], explicitFile?: string): Promise<Config> =>
  (await configLoader(explicitFile ?? findConfig(paths)))(diskFiles)
