/** Renders a chart as `helm install` would on Kubernetes v1.36. */

import { allServed } from '../../api/schema-table.ts'
import { type Chart, loadChart as chartOf, crdFilesOf, type Dependency, readValues } from '../../helm/chart/chart.ts'
import { mergeMaps, type Table } from '../../helm/chart/coalesce.ts'
import { missingDependencies, processDependencies } from '../../helm/chart/dependencies.ts'
import { parseInto, typedValue } from '../../helm/chart/strvals.ts'
import { capabilitiesWith, renderRelease } from '../../helm/render-release.ts'
import { isFault, orFault, orFaultOrLimit } from '../../lang/go-template/fault.ts'
import type { ValueMap } from '../../lang/go-template/values.ts'
import { drawForSeed } from '../../std/draw.ts'
import type { Place } from '../manifests/finding.ts'
import { type Manifest, readManifests } from '../manifests/manifest.ts'
import { containingCrashes, failed, type Loaded } from './application.ts'
import { readArchive, readChart } from './chart-files.ts'
import { type FileTree, isFolder, requireAllowed } from './file-tree.ts'
import { faultFinding, fileAt, missingDependency, placeOfArchived, type Source } from './helm-findings.ts'
import { RENDER_TIME } from './offline-client.ts'
import { join } from './paths.ts'
import { lazyManifest, placeInText, startOf, stepsOf } from './positions.ts'
import { unlessRefused } from './refused-paths.ts'
import { decodeText } from './text.ts'

export interface Release {
  /** Defaults to the name of the chart. */
  readonly name: string | undefined
  readonly namespace: string | undefined
  /** Values files, in the order in which they apply. */
  readonly values: readonly string[]
  readonly set: readonly string[]
  /** Values that a deployer supplies. They apply after the files and before `set`. */
  readonly layers?: readonly ValuesLayer[] | undefined
  /** Custom APIs that `.Capabilities` lists. */
  readonly apiVersions?: readonly string[] | undefined
  /** The field of the deployer that names the chart. A finding that has no line in the repository is reported there. */
  readonly place?: Place | undefined
  readonly skipsCrds?: boolean | undefined
  readonly skipsSchemaValidation?: boolean | undefined
}

export interface ValuesLayer {
  readonly values: ValueMap
  /** The line that sets a value, given its path in `values`. */
  readonly placeOf: (path: readonly string[]) => Place
}

function readGivenValues(files: FileTree, { values, set, layers = [] }: Release): ValueMap {
  const read = (path: string): ValueMap => {
    requireAllowed(files, path, 'the values file ')
    if (files.stat(path)?.isFolder !== false) files.reject(`there is no values file "${path}"`)
    return readValues(decodeText(files.read(path)) ?? '', `failed to parse ${path}`)
  }
  const table = [...values.map(read), ...layers.map((layer) => layer.values)].reduce<ValueMap>(mergeMaps, {}) as Table
  for (const line of set) {
    const problem = orFaultOrLimit(() => parseInto(table, line, typedValue))
    if (isFault(problem)) files.reject(`--set "${line}" is invalid: ${problem.fault}. Write it as key=value`)
  }
  return table
}

/** Replaces each missing dependency with an empty chart, so that Helm's own rules decide whether it is enabled. */
function withPlaceholders(chart: Chart, placeholders: Map<Chart['raw'], Dependency>): Chart {
  const missing = (chart.metadata.dependencies ?? []).filter(({ name }) => missingDependencies(chart).includes(name))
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

function servedVersions(): readonly string[] {
  const names = allServed().flatMap(({ group, version, kind }) => {
    const apiVersion = group ? `${group}/${version}` : version
    return [apiVersion, `${apiVersion}/${kind}`]
  })
  return [...new Set(names)]
}

function renderedManifests(source: Source, chart: Chart, reported: string, text: string): readonly Manifest[] {
  return readManifests(text, reported).manifests.map(({ object }) =>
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

function render(source: Source, chart: Chart, values: ValueMap, release: Release): Loaded {
  const { name, namespace, apiVersions = [], skipsCrds, skipsSchemaValidation = false } = release
  const releaseName =
    name ??
    chart.metadata.name
      .toLowerCase()
      .replace(/[^a-z0-9]+/g, '-')
      .slice(0, 53)
  const result = renderRelease(chart, {
    release: { name: releaseName, namespace: namespace ?? 'default', revision: 1, isUpgrade: false },
    values,
    skipsSchemaValidation,
    environment: {
      draw: drawForSeed(1),
      nowUnix: RENDER_TIME,
      capabilities: capabilitiesWith('v1.36.0', [...servedVersions(), ...apiVersions]),
      lookup: () => ({}),
    },
  })
  const definitions = (skipsCrds ? [] : crdFilesOf(result.chart)).map(([path, text]) =>
    definitionManifests(source, chart, path, text),
  )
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

export type LoadedChart = Loaded & {
  readonly fileCount: number
  /** Custom APIs that the templates asked `.Capabilities` for and did not find. */
  readonly missedApiVersions?: readonly string[]
}

/** Loads a chart from a folder or a .tgz archive. */
export function loadChart(files: FileTree, path: string, release: Release): LoadedChart {
  const head = isFolder(files, path) ? join(path, 'Chart.yaml') : path
  return {
    fileCount: 1,
    ...unlessRefused(files, startOf(head), (watched) => readAndRender(watched, path, head, release)),
  }
}

function readAndRender(files: FileTree, path: string, head: string, release: Release): LoadedChart {
  const hasValues = release.values.length + release.set.length > 0 || release.layers !== undefined
  let source: Source = { path, files: new Map(), head }
  let chart: Chart | undefined
  const loaded = orFaultOrLimit((): Loaded => {
    source = { path, head, files: head === path ? readArchive(files, path) : readChart(files, path) }
    const values = readGivenValues(files, release)
    const placeholders = new Map<Chart['raw'], Dependency>()
    const texts = Object.fromEntries([...source.files].map(([name, { text }]) => [name, text]))
    chart = withPlaceholders(chartOf(texts), placeholders)
    const enabled = placeholders.size > 0 ? allCharts(processDependencies(chart, values)) : []
    const missing = new Set(enabled.flatMap(({ raw }) => placeholders.get(raw) ?? []))
    if (missing.size > 0) return failed([...missing].map((dependency) => missingDependency(source, dependency)))
    const result = orFault(() => containingCrashes(head, () => render(source, chart!, values, release)))
    if (!isFault(result)) return result
    // A disabled dependency still provides named templates and default values, so its absence may be the cause.
    const mayExplain = placeholders.size > 0 && /no template|nil pointer/.test(result.fault)
    if (mayExplain) return failed([...placeholders.values()].map((dependency) => missingDependency(source, dependency)))
    return failed([faultFinding(source, chart, hasValues, result.fault)])
  })
  const fileCount = [...source.files].filter(
    ([name, file]) => file.source && /(^|\/)(templates|crds)\/|^(Chart|values)\.yaml$/.test(name),
  ).length
  return { ...(isFault(loaded) ? failed([faultFinding(source, chart, hasValues, loaded.fault)]) : loaded), fileCount }
}
