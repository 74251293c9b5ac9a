/**
 * Reads and parses a chart once, however many releases use it.
 *
 * A dependency is unfetched if Chart.yaml declares it and the chart does not contain it. An empty chart, its placeholder, takes its place.
 */

import { type Chart, loadChart as chartOf, type Dependency } from '../../../helm/chart/chart.ts'
import { missingDependencies } from '../../../helm/chart/dependencies.ts'
import { lazy } from '../../../std/cache.ts'
import { type FileTree, isFolder } from '../../model/files/file-tree.ts'
import { join } from '../../model/files/paths.ts'
import type { ChartSource } from '../../model/files/remote-source.ts'
import { ask, type Query } from '../../queries/store.ts'
import { fileText } from '../files/text.ts'
import { dependencySources } from './chart-dependencies.ts'
import { type ChartFiles, readArchive, readChart, textsOf } from './chart-files.ts'

/** An unfetched dependency. `source` says where it can be downloaded, if that is known. */
export interface MissingDependency {
  readonly dependency: Dependency
  readonly source: ChartSource | undefined
}

export interface ParsedChart {
  readonly chart: Chart
  /**
   * The unfetched dependencies, by the `raw` files of their placeholders. Helm's steps copy a `Chart` but keep its `raw` object, so
   * `unfetched.has(subchart.raw)` still recognises a placeholder afterwards.
   */
  readonly unfetched: ReadonlyMap<Chart['raw'], MissingDependency>
}

export interface ReadChart {
  readonly files: ChartFiles
  /** Returns the parsed chart. It throws a `TemplateError` if the chart is invalid. */
  readonly parsed: () => ParsedChart
}

/** Gives each unfetched dependency a placeholder, so that Helm's own rules decide whether it is enabled, and adds it to `unfetched`. */
function withPlaceholders(chart: Chart, unfetched: Map<Chart['raw'], MissingDependency>): Chart {
  const declared = chart.metadata.dependencies ?? []
  const names = missingDependencies(chart)
  const unfetchedHere = declared.filter(({ name }) => names.includes(name))
  const sources = unfetchedHere.length > 0 ? dependencySources((name) => chart.raw[name]) : []
  const placeholders = [...new Set(names)].map((name) => {
    const index = declared.findIndex((dependency) => dependency.name === name)
    const placeholder = chartOf({ 'Chart.yaml': `{name: ${JSON.stringify(name)}, version: 0.0.0}` })
    unfetched.set(placeholder.raw, { dependency: declared[index]!, source: sources[index] })
    return placeholder
  })
  // The range `*` accepts the version 0.0.0 of the placeholder.
  const dependencies = chart.metadata.dependencies?.map((dependency) =>
    unfetchedHere.includes(dependency) ? { ...dependency, version: '*' } : dependency,
  )
  const subcharts = [...chart.subcharts.map((part) => withPlaceholders(part, unfetched)), ...placeholders]
  return { ...chart, metadata: { ...chart.metadata, ...(dependencies && { dependencies }) }, subcharts }
}

function parseChartFiles(files: ChartFiles): ParsedChart {
  const unfetched = new Map<Chart['raw'], MissingDependency>()
  return { chart: withPlaceholders(chartOf(textsOf(files)), unfetched), unfetched }
}

function readChartOrArchive(tree: FileTree, path: string): ChartFiles {
  if (!isFolder(tree, path)) return readArchive(tree, path)
  const files = readChart(tree, path)
  // The file tree records ordinary reads to learn which files are used, for example by a Flux or Argo CD object. `readChart` only
  // scans, which does not count, so the main files are read again. Their text is not needed.
  const chartYamls = [...files.values()].flatMap(({ source }) => (source?.endsWith('Chart.yaml') ? source : []))
  for (const file of [join(path, 'values.yaml'), ...chartYamls]) fileText(tree, file)
  return files
}

const withParser = (files: ChartFiles): ReadChart => ({ files, parsed: lazy(() => parseChartFiles(files)) })

const CHART: Query<{ readonly files: FileTree }, string, ReadChart> = {
  name: 'chart',
  subjectOf: (path) => path,
  compute: ({ files }, path) => withParser(readChartOrArchive(files, path)),
  isShared: true,
}

/** Reads a chart from a folder or a .tgz archive. */
export const cachedChart = (files: FileTree, path: string): ReadChart => ask(files.queries, CHART, { files }, path)
