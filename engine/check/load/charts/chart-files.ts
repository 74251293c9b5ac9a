/**
 * Reads the files of a chart, with its vendored, `file://` and fetched dependencies, and remembers where each came from. `size` is the
 * budget of bytes that a chart and its dependencies may have together.
 */
import { unpackChart } from '../../../helm/archive.ts'
import { type Dependency, parseHelmignore } from '../../../helm/chart/chart.ts'
import { BYTES_PER_CHART, BYTES_PER_ENTRY, CHART_BYTES } from '../../../helm/chart/limits.ts'
import { type Budget, newBudget, spend } from '../../../std/budget.ts'
import { memoize } from '../../../std/cache.ts'
import { YAML_LIMIT } from '../../../std/yaml.ts'
import type { ChartFile } from '../../model/applications/helm-release.ts'
import { type FileTree, isFolder, sortedNames } from '../../model/files/file-tree.ts'
import { join } from '../../model/files/paths.ts'
import { isRemotePath } from '../../model/files/remote-source.ts'
import { confinedTo, downloadedCopyOf, downloadOf } from '../files/remote-parts.ts'
import { isChart } from '../files/source-folders.ts'
import { decodeText, fileText } from '../files/text.ts'
import { chartField, declaredDependencies, dependencySources } from './chart-dependencies.ts'

/** By path within the chart. Dependencies are unpacked under `charts/`. */
export type ChartFiles = ReadonlyMap<string, ChartFile>

/** The text of each file by its path, as plain data. */
export const textsOf: (files: ChartFiles) => Readonly<Record<string, string>> = memoize((files: ChartFiles) =>
  Object.fromEntries([...files].map(([name, { text }]) => [name, text])),
)

const ARCHIVE = /^charts\/[^/]+\.tgz$/

export { chartField }

const localPath = (folder: string, { repository }: Dependency): string | undefined =>
  String(repository).startsWith('file://') ? join(folder, String(repository).slice('file://'.length)) : undefined

/** The folders of the `file://` dependencies of a chart. */
export function localDependencies(files: FileTree, folder: string): readonly string[] {
  return declaredDependencies((name) => fileText(files, join(folder, name))).flatMap(
    (dependency) => localPath(folder, dependency) ?? [],
  )
}

export function readArchive(files: FileTree, path: string, size?: Budget): ChartFiles {
  return new Map(
    Object.entries(unpackChart(path, files.read(path), size).files).map(([name, text]) => [name, { text }]),
  )
}

function addSubchart(chart: Map<string, ChartFile>, folder: string, subchart: ChartFiles): void {
  for (const [name, file] of subchart) chart.set(`${folder}/${name}`, file)
}

const subchartNames = (chart: ChartFiles): readonly unknown[] =>
  [...chart].flatMap(([path, { text }]) =>
    /^charts\/[^/]+\/Chart\.yaml$/.test(path) ? [chartField(text, 'name')] : [],
  )

/** Returns the names and folders of the dependencies that are not vendored. It requests all remote ones, so that they download together. */
function dependencyFolders(
  files: FileTree,
  folder: string,
  chart: ChartFiles,
): readonly (readonly [name: string, folder: string])[] {
  const textIn = (name: string): string | undefined => chart.get(name)?.text
  const vendored = subchartNames(chart)
  const sources = dependencySources(textIn)
  return declaredDependencies(textIn).flatMap((dependency, index) => {
    if (vendored.includes(dependency.name)) return []
    const local = localPath(folder, dependency)
    const source = sources[index]
    const path = local !== undefined && isFolder(files, local) ? local : source && downloadedCopyOf(files, source)
    return path === undefined ? [] : [[dependency.name, path] as const]
  })
}

function chartFileOf(bytes: Uint8Array): ChartFile {
  const text = decodeText(bytes)
  return text === undefined ? { text: '', binary: bytes } : { text }
}

type FolderEntryInfo = NonNullable<ReturnType<FileTree['stat']>>

/**
 * Reads the files in a chart's folder that .helmignore does not exclude, with the subcharts in charts/.
 *
 * @param files The part of `tree` that the chart may read.
 */
function readFolder(
  tree: FileTree,
  files: FileTree,
  folder: string,
  parents: readonly string[],
  size: Budget,
): Map<string, ChartFile> {
  const chart = new Map<string, ChartFile>()
  const isEditable = !isRemotePath(folder)
  const isIgnored = parseHelmignore(fileText(files, join(folder, '.helmignore')))
  const isIgnoredAsFolder = (path: string): boolean => isIgnored(path, true)
  /** Undefined for an entry that is left out. `ancestors` are the real paths of the folders around it, to which a link may lead back. */
  const infoIfIncluded = (path: string, name: string, ancestors: readonly string[]): FolderEntryInfo | undefined => {
    const source = join(folder, path)
    if (name === '.git' || name === 'node_modules') return undefined
    // Reading a refused path would be reported, although the chart does not need it.
    if (files.refusal?.(source) && isIgnoredAsFolder(path)) return undefined
    const info = files.stat(source)
    if (!info || info.isSpecial || isIgnored(path, info.isFolder)) return undefined
    return info.isFolder && ancestors.includes(files.realPath(source)) ? undefined : info
  }
  const addFile = (path: string, info: FolderEntryInfo): void => {
    const source = join(folder, path)
    if (ARCHIVE.test(path)) addSubchart(chart, path.replace(/\.tgz$/, ''), readArchive(files, source, size))
    else if (info.size <= YAML_LIMIT)
      chart.set(path, { ...chartFileOf(files.read(source, 'scan')), ...(isEditable && { source }) })
  }
  const addFolder = (inner: string, above: readonly string[]): void => {
    const ancestors = [...above, files.realPath(join(folder, inner))]
    for (const name of sortedNames(files, join(folder, inner))) {
      const path = join(inner, name)
      const info = infoIfIncluded(path, name, ancestors)
      if (!info) continue
      spend(size, bytesToRead(info))
      const source = join(folder, path)
      if (inner === 'charts' && isChart(files, source))
        addSubchart(chart, path, readChart(tree, source, ancestors, size))
      else if (info.isFolder) addFolder(path, ancestors)
      else addFile(path, info)
    }
  }
  addFolder('.', parents)
  return chart
}

const bytesToRead = ({ isFolder, size }: FolderEntryInfo): number =>
  BYTES_PER_ENTRY + (isFolder || size > YAML_LIMIT ? 0 : size)

/** Reads a chart's files. It throws a `TemplateError` if an archive is damaged. `parents` holds the real paths of the parent charts. */
export function readChart(
  tree: FileTree,
  folder: string,
  parents: readonly string[] = [],
  size: Budget = newBudget(CHART_BYTES),
): ChartFiles {
  spend(size, BYTES_PER_CHART)
  const files = isRemotePath(folder) ? confinedTo(tree, [downloadOf(folder)]) : tree
  const chart = readFolder(tree, files, folder, parents, size)
  const ancestors = [...parents, files.realPath(folder)]
  const added = new Set<string>()
  for (const [name, path] of dependencyFolders(files, folder, chart)) {
    const key = `${name} ${path}`
    if (!isFolder(tree, path) || ancestors.includes(tree.realPath(path)) || added.has(key)) continue
    added.add(key)
    // Aliases may use several versions of one chart.
    const inner = chart.has(`charts/${name}/Chart.yaml`) ? `${name}-${added.size}` : name
    addSubchart(chart, `charts/${inner}`, readChart(tree, path, ancestors, size))
  }
  return chart
}
