/** Opens the disk for one run of `kubefold check`: finds the Config, and puts the read gate in front of everything else. */
import type { Config } from '../../engine/check/config/config.ts'
import type { FileTree } from '../../engine/check/sources/file-tree.ts'
import { type Access, openGate } from '../../engine/check/sources/read-gate.ts'
import { type ParsedArgs, UsageError } from '../command.ts'
import { configLoader } from './config.ts'
import { diskFiles } from './files.ts'
import { findConfig } from './find-config.ts'

export interface Input {
  readonly files: FileTree
  readonly config: Config
}

export const valuesOf = (args: ParsedArgs): readonly string[] =>
  args.list('values').flatMap((files) => files.split(','))

function allowedPaths(args: ParsedArgs): readonly string[] {
  const missing = args.list('allow-path').find((path) => !diskFiles.stat(path))
  if (missing !== undefined) throw new UsageError(`--allow-path: there is no file or folder "${missing}"`)
  return args.list('allow-path')
}

/** `others` are further paths to check, such as those of `--each`. */
export async function openInput(args: ParsedArgs, others: readonly string[] = []): Promise<Input> {
  const namedConfig = args.text('config')
  const configFile = namedConfig ?? findConfig(args.positionals)
  const named = [...valuesOf(args), ...(namedConfig === undefined ? [] : [namedConfig])]
  const paths = [...args.positionals, ...others]
  const access: Access = { paths, configFile, named, allowed: allowedPaths(args) }
  return openGate(diskFiles, access, await configLoader(configFile))
}
