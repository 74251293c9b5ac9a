/**
 * Hides the files of a chart that `spec.ignore` of its OCIRepository removes.
 *
 * Left out: the default patterns, and `.sourceignore` files in the chart.
 */

import { jsonTextAt } from '../../../std/json-value.ts'
import { type FileTree, isFolder } from '../../model/files/file-tree.ts'
import { join } from '../../model/files/paths.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { namesBelow } from './artifact.ts'
import { chartYamlIn } from './chart-version.ts'
import { optionalTextAt } from './objects.ts'
import { parseSourceIgnore } from './source-ignore.ts'

export function ociChartFiles(files: FileTree, ociRepository: Manifest, chartFolder: string): FileTree {
  const patterns = optionalTextAt(ociRepository, 'spec', 'ignore')
  if (!patterns || optionalTextAt(ociRepository, 'spec', 'layerSelector', 'operation') === 'copy') return files
  const rules = parseSourceIgnore(patterns, 'spec.ignore of the source')
  // In the layer, the files are in a folder with the name of the chart.
  const folderInLayer = jsonTextAt(chartYamlIn(files, chartFolder), 'name')
  const isIgnored = (path: string): boolean => {
    const names = namesBelow(files, chartFolder, path)
    if (!names || isFolder(files, path)) return false
    const deciding = rules.findLast(({ covers }) => covers([folderInLayer, ...names], /* isFolder */ false))
    return deciding !== undefined && !deciding.isNegated
  }
  return {
    ...files,
    stat: (path) => (isIgnored(path) ? undefined : files.stat(path)),
    list: (path) => files.list(path).filter((name) => !isIgnored(join(path, name))),
    // Charts are cached by the identity of this function, so it is wrapped: another release may use the whole chart.
    realPath: (path) => files.realPath(path),
  }
}
