/** Reads the files of a chart, with its vendored and `file://` dependencies, and remembers where each came from. */

import { unpackChart } from '../../helm/archive.ts'
import { type Dependency, parseHelmignore } from '../../helm/chart/chart.ts'
import { BYTES_PER_CHART, BYTES_PER_ENTRY, CHART_BYTES } from '../../helm/chart/limits.ts'
import { type Budget, newBudget, spend } from '../../std/budget.ts'
import { isList, isMap, jsonAtPath } from '../../std/json-value.ts'
import { parseYaml, YAML_LIMIT } from '../../std/yaml.ts'
import { type FileTree, isFolder, sortedNames } from './file-tree.ts'
import { join } from './paths.ts'
import { decodeText, textOf } from './text.ts'
import { isChart } from './walk.ts'

export interface ChartFile {
  readonly text: string
  /** The file on disk; undefined for a member of an archive. */
  readonly source?: string
}

/** By path within the chart. Dependencies are unpacked under `charts/`. */
export type ChartFiles = ReadonlyMap<string, ChartFile>

const ARCHIVE = /^charts\/[^/]+\.tgz$/

export function chartField(text: string | undefined, field: string): unknown {
  const parsed = parseYaml(text ?? '', { allowsRepeated: true })
  return parsed.ok ? jsonAtPath(parsed.value, field) : undefined
}

function dependenciesOf(chart: ChartFiles): readonly Dependency[] {
  const lists = ['Chart.yaml', 'requirements.yaml'].map((name) => chartField(chart.get(name)?.text, 'dependencies'))
  return (lists.find(isList) ?? []).flatMap((item) => (isMap(item) ? (item as Dependency) : []))
}

const localPath = (folder: string, { repository }: Dependency): string | undefined =>
  String(repository).startsWith('file://') ? join(folder, String(repository).slice('file://'.length)) : undefined

/** The folders of the `file://` dependencies of a chart. */
export function localDependencies(files: FileTree, folder: string): readonly string[] {
  const heads = ['Chart.yaml', 'requirements.yaml'].map(
    (name) => [name, { text: textOf(files, join(folder, name)) }] as const,
  )
  return dependenciesOf(new Map(heads)).flatMap((dependency) => localPath(folder, dependency) ?? [])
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

/** Throws a template fault if an archive is damaged. `parents` holds the real paths of the folders that led here. */
export function readChart(
  files: FileTree,
  folder: string,
  parents: readonly string[] = [],
  size: Budget = newBudget(CHART_BYTES),
): ChartFiles {
  spend(size, BYTES_PER_CHART)
  const chart = new Map<string, ChartFile>()
  const isIgnored = parseHelmignore(textOf(files, join(folder, '.helmignore')))
  const visit = (inner: string, above: readonly string[]): void => {
    const chain = [...above, files.realPath(join(folder, inner))]
    for (const name of sortedNames(files, join(folder, inner))) {
      const path = join(inner, name)
      const source = join(folder, path)
      if (name === '.git' || name === 'node_modules' || (files.refusal?.(source) && isIgnored(path, true))) continue
      const info = files.stat(source)
      if (!info || info.isSpecial || isIgnored(path, info.isFolder)) continue
      if (info.isFolder && chain.includes(files.realPath(source))) continue
      spend(size, BYTES_PER_ENTRY + (info.isFolder || info.size > YAML_LIMIT ? 0 : info.size))
      if (inner === 'charts' && isChart(files, source)) addSubchart(chart, path, readChart(files, source, chain, size))
      else if (info.isFolder) visit(path, chain)
      else if (ARCHIVE.test(path)) addSubchart(chart, path.replace(/\.tgz$/, ''), readArchive(files, source, size))
      else if (info.size <= YAML_LIMIT) chart.set(path, { text: decodeText(files.read(source)) ?? '', source })
    }
  }
  visit('.', parents)
  const chain = [...parents, files.realPath(folder)]
  for (const dependency of dependenciesOf(chart)) {
    const path = localPath(folder, dependency)
    if (path === undefined || !isFolder(files, path) || chain.includes(files.realPath(path))) continue
    if (!subchartNames(chart).includes(dependency.name))
      addSubchart(chart, `charts/${dependency.name}`, readChart(files, path, chain, size))
  }
  return chart
}
