/**
 * Finds and loads the base with its Config. The base is given as a git ref, a folder or a dump (the output of
 * `kubectl get -o yaml`).
 */
import { type BaseRequest, type LocatedBase, locateBase } from '../../engine/check/load/base/locate.ts'
import { baseConfigFile, type Current, sourceBase } from '../../engine/check/load/base/revision.ts'
import type { Config } from '../../engine/check/model/applications/config.ts'
import { type FileTree, isFile } from '../../engine/check/model/files/file-tree.ts'
import type { Base } from '../../engine/check/model/results/base.ts'
import { UsageError } from '../arguments/command.ts'
import { repositoryOf } from '../base/repository.ts'
import { printable } from '../process/printable.ts'
import { configLoader } from './config.ts'

export const findBase = (request: BaseRequest): LocatedBase =>
  locateBase({ ...request, repository: repositoryOf(request.disk, request.access.paths) })

/** A change must be able to repair the Config, so one that is not valid in the base is no error. */
async function validConfig(files: FileTree, file: string, name: string): Promise<Config | undefined> {
  const load = await configLoader(file)
  // A file that git cannot supply is an error of the clone, not of the Config.
  if (isFile(files, file)) files.read(file)
  try {
    return load(files)
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    console.error(printable(`kubefold: warning: ${name} is not a valid Config, so the base is loaded with the new one`))
    return undefined
  }
}

/**
 * `namedConfig` is the file of `--config`.
 *
 * The base is rendered with its own version of each `--values` file, and with its own Config if that is valid. Git has
 * no old version of a file that is ignored or outside the repository, so both revisions use the copy on disk.
 */
export async function loadBase(base: LocatedBase, current: Current, namedConfig: string | undefined): Promise<Base> {
  if ('dump' in base) return base
  const file = baseConfigFile(base.files, current.paths, namedConfig)
  const config = file === undefined ? undefined : await validConfig(base.files, file, base.reportedName(file))
  const { workTree: _workTree, ...oldRevision } = base
  return sourceBase(oldRevision, current, config)
}
