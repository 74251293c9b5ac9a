/**
 * Loads the manifests and files of a Check from a file tree: the disk, or the home directory of a simulated terminal.
 */
import { loadApplications } from '../../load/discovery/discover.ts'
import { builtProgramFinder } from '../../load/dockerfiles/built-programs.ts'
import type { SourceOptions } from '../../load/files/discovery-context.ts'
import { isChart } from '../../load/files/source-folders.ts'
import { prepare } from '../../load/prepare/prepare.ts'
import type { SourceConfig } from '../../model/applications/config.ts'
import { type FileTree, isFile, isFolder, requireAllowed } from '../../model/files/file-tree.ts'
import { join, parentOf } from '../../model/files/paths.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { type InputSource, type LoadedManifests, sourcePathOf, withoutChecks } from './inputs.ts'
import { stepFiles } from './step-files.ts'

export { stepFiles }

const RELATIVE = 'The path is relative to the folder of the Check'

/** The start of a message about an entry of `spec.manifests`. */
function contextOf(check: Manifest, index: number): string {
  const { file, line } = check.placeOf(['spec', 'manifests', String(index)])
  return `${file}:${line}: spec.manifests[${index}]: `
}

const notChartText = (path: string): string =>
  `"${path}" is not a chart. Name a folder with a Chart.yaml, or a .tgz archive`

/** An entry of `spec.manifests` with the paths of `files`. It rejects a path that no build can cure. */
function resolveManifestsEntry(files: FileTree, check: Manifest, source: SourceConfig, context: string): SourceConfig {
  const resolve = (written: string): string => {
    const path = join(parentOf(files.normalize(check.place.file)), written)
    requireAllowed(files, path, context)
    return path
  }
  const path = resolve(sourcePathOf(source))
  if (!('chart' in source)) return { ...source, path }
  if (isFile(files, path) && !path.endsWith('.tgz')) files.reject(`${context}${notChartText(path)}`)
  return { ...source, chart: path, values: source.values.map(resolve) }
}

/** Rejects a resolved entry that lacks a file, which a build may generate later. */
function requireFiles(files: FileTree, source: SourceConfig, context: string): void {
  const path = sourcePathOf(source)
  if ('chart' in source && isFolder(files, path) && !isChart(files, path))
    files.reject(`${context}${notChartText(path)}`, 'missing-file')
  const missing = [path, ...('chart' in source ? source.values : [])].find((one) => !files.stat(one))
  if (missing !== undefined)
    files.reject(`${context}there is no file or folder "${missing}". ${RELATIVE}`, 'missing-file')
}

/** `documents` are those of the file that holds `check`. */
export function inputSource(
  files: FileTree,
  check: Manifest,
  documents: readonly Manifest[],
  options: Omit<SourceOptions, 'paths'> = {},
): InputSource {
  const checkPath = files.normalize(check.place.file)
  const preparation = { namespace: options.namespace, variables: options.config?.variables ?? {} }
  // The other documents of the file, with the default namespace and the variables applied as for any input.
  const own = prepare({ manifests: withoutChecks(documents), findings: [], assumptions: [] }, preparation)
  const isOwnFile = (source: SourceConfig): boolean =>
    files.realPath(sourcePathOf(source)) === files.realPath(checkPath)
  const load = (written: readonly SourceConfig[]): LoadedManifests => {
    const sources = written.map((source, index) => resolveManifestsEntry(files, check, source, contextOf(check, index)))
    // `--static` only notes a missing file, so that must not come before an error in a later entry.
    for (const [index, source] of sources.entries()) requireFiles(files, source, contextOf(check, index))
    const applications = loadApplications(
      files,
      sources.filter((source) => !isOwnFile(source)),
      options,
    )
    return {
      manifests: withoutChecks([
        ...(sources.some(isOwnFile) ? own.manifests : []),
        ...applications.flatMap(({ manifests }) => manifests),
      ]),
      findings: applications.flatMap(({ findings }) => findings),
      assumptions: applications.flatMap(({ assumptions }) => assumptions),
      applications,
      releases: applications.filter(({ delivery }) => delivery?.release),
    }
  }
  return { own, load, find: stepFiles(files, checkPath), describe: builtProgramFinder(files, checkPath) }
}
