/** Recognises a file of Helm values, and the chart that it belongs to, by its place, its name and its top-level keys. */
import { lazy, memoize } from '../../../std/cache.ts'
import { isList, isMap, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import { parseYaml, YAML_LIMIT } from '../../../std/yaml.ts'
import { type FileTree, isFile } from '../../model/files/file-tree.ts'
import { baseName, relative, segmentsOf, sharedDepth } from '../../model/files/paths.ts'
import { chartField, declaredDependencies } from '../charts/chart-dependencies.ts'
import type { ChartFiles } from '../charts/chart-files.ts'
import { fileText } from '../files/text.ts'
import { chartFilesAt, templateTextsOf } from './chart-data-files.ts'
import { type FoundFile, MANIFEST_NAME } from './walk.ts'

export interface ValuesFile {
  /** Undefined if only its name shows that it holds values. */
  readonly chart: string | undefined
  readonly content: 'none' | 'encrypted' | 'values'
}

/** Top-level keys with their values. Null stands for a value that is not known. */
type Keys = ReadonlyMap<string, JsonValue>

/** The keys of a file that does not parse are taken from its lines, because a broken values file must not be overlooked. */
function keysIn(text: string): Keys {
  const parsed = parseYaml(text, { allowsRepeated: true })
  if (!parsed.ok) return new Map([...text.matchAll(/^([\w-]+):/gm)].map(([, key]) => [key!, null]))
  return new Map(isMap(parsed.value) ? Object.entries(parsed.value) : [])
}

/** The top-level keys that a chart knows: the keys of its defaults and schema, those that its templates name, and its dependencies. */
const keysOfChart = memoize((chart: ChartFiles): Keys => {
  const textOf = (name: string): string | undefined => chart.get(name)?.text
  const properties = keysIn(textOf('values.schema.json') ?? '').get('properties')
  const named = [
    ...templateTextsOf(chart).flatMap((text) => [...text.matchAll(/\.Values\.(\w+)/g)].map(([, key]) => key!)),
    ...declaredDependencies(textOf).map(({ name, alias }) => alias ?? name),
    ...(isMap(properties) ? Object.keys(properties) : []),
  ]
  return new Map([...named.map((key) => [key, null] as const), ...keysIn(textOf('values.yaml') ?? '')])
})

const haveSameShape = (a: JsonValue, b: JsonValue): boolean => isList(a) === isList(b) && isMap(a) === isMap(b)

/**
 * The share of the keys that the chart knows, from 0 to 1. `comparesShapes` also requires the same type of collection: a Compose file has
 * `volumes` too, but as a map where a chart has a list.
 */
function shareKnown(keys: Keys, known: Keys, { comparesShapes }: { readonly comparesShapes: boolean }): number {
  const fits = ([key, value]: readonly [string, JsonValue]): boolean => {
    const other = known.get(key)
    if (other === undefined) return false
    return !comparesShapes || other === null || value === null || haveSameShape(other, value)
  }
  // SOPS adds `sops` to any file that it encrypts, and every chart accepts `global`, so these keys say nothing about the chart.
  const significant = [...keys].filter(([key]) => key !== 'sops' && (key !== 'global' || known.has(key)))
  return significant.length === 0 ? 0 : significant.filter(fits).length / significant.length
}

/** A file fits a chart that knows at least half of its top-level keys. */
const MIN_SHARE_KNOWN = 0.5

/** `values-prod.yaml`, `prod.values.yaml` or `values/prod.yaml`. */
const VALUES_NAME = /(^|[/._-])values([._-][^/]*|\/.*)ya?ml$/i

interface InputChart {
  readonly path: string
  readonly keys: Keys
}

/** Among charts that fit equally well, the one whose name is in the file's path wins, and then the nearest. */
function bestChart(
  path: string,
  charts: readonly InputChart[],
  shareOf: (chart: InputChart) => number,
): string | undefined {
  const words = path.split(/[/._]/)
  const ranked = charts
    .map((chart) => ({ chart: chart.path, share: shareOf(chart) }))
    .map((one) => ({
      ...one,
      isNamed: words.some((word) => `-${word}-`.includes(`-${baseName(one.chart)}-`)),
      depth: sharedDepth(segmentsOf(path), segmentsOf(one.chart)),
    }))
    // A template may compute its keys, so one known key is enough in a file that is named after the chart.
    .filter(
      ({ share, chart }) => share >= MIN_SHARE_KNOWN || (share > 0 && baseName(path).split('.')[0] === baseName(chart)),
    )
    .toSorted((a, b) => Number(b.isNamed) - Number(a.isNamed) || b.share - a.share || b.depth - a.depth)
  return ranked[0]?.chart
}

function installableChart(files: FileTree, path: string): InputChart | undefined {
  const chart = chartFilesAt(files, path)
  if (!chart || chartField(chart.get('Chart.yaml')?.text, 'type') === 'library') return undefined
  return { path, keys: keysOfChart(chart) }
}

/** Larger files are data, and are parsed only if they are named like values. */
const MAX_UNNAMED_BYTES = 256 * 1024

function contentOf(text: string, keys: Keys): ValuesFile['content'] {
  if (jsonAtPath(keys.get('sops'), 'mac') !== undefined) return 'encrypted'
  // Without its comments and spaces, an empty file is blank, `---` or `{}`.
  return /^(---|\{\})?$/.test(text.replace(/#.*|\s/g, '')) ? 'none' : 'values'
}

/** A file in the folder of a chart belongs to no other chart, and a name such as `values-prod.yaml` is enough evidence there. */
function valuesFileAt(files: FileTree, file: FoundFile, allCharts: readonly InputChart[]): ValuesFile | undefined {
  const { path, chart: folder } = file
  const isInChart = folder !== undefined
  const hasValuesName = VALUES_NAME.test(isInChart ? relative(folder, path) : path)
  if (files.stat(path)!.size > (hasValuesName ? YAML_LIMIT : MAX_UNNAMED_BYTES)) return undefined
  const charts = isInChart ? allCharts.filter((one) => files.realPath(one.path) === files.realPath(folder)) : allCharts
  if (charts.length === 0 && (isInChart || !hasValuesName)) return undefined
  const text = fileText(files, path)
  const keys = keysIn(text)
  if (keys.has('apiVersion') && keys.has('kind')) return undefined
  const shareOf = (chart: InputChart): number => shareKnown(keys, chart.keys, { comparesShapes: !hasValuesName })
  const chart = hasValuesName && isInChart ? folder : bestChart(path, charts, shareOf)
  return chart !== undefined || hasValuesName ? { chart, content: contentOf(text, keys) } : undefined
}

/** @param chartFolders The charts of the input. They are read only if there is a file to compare with them. */
export function valuesFileFinder(
  files: FileTree,
  chartFolders: () => readonly string[],
): (file: FoundFile) => ValuesFile | undefined {
  const charts = lazy(() => chartFolders().flatMap((path) => installableChart(files, path) ?? []))
  return (file) =>
    MANIFEST_NAME.test(file.path) && isFile(files, file.path) ? valuesFileAt(files, file, charts()) : undefined
}
