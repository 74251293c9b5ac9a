/** Loads `kubefold.yaml`. */

import { decodeText } from '../../engine/check/load/files/text.ts'
import { type Config, DEFAULT_CONFIG } from '../../engine/check/model/config.ts'
import { type FileTree, requireAllowed } from '../../engine/check/model/file-tree.ts'
import { UsageError } from '../command.ts'
import { diskFiles } from '../disk/files.ts'
import { findConfig } from './find-config.ts'
import { sourceReader } from './report/source-lines.ts'
import { findingsText } from './report/text.ts'

function configText(files: FileTree, file: string): string {
  requireAllowed(files, file, 'the Config ')
  const info = files.stat(file)
  const unreadable = (cause: string): UsageError => new UsageError(`cannot read the Config "${file}": ${cause}`)
  if (!info) throw unreadable('it does not exist')
  if (info.isFolder) throw unreadable('it is a folder')
  const text = decodeText(files.read(file))
  if (text === undefined) throw unreadable('it is not a text file')
  return text
}

/** Returns a function that reads the Config from a file tree. Without a file, that returns `DEFAULT_CONFIG`. */
export async function configLoader(file: string | undefined): Promise<(files: FileTree) => Config> {
  if (file === undefined) return () => DEFAULT_CONFIG
  // zod is slow to load, so only runs that have a Config pay for it.
  const { readConfig } = await import('../../engine/check/config/read.ts')
  return (files) => {
    const exists = (path: string): boolean => files.stat(path) !== undefined
    const result = readConfig(configText(files, file), files.normalize(file), { exists, refusal: files.refusal })
    if ('config' in result) return { ...result.config, file }
    const style = { color: false, readSource: sourceReader(undefined, files) }
    throw new UsageError(`${file} is not a valid Config\n\n${findingsText(result.findings, style)}\n`)
  }
}

/** Loads `explicitFile` (`--config`), or else the Config of the paths. The Config is trusted: it may name any path. */
export const loadConfig = async (paths: readonly string[], explicitFile?: string): Promise<Config> =>
  (await configLoader(explicitFile ?? findConfig(paths)))(diskFiles)
