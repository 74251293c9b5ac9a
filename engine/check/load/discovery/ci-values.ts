/**
 * A chart keeps the values of its own tests in `ci/*-values.yaml`. Each file gives one more application.
 *
 * Upstream: github.com/helm/chart-testing
 */

import { isFile, isFolder, sortedNames } from '../../model/files/file-tree.ts'
import { join } from '../../model/files/paths.ts'
import type { DiscoveryContext } from '../files/discovery-context.ts'
import { matches } from '../files/exclusions.ts'
import { loadChart } from '../helm/helm.ts'
import { releaseOf, type UnpreparedApplication, unpreparedApplicationOf } from './drafts.ts'
import { excludesOf } from './find.ts'

function ciFilesOf(context: DiscoveryContext, chart: string): readonly string[] {
  const { files } = context
  const folder = join(chart, 'ci')
  const excludes = excludesOf(context, chart)
  const isExcluded = (path: string): boolean =>
    excludes.some((rules) => matches([rules], files.realPath(path), /* isFolder */ false))
  return (isFolder(files, folder) ? sortedNames(files, folder) : [])
    .filter((name) => name.endsWith('-values.yaml'))
    .filter((name) => isFile(files, join(folder, name)) && !isExcluded(join(folder, name)))
}

/**
 * Values that the user chooses, in flags or in the Config, take the place of those for CI.
 *
 * The files are also skipped with `--base` or `--no-ci-values`, and for a chart that is listed under `sources` or that
 * Flux or Argo CD deploys. `--search-values` takes example values from them, but does not start from a whole file.
 *
 * With such a file, a reference to a missing object is only a warning, unless the chart is named on the command line.
 * For a vendored chart, every error with these files is only a warning.
 */
export function ciDraftsOf(
  context: DiscoveryContext,
  { type, path }: UnpreparedApplication,
): readonly UnpreparedApplication[] {
  const { files, options, source } = context
  const release = releaseOf(context)
  if (type !== 'helm' || options.skipsCiValues || source || release.values.length + release.set.length > 0) return []
  return ciFilesOf(context, path).map((name) => {
    const ciValues = join(path, `ci/${name}`)
    const loaded = loadChart(files, path, { ...release, values: [ciValues] })
    return { ...unpreparedApplicationOf(context, 'helm', path, loaded, `${path} (ci/${name})`), ciValues }
  })
}
