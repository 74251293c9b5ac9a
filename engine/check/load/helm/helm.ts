/**
 * Loads a chart as `helm install` would: reads it, merges its values, renders it, and reports the values that it does not use.
 *
 * A `Revision` is a revision of the Helm release, not of the repository.
 */

import { type Chart, isLibrary } from '../../../helm/chart/chart.ts'
import { mergeMaps } from '../../../helm/chart/coalesce.ts'
import { catchTemplateOrLimitError, isTemplateError } from '../../../lang/go-template/errors.ts'
import { toJson, type ValueMap } from '../../../lang/go-template/values.ts'
import { evictableLazy, lazy } from '../../../std/cache.ts'
import { helmRenderRule } from '../../findings/helm/helm-render.ts'
import { createFinding } from '../../findings/rule.ts'
import { failedLoad, type SourceLoadResult } from '../../model/applications/application.ts'
import type { Release, ValuesLayer, ValuesReport } from '../../model/applications/helm-release.ts'
import {
  FIRST_REVISION,
  ownVersionsOf,
  type RenderedRelease,
  type Revision,
  withNextVersion,
} from '../../model/applications/helm-revision.ts'
import { type FileTree, isFolder } from '../../model/files/file-tree.ts'
import { join } from '../../model/files/paths.ts'
import { isRemotePath } from '../../model/files/remote-source.ts'
import type { ChartInput } from '../../model/objects/secrets.ts'
import { cachedChart, type ParsedChart, type ReadChart } from '../charts/chart-cache.ts'
import { textsOf } from '../charts/chart-files.ts'
import { newRenderState } from '../charts/helm-environment.ts'
import { type ChartOrigin, helmErrorFinding } from '../charts/helm-findings.ts'
import { parseHelmError } from '../charts/parse-helm-error.ts'
import { filesOfRelease, withApiVersionsFor } from '../charts/release-inputs.ts'
import { locateValues } from '../charts/value-positions.ts'
import { startOf } from '../files/positions.ts'
import { unlessRefused } from '../files/refused-paths.ts'
import { withLocalPlaces } from '../files/remote-parts.ts'
import { withYamlFix } from '../files/yaml-fix.ts'
import { deferredChart, putOff } from '../outline/deferrable.ts'
import { maskHelmError, maskTemplate } from '../secrets/tool-errors.ts'
import { chartReads } from '../unused-values/chart-reads.ts'
import { ignoredUserValueFindings } from '../unused-values/forgotten-values.ts'
import { ineffectiveValuesOf } from '../unused-values/ineffective-values.ts'
import { namespaceOverrideFindings } from '../unused-values/namespace-override.ts'
import { mayRead } from '../unused-values/read-tree.ts'
import { checkValues, type UserValuesLayer } from '../unused-values/unread-values.ts'
import { withPostProcessing } from './adjust.ts'
import { type CandidateRenderInput, chartRenderer } from './chart-renderer.ts'
import { releaseNameOrDefault, renderWithDependencies } from './render-objects.ts'
import {
  encryptedValuesFileOf,
  fileLayer,
  hasValuesIn,
  mergedValues,
  placeOfSetFlag,
  readLayers,
} from './values-layers.ts'

export type { ValuesLayer }

export type LoadedChart = SourceLoadResult & {
  readonly fileCount: number
  /** Custom APIs that the templates asked `.Capabilities` for and did not find. */
  readonly missedApiVersions?: readonly string[]
  /** The release is absent if the chart could not be rendered. */
  readonly rendered?: RenderedRelease
  /** This replaces `rendered` for a chart that renders only with further values. `--search-values` may find them. */
  readonly needsValues?: RenderedRelease
}

/** Loads a chart from a folder or a .tgz archive. */
export function loadChart(files: FileTree, path: string, release: Release): LoadedChart {
  const chartFilePath = isFolder(files, path) ? join(path, 'Chart.yaml') : path
  const loaded: LoadedChart = {
    fileCount: 1,
    ...unlessRefused(files, startOf(chartFilePath), (watched) =>
      unlessEncrypted(watched, path, chartFilePath, release),
    ),
  }
  // A place in a downloaded file becomes that of the deployer (`release.place`), which the user can edit.
  const located = (result: SourceLoadResult): SourceLoadResult =>
    withLocalPlaces(result, (remote) => release.place ?? remote)
  const first = located(loaded)
  const { rendered } = loaded
  const render = (revision: Revision): SourceLoadResult => located(rendered!.render(revision))
  return {
    ...loaded,
    ...first,
    ...(rendered && { rendered: { ...withPostProcessing(rendered, located), first, render } }),
  }
}

/**
 * Renders the installation with a candidate, which is another set of values that a search tries. `own` is the release with the user's
 * values. The result includes the release that has the candidate's values.
 */
function renderVariation(
  own: RenderedRelease,
  input: CandidateRenderInput,
  renderWith: (input: CandidateRenderInput) => SourceLoadResult,
): SourceLoadResult & { readonly release: RenderedRelease } {
  const first = renderWith(input)
  const { definitions, revision } = input.rendering
  // A template whose output is reused does not report again that it read the clock or a random value. These reads are left out, so that
  // the result does not depend on the cache.
  const inputs = [...input.rendering.observed.inputs].filter((read) => read !== 'clock' && read !== 'random')
  const observed = { ...input.rendering.observed, inputs: new Set([...own.observed.inputs, ...inputs]) }
  const name = revision.name ?? own.name
  const render = (later: Revision): SourceLoadResult => renderWith({ ...input, rendering: newRenderState(later) })
  return { ...first, release: { ...own, name, values: input.values, definitions, observed, first, render } }
}

/** Renders the installation, and returns with it the means to render other revisions and other values. */
function renderFirst(
  files: FileTree,
  source: ChartOrigin,
  read: ReadChart,
  values: ValueMap,
  release: Release,
): Omit<LoadedChart, 'fileCount'> {
  const parsed = read.parsed()
  const { chart } = parsed
  const rendering = newRenderState(FIRST_REVISION)
  const first = renderWithDependencies(files, source, parsed, values, release, rendering)
  const missedApiVersions = [...rendering.missedApiVersions]
  // The chart rejected its values through `required`, `fail` or its schema, so other values may render.
  const isRefused = rendering.rejection !== undefined
  const hasFailed = first.manifests.length === 0 && first.findings.length > 0
  if (hasFailed && !isRefused) return { ...first, missedApiVersions }
  const editableChartYamls = [...source.files].filter(
    ([name, file]) => name.endsWith('Chart.yaml') && file.source && !isRemotePath(file.source),
  )
  // The charts that the user maintains get a new version in an upgrade. Downloaded and archived ones do not.
  const isOwn = ({ raw }: Chart): boolean => editableChartYamls.some(([, { text }]) => text === raw['Chart.yaml'])
  const orFinding = (renderOnce: () => SourceLoadResult): SourceLoadResult => {
    const loaded = catchTemplateOrLimitError(renderOnce)
    const hasValues = true
    return isTemplateError(loaded)
      ? failedLoad([helmErrorFinding(source, chart, hasValues, parseHelmError(loaded.message))])
      : loaded
  }
  const nextVersion = lazy(() => ({ ...parsed, chart: withNextVersion(chart, isOwn) }))
  const renderWith = (input: CandidateRenderInput): SourceLoadResult => {
    const version = input.rendering.revision.isNextVersion ? nextVersion() : parsed
    const varied = { ...release, apiVersions: [...(release.apiVersions ?? []), ...input.apiVersions] }
    return orFinding(() => renderWithDependencies(files, input.source, version, input.values, varied, input.rendering))
  }
  const rendered: RenderedRelease = {
    name: releaseNameOrDefault(release, chart),
    isNamed: release.name !== undefined,
    namespace: release.namespace ?? 'default',
    path: source.path,
    helmOptions: release,
    chartName: chart.metadata.name,
    chart,
    values,
    files: source.files,
    output: rendering.output,
    ownVersions: ownVersionsOf(chart, isOwn),
    definitions: rendering.definitions,
    inputs: [textsOf(filesOfRelease(read, values)), values],
    observed: rendering.observed,
    first,
    render: (revision) => renderWith({ source, values, apiVersions: [], rendering: newRenderState(revision) }),
    renderer: () =>
      chartRenderer({ chart, source, values, render: (input) => renderVariation(rendered, input, renderWith) }),
  }
  return { ...first, missedApiVersions, ...(isRefused ? { needsValues: rendered } : { rendered }) }
}

/** The values.yaml of a chart is the values file of its subcharts. */
const valuesForSubcharts = ({ subcharts }: Chart, layer: ValuesLayer): readonly UserValuesLayer[] =>
  subcharts.some((part) => !isLibrary(part) && Object.keys(part.templates).length > 0) &&
  !isRemotePath(layer.placeOf([]).file)
    ? [{ ...layer, origin: 'defaults' }]
    : []

function withValuesReport(
  loaded: Omit<LoadedChart, 'fileCount'>,
  valuesReport: ValuesReport,
  layers: readonly ValuesLayer[],
): Omit<LoadedChart, 'fileCount'> {
  const { findings, rendered } = loaded
  const unread = valuesReport.unread.map(({ finding }) => finding)
  // Without a release, keys that another chart needs cannot be told apart. A misspelling may explain the failure.
  if (!rendered)
    return { ...loaded, findings: [...findings, ...unread.filter(({ rule }) => rule === 'misspelt-value')] }
  return {
    ...loaded,
    findings: [
      ...findings,
      ...unread,
      ...ignoredUserValueFindings(rendered, layers),
      ...namespaceOverrideFindings(rendered),
    ],
    rendered: { ...rendered, valuesReport },
  }
}

function unlessEncrypted(files: FileTree, chart: string, chartFilePath: string, release: Release): LoadedChart {
  const file = encryptedValuesFileOf(files, release)
  if (file === undefined) return readAndRender(files, chart, chartFilePath, release)
  const finding = createFinding(helmRenderRule, { place: startOf(file) }, { type: 'encrypted-values', chart, file })
  return { ...failedLoad([finding]), fileCount: 1 }
}

/**
 * Reads a chart, merges its values and renders it. It returns the manifests with a report on the values, or a finding with Helm's error, or
 * an empty result if the render is put off.
 */
function readAndRender(files: FileTree, path: string, chartFilePath: string, requested: Release): LoadedChart {
  // Any step may throw. These variables hold what is known by then, which locates and masks the error.
  let source: ChartOrigin = {
    path,
    queries: files.queries,
    files: new Map(),
    chartFilePath,
    locatedValues: () => [],
    maskTemplate,
    place: requested.place,
    kubeVersion: requested.kubeVersion,
  }
  let chart: Chart | undefined
  let input: ChartInput | undefined
  const loaded = catchTemplateOrLimitError(() => {
    const read = cachedChart(files, path)
    source = { ...source, files: read.files }
    const layers = readLayers(files, requested)
    const values = mergedValues(files, layers, requested.set)
    const release = withApiVersionsFor(read, values, requested)
    const renderLater = (parsed: ParsedChart): SourceLoadResult =>
      renderWithDependencies(files, source, parsed, values, release, newRenderState(FIRST_REVISION))
    // With `--base`, the render may be put off until it is known that the change affects it.
    if (files.deferral) return putOff(files.deferral, deferredChart(read, values, release, renderLater))
    chart = read.parsed().chart
    const defaults = chart.values
    const file = read.files.get('values.yaml')
    const own = file?.source ? [fileLayer(file.source, file.text, defaults)] : []
    const reads = lazy(() => chartReads(read.parsed(), [toJson(values)]).root)
    const isRead = (at: readonly string[]): boolean => mayRead(reads(), at)
    source = {
      ...source,
      locatedValues: evictableLazy(() => locateValues([...own, ...layers], mergeMaps(defaults, values), isRead)),
    }
    input = { chart, values }
    const rendered = renderFirst(files, source, read, values, release)
    if (files.skipsValueChecks) return rendered
    const flags: UserValuesLayer = {
      values: mergedValues(files, [], release.set),
      placeOf: (keys) => placeOfSetFlag(files, release, keys) ?? startOf(chartFilePath),
      origin: 'flag',
    }
    const given = [...own.flatMap((layer) => valuesForSubcharts(read.parsed().chart, layer)), ...layers, flags]
    const ineffective = rendered.rendered ? ineffectiveValuesOf(rendered.rendered) : []
    return withValuesReport(rendered, checkValues(files, read.parsed(), given, ineffective), given)
  })
  const fileCount = [...source.files].filter(
    ([name, file]) => file.source && /(^|\/)(templates|crds)\/|^(Chart|values)\.yaml$/.test(name),
  ).length
  const failureOf = (message: string): SourceLoadResult => {
    const error = parseHelmError(message)
    const finding = helmErrorFinding(source, chart, hasValuesIn(requested), error)
    // An error with a position is in a template, whose source is not YAML.
    return failedLoad([error.isYamlError && !error.position ? withYamlFix(files, finding) : finding])
  }
  const result = isTemplateError(loaded) ? failureOf(loaded.message) : loaded
  const findings = result.findings.map((finding) => (input ? maskHelmError(finding, input) : finding))
  return { ...result, findings, fileCount }
}
