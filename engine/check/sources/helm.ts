/** Renders a chart as `helm install` would on Kubernetes v1.36, and maps objects and errors back to its templates. */
import { allServed } from '../../api/schema-table.ts'
import { type Chart, chartOf, type Dependency, definitionsOf, readValues } from '../../helm/chart/chart.ts'
import { missingParts, withWantedParts } from '../../helm/chart/parts.ts'
import { setInto, typedValue } from '../../helm/chart/set.ts'
import { merged, type Table } from '../../helm/chart/tables.ts'
import { capabilitiesWith, rendered } from '../../helm/render-release.ts'
import { drawing } from '../../std/draw.ts'
import { isFault, orFault } from '../../std/go-template/fault.ts'
import type { ValueMap } from '../../std/go-template/values.ts'
import { isMap, treeAt } from '../../std/tree.ts'
import { parseYaml } from '../../std/yaml.ts'
import type { Finding, Place } from '../manifests/finding.ts'
import { type Manifest, readManifests } from '../manifests/manifest.ts'
import { failed, type Loaded, notChecked } from './application.ts'
import { type ChartFile, type ChartFiles, chartField, readArchive, readChart } from './chart-files.ts'
import { type FileTree, isFile, isFolder } from './file-tree.ts'
import { RENDER_TIME } from './offline-client.ts'
import { join } from './paths.ts'
import { lazyManifest, placeInText, placeOfTexts, startOf, stepsOf } from './positions.ts'
import { textOf } from './text.ts'

export interface Release {
  /** Defaults to the name of the chart. */
  readonly name: string | undefined
  readonly namespace: string | undefined
  /** Values files, in the order in which they apply. */
  readonly values: readonly string[]
  readonly set: readonly string[]
}

const RULE = 'helm-render'

interface Source {
  readonly path: string
  readonly files: ChartFiles
  /** Chart.yaml, or the archive. */
  readonly head: string
}

function readGivenValues(files: FileTree, { values, set }: Release): ValueMap {
  const read = (path: string): ValueMap => {
    if (!isFile(files, path)) files.reject(`there is no values file "${path}"`)
    return readValues(textOf(files, path), `failed to parse ${path}`)
  }
  const table = values.map(read).reduce<ValueMap>(merged, {}) as Table
  for (const line of set) {
    const problem = orFault(() => setInto(table, line, typedValue))
    if (isFault(problem)) files.reject(`--set "${line}" is invalid: ${problem.fault}. Write it as key=value`)
  }
  return table
}

/** Replaces each missing dependency with an empty chart, so that Helm's own rules decide whether it is enabled. */
function withPlaceholders(chart: Chart, placeholders: Map<Chart['raw'], Dependency>): Chart {
  const missing = (chart.metadata.dependencies ?? []).filter(({ name }) => missingParts(chart).includes(name))
  const empty = missing.map((dependency) => {
    const placeholder = chartOf({ 'Chart.yaml': `{name: ${JSON.stringify(dependency.name)}, version: 0.0.0}` })
    placeholders.set(placeholder.raw, dependency)
    return placeholder
  })
  const dependencies = chart.metadata.dependencies?.map((one) =>
    missing.includes(one) ? { ...one, version: '*' } : one,
  )
  const parts = [...chart.parts.map((part) => withPlaceholders(part, placeholders)), ...empty]
  return { ...chart, metadata: { ...chart.metadata, ...(dependencies && { dependencies }) }, parts }
}

const allCharts = (chart: Chart): readonly Chart[] => [chart, ...chart.parts.flatMap(allCharts)]

/** The outermost Chart.yaml or requirements.yaml on disk that lists a dependency. */
function declaringFile(files: ChartFiles, name: string): ChartFile | undefined {
  const heads = [...files].filter(([path, { source }]) => source && /(^|\/)(Chart|requirements)\.yaml$/.test(path))
  const declares = ({ text }: ChartFile): boolean =>
    [chartField(text, 'dependencies')].flat().some((entry) => treeAt(entry, 'name') === name)
  return heads
    .sort(([a], [b]) => a.split('/').length - b.split('/').length)
    .map(([, file]) => file)
    .find(declares)
}

function missingDependency({ path, files, head }: Source, { name, repository = '' }: Dependency): Finding {
  const owner = declaringFile(files, name)
  const place = placeOfTexts(owner?.source ?? head, owner?.text ?? '', ['dependencies:', name])
  if (repository === '' || repository.startsWith('file://')) {
    const message = `dependency "${name}" is not in ${repository || 'charts/'}`
    return { severity: 'error', rule: RULE, place, message, fix: 'Correct its repository, or add the chart there.' }
  }
  const message = `dependency "${name}" (${repository}) is not in charts/ and kubefold does not use the network, so ${path} was not checked`
  return notChecked(
    RULE,
    place,
    message,
    `Run "helm dependency build ${owner?.source ? join(owner.source, '..') : path}", then check again.`,
  )
}

/** Finds a file by the path under which Helm reports it: `web/charts/ALIAS/templates/service.yaml`. */
function fileAt({ files }: Source, chart: Chart | undefined, reported: string): ChartFile | undefined {
  const [, subcharts = '', inner = ''] = /^[^/]+\/((?:charts\/[^/]+\/)*)(.*)$/.exec(reported) ?? []
  const names = subcharts.split('/').filter((_, index) => index % 2 === 1)
  const owner = names.reduce((above, name) => {
    const real = above?.metadata.dependencies?.find(({ alias }) => alias === name)?.name ?? name
    return above?.parts.find(({ metadata }) => metadata.name === real)
  }, chart)
  const isOwners = (path: string, { text }: ChartFile): boolean =>
    path.endsWith(`/${inner}`) &&
    text === owner?.raw[inner] &&
    files.get(`${path.slice(0, -inner.length)}Chart.yaml`)?.text === owner.raw['Chart.yaml']
  return names.length === 0 ? files.get(inner) : [...files].find(([path, file]) => isOwners(path, file))?.[1]
}

/** A template in an archive has no line of its own on disk, so the dependency's entry stands for it. */
function placeOfArchived({ files, head }: Source, reported: string): Place {
  const name = /^[^/]+\/charts\/([^/]+)/.exec(reported)?.[1] ?? ''
  const text = files.get('Chart.yaml')?.source ? files.get('Chart.yaml')!.text : ''
  return placeOfTexts(head, text, ['dependencies:', name])
}

function placeOfFault(source: Source, chart: Chart | undefined, fault: string): Place {
  const templates = [...fault.matchAll(/([\w.-]+\/(?:charts\/[^/\s]+\/)*templates\/[^\s:)"]+)(?::(\d+))?(?::(\d+))?/g)]
  const [, reported, line, column] = templates.findLast((match) => match[2]) ?? templates[0] ?? []
  const yamlLine = Number(/yaml: line (\d+)/.exec(fault)?.[1] ?? 1)
  if (reported === undefined) {
    const given = /^failed to parse (.*?): cannot/.exec(fault)?.[1]
    const values = /values\.yaml|values don't meet/.test(fault) ? source.files.get('values.yaml')?.source : undefined
    return startOf(given ?? values ?? source.head, yamlLine)
  }
  const file = fileAt(source, chart, reported)
  if (!file?.source) return placeOfArchived(source, reported)
  const lastLine = file.text.trimEnd().split('\n').length
  return { file: file.source, line: Math.min(Number(line ?? yamlLine), lastLine), column: Number(column ?? 0) + 1 }
}

function faultFinding(source: Source, chart: Chart | undefined, release: Release, fault: string): Finding {
  const place = placeOfFault(source, chart, fault)
  const lines = fault
    .replace(/^execution error at \(.*?\): /, '')
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean)
  const isTrace = /^\S+:\d+(:\d+)?$/.test(lines[0] ?? '')
  const [cause, because] = isTrace ? [lines.at(-1), lines.slice(0, -1)] : [lines[0], lines.slice(1)]
  const details = because.length > 0 ? { because } : {}
  const needsValues = /^(execution error at|values don't meet)/.test(fault)
  const fix = 'Pass the values with --values FILE or --set KEY=VALUE, or list them under "sources" in kubefold.yaml.'
  if (fault.startsWith('chart requires kubeVersion'))
    return notChecked(
      RULE,
      place,
      `${source.path} was not checked: ${cause}`,
      'Widen kubeVersion if the chart supports v1.36.',
    )
  if (needsValues && release.values.length + release.set.length === 0)
    return {
      ...notChecked(RULE, place, `${source.path} was not checked, because it needs values: ${cause}`, fix),
      ...details,
    }
  const message = `Helm cannot render ${source.path}: ${cause}`
  return { severity: 'error', rule: RULE, place, message, ...details, ...(needsValues && { fix }) }
}

function servedVersions(): readonly string[] {
  const names = allServed().flatMap(({ group, version, kind }) => {
    const apiVersion = group ? `${group}/${version}` : version
    return [apiVersion, `${apiVersion}/${kind}`]
  })
  return [...new Set(names)]
}

function renderedManifests(source: Source, chart: Chart, reported: string, text: string): readonly Manifest[] {
  const read = readManifests(text, reported)
  const fallback = read.manifests.length === 0 ? parseYaml(text, { allowsRepeated: true }) : undefined
  // Helm accepts repeated keys and keeps the last value.
  const objects = fallback?.ok && isMap(fallback.value) ? [fallback.value] : read.manifests.map(({ object }) => object)
  return objects.map((object) =>
    lazyManifest(object, (path, word) => {
      const file = fileAt(source, chart, reported)
      if (!file?.source) return placeOfArchived(source, reported)
      return placeInText(file.source, file.text, object, stepsOf(object, path), word)
    }),
  )
}

function definitionManifests(source: Source, chart: Chart, reported: string, text: string): Loaded {
  const file = fileAt(source, chart, reported)?.source
  const { manifests, findings } = readManifests(text, file ?? source.head)
  const archived = (): readonly Manifest[] =>
    manifests.map(({ object }) => lazyManifest(object, () => placeOfArchived(source, reported)))
  return { manifests: file ? manifests : archived(), findings, assumptions: [] }
}

function render(source: Source, chart: Chart, values: ValueMap, { name, namespace }: Release): Loaded {
  const releaseName =
    name ??
    chart.metadata.name
      .toLowerCase()
      .replace(/[^a-z0-9]+/g, '-')
      .slice(0, 53)
  const result = rendered(chart, {
    release: { name: releaseName, namespace: namespace ?? 'default', revision: 1, isUpgrade: false },
    values,
    surroundings: {
      draw: drawing(1),
      nowUnix: RENDER_TIME,
      capabilities: capabilitiesWith('v1.36.0', servedVersions()),
      lookup: () => ({}),
    },
  })
  const definitions = definitionsOf(result.chart).map(([path, text]) => definitionManifests(source, chart, path, text))
  const hooks = (isEarly: boolean): readonly Manifest[] =>
    result.hooks
      .filter(({ events }) => events.includes('pre-install') === isEarly)
      .toSorted((a, b) => (a.weight ?? 0) - (b.weight ?? 0))
      .flatMap(({ path, manifest }) => renderedManifests(source, chart, path, manifest))
  const regular = result.manifests.flatMap(({ path, text }) => renderedManifests(source, chart, path, text))
  const crds = definitions.flatMap(({ manifests }) => manifests)
  return {
    manifests: [...crds, ...hooks(true), ...regular, ...hooks(false)],
    findings: definitions.flatMap(({ findings }) => findings),
    assumptions: [],
  }
}

/** Loads a chart from a folder or a .tgz archive. */
export function loadChart(files: FileTree, path: string, release: Release): Loaded & { readonly fileCount: number } {
  const head = isFolder(files, path) ? join(path, 'Chart.yaml') : path
  let source: Source = { path, files: new Map(), head }
  let chart: Chart | undefined
  const loaded = orFault((): Loaded => {
    source = { path, head, files: head === path ? readArchive(files, path) : readChart(files, path) }
    const values = readGivenValues(files, release)
    const placeholders = new Map<Chart['raw'], Dependency>()
    const texts = Object.fromEntries([...source.files].map(([name, { text }]) => [name, text]))
    chart = withPlaceholders(chartOf(texts), placeholders)
    const enabled = placeholders.size > 0 ? allCharts(withWantedParts(chart, values)) : []
    const missing = new Set(enabled.flatMap(({ raw }) => placeholders.get(raw) ?? []))
    if (missing.size > 0) return failed([...missing].map((dependency) => missingDependency(source, dependency)))
    const result = orFault(() => render(source, chart!, values, release))
    if (!isFault(result)) return result
    // A disabled dependency still provides named templates and default values, so its absence may be the cause.
    const mayExplain = placeholders.size > 0 && /no template|nil pointer/.test(result.fault)
    if (mayExplain) return failed([...placeholders.values()].map((dependency) => missingDependency(source, dependency)))
    return failed([faultFinding(source, chart, release, result.fault)])
  })
  const fileCount = [...source.files].filter(
    ([name, file]) => file.source && /(^|\/)(templates|crds)\/|^(Chart|values)\.yaml$/.test(name),
  ).length
  return { ...(isFault(loaded) ? failed([faultFinding(source, chart, release, loaded.fault)]) : loaded), fileCount }
}
