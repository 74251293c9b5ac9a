/** Implements `kubefold init --check --stdout` in the terminal of the course. The paths in the Check start at the working directory. */
import type { CommandResult } from '../../shell/command.ts'
import { loadSources } from '../load/discovery/discover.ts'
import { builtImageFinder } from '../load/files/built-images.ts'
import { loadEnvironment } from '../load/revision.ts'
import type { FileTree } from '../model/files/file-tree.ts'
import { baseName } from '../model/files/paths.ts'
import { checkNameFrom, rankApplications, sourcesOf } from '../starter-check/sources.ts'
import { generateStarter, starterNotes } from '../starter-check/starter-check.ts'
import { configOf } from './run-options.ts'

export function printFirstCheck(files: FileTree, path: string): CommandResult {
  if (!files.stat(path)) files.reject(`there is no file or folder "${path}"`)
  const config = configOf(files, [path])
  const { applications } = loadSources(files, { paths: [path], config, skipsCiValues: true })
  const [application, ...others] = rankApplications(files, applications)
  if (!application) return files.reject(`"${path}" has no workload in manifests, a kustomization or a chart`)
  const name = checkNameFrom(baseName(files.realPath(application.path)).replace(/\.(ya?ml|json)$/, ''))
  const starter = generateStarter({
    files,
    name,
    file: `${name}-check.yaml`,
    sources: sourcesOf(files, application, applications, []),
    environment: loadEnvironment(files, config, undefined).environment,
    builtImages: builtImageFinder(files)(application.path),
  })
  const choice =
    others.length > 0 ? [`"${application.path}" is the largest application. For another, name its path.`] : []
  return { out: starter.text, err: [...starterNotes(starter), ...choice].map((note) => `${note}\n`).join('') }
}
