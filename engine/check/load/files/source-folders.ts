/** Recognises the folders that hold a kustomization or a Helm chart. */
import { type FileTree, isFile } from '../../model/files/file-tree.ts'
import { baseName, join, parentOf } from '../../model/files/paths.ts'
import { fileText } from './text.ts'

/** On a file system that ignores case, `chart.yaml` may be an ordinary manifest. Unlike a Chart.yaml, that has a `kind`. */
export const isChart = (files: FileTree, folder: string): boolean =>
  isFile(files, join(folder, 'Chart.yaml')) && !/^kind:/m.test(fileText(files, join(folder, 'Chart.yaml')))

export const KUSTOMIZATION_FILES: readonly string[] = ['kustomization.yaml', 'kustomization.yml', 'Kustomization']

export function kustomizationFile(files: FileTree, folder: string): string | undefined {
  const name = KUSTOMIZATION_FILES.find((one) => isFile(files, join(folder, one)))
  return name && join(folder, name)
}

/** The chart that a template, a values file or a Chart.yaml belongs to. */
export function owningChart(files: FileTree, path: string): string | undefined {
  if (/^(Chart|values.*)\.yaml$/.test(baseName(path)) && isChart(files, parentOf(path))) return parentOf(path)
  // How many segments follow the innermost `templates` folder in the path. The chart is the folder above that one.
  const depth = files.realPath(path).split('/').reverse().indexOf('templates')
  const folder = join(path, '../'.repeat(depth + 1))
  return depth >= 0 && isChart(files, folder) ? folder : undefined
}
