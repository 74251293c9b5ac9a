/** Renders the candidates of a values search, each as `helm install` would with the candidate's `--set` flags. */
import type { Chart } from '../../../helm/chart/chart.ts'
import { isTable, valueOfKey } from '../../../helm/chart/coalesce.ts'
import { coalesceValues, processDependencies } from '../../../helm/chart/dependencies.ts'
import { newOutputCache, type OutputCache } from '../../../helm/chart/output-cache.ts'
import { fromJson } from '../../../helm/functions/formats.ts'
import { type DocumentCache, newDocumentCache } from '../../../helm/manifests.ts'
import { catchTemplateOrLimitError, isTemplateError } from '../../../lang/go-template/errors.ts'
import type { BranchObserver } from '../../../lang/go-template/execute.ts'
import type { Value, ValueMap } from '../../../lang/go-template/values.ts'
import { lazy } from '../../../std/cache.ts'
import type { JsonValue } from '../../../std/json-value.ts'
import { failed, type Loaded } from '../../sources/application.ts'
import { startRendering } from '../../sources/helm-environment.ts'
import type { Source } from '../../sources/helm-findings.ts'
import { FIRST_REVISION, type Rendering } from '../../sources/helm-revision.ts'
import { placeOfNearest } from '../../sources/value-positions.ts'
import type { Candidate, Setting, ValuePath } from '../candidate.ts'
import type { ChartRenderer, RenderedCandidate } from '../renderer.ts'
import { type BranchTable, branchTableOf } from './branches.ts'

/** The inputs in which one render differs from the first render of a release. */
export interface Variation {
  readonly source: Source
  readonly values: ValueMap
  /** In addition to those of the release. */
  readonly apiVersions: readonly string[]
  readonly rendering: Rendering
}

export interface LoadedRelease {
  readonly chart: Chart
  readonly source: Source
  /** The values that the user supplies. */
  readonly values: ValueMap
  readonly render: (variation: Variation) => Loaded
}

/** `--set` reads an integer as an int64. Lists and maps need `--set-json`, whose numbers are float64. */
export const helmValueOf = (value: JsonValue): Value =>
  typeof value === 'number' && Number.isSafeInteger(value) ? BigInt(value) : fromJson(value)

function withValueAt(table: Value, [key, ...rest]: ValuePath, value: Value): Value {
  if (key === undefined) return value
  return { ...(isTable(table) ? table : {}), [key]: withValueAt(valueOfKey(table, key), rest, value) }
}

/** The user's values after the settings of a candidate. */
export const valuesWith = (values: ValueMap, settings: readonly Setting[]): ValueMap =>
  settings.reduce((table, { path, value }) => withValueAt(table, path, helmValueOf(value)) as ValueMap, values)

export const overlaps = (one: ValuePath, other: ValuePath): boolean =>
  one.every((key, index) => index >= other.length || key === other[index])

/** A value that a setting replaces is no longer the line to edit. */
const sourceWith = (source: Source, settings: readonly Setting[]): Source => ({
  ...source,
  given: lazy(() => source.given().filter((given) => !settings.some(({ path }) => overlaps(path, given.path)))),
})

/** A candidate can enable any subchart, so the defaults of disabled ones are included. */
function withAllSubcharts(chart: Chart): Chart {
  const dependencies = chart.metadata.dependencies?.map(({ condition: _condition, tags: _tags, ...rest }) => rest)
  const metadata = { ...chart.metadata, ...(dependencies && { dependencies }) }
  return { ...chart, metadata, parts: chart.parts.map(withAllSubcharts) }
}

/** What the renders of one renderer share. */
interface Series extends BranchTable {
  readonly outputs: OutputCache
  readonly documents: DocumentCache
}

function renderCandidate(release: LoadedRelease, series: Series, candidate: Candidate): RenderedCandidate {
  const { settings, releaseName, apiVersions = [] } = candidate
  const { idOf, outputs, documents } = series
  const branches = new Set<number>()
  const onBranch: BranchObserver = (definition, control, runsBody) => {
    const id = idOf(definition, control, runsBody)
    if (id !== undefined) branches.add(id)
  }
  const rendering: Rendering = {
    ...startRendering({ ...FIRST_REVISION, ...(releaseName !== undefined && { name: releaseName }) }),
    search: { environment: { onBranch, outputs }, documents },
  }
  const [source, values] = [sourceWith(release.source, settings), valuesWith(release.values, settings)]
  const loaded = release.render({ source, values, apiVersions, rendering })
  const { rejection, missedApiVersions } = rendering
  const outcome = rejection === undefined ? loaded : { ...failed([]), rejection }
  return { ...outcome, branches, missedApiVersions: [...missedApiVersions] }
}

export function chartRenderer(release: LoadedRelease): ChartRenderer {
  const { chart, source, values } = release
  const series: Series = { ...branchTableOf(source, chart), outputs: newOutputCache(), documents: newDocumentCache() }
  const valuesOf = (one: Chart): ValueMap => coalesceValues(processDependencies(one, values), values)
  // All subcharts together may exceed a limit that the enabled ones do not.
  const allValues = catchTemplateOrLimitError(() => valuesOf(withAllSubcharts(chart)))
  return {
    chart,
    values: isTemplateError(allValues) ? valuesOf(chart) : allValues,
    branches: series.branches,
    placeOfValue: (path) => placeOfNearest(release.source.given(), path),
    render: (candidate) => renderCandidate(release, series, candidate),
  }
}
