/**
 * Renders a Helm chart once for each candidate of `kubefold check --search-values`, as `helm install` would, and
 * records which template branches ran.
 */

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
import { failedLoad, type SourceLoadResult } from '../../model/applications/application.ts'
import { FIRST_REVISION, type RenderState } from '../../model/applications/helm-revision.ts'
import type { ChartRenderer, RenderedCandidate } from '../../model/applications/values-renderer.ts'
import {
  type Candidate,
  templateNameOf,
  type ValueOverride,
  type ValuePath,
} from '../../model/findings/values-candidate.ts'
import { newRenderState } from '../charts/helm-environment.ts'
import type { ChartOrigin } from '../charts/helm-findings.ts'
import { placeOfNearest } from '../charts/value-positions.ts'
import { overlaps } from '../unused-values/overrides.ts'
import { type BranchTable, branchTableOf } from './branches.ts'

/** The inputs in which the render of a candidate differs from the render with the user's values. */
export interface CandidateRenderInput {
  /** The chart's files and the positions of the user's values, which give each finding its file and line. */
  readonly source: ChartOrigin
  readonly values: ValueMap
  /** The APIs that `.Capabilities` lists in addition to those of the release. */
  readonly apiVersions: readonly string[]
  /** The state of this render: the release name, the caches, and any rejection by `required`, `fail` or the schema. */
  readonly rendering: RenderState
}

export interface LoadedRelease {
  readonly chart: Chart
  readonly source: ChartOrigin
  /** The values that the user supplies. */
  readonly values: ValueMap
  /** Renders the chart, and returns its manifests and findings. */
  readonly render: (variation: CandidateRenderInput) => SourceLoadResult & Pick<RenderedCandidate, 'release'>
}

/** `--set` reads an integer as an int64. Lists and maps need `--set-json`, whose numbers are float64. */
export const helmValueOf = (value: JsonValue): Value =>
  typeof value === 'number' && Number.isSafeInteger(value) ? BigInt(value) : fromJson(value)

function withValueAt(table: Value, [key, ...rest]: ValuePath, value: Value): Value {
  if (key === undefined) return value
  if (Array.isArray(table) && /^\d+$/.test(key))
    return table.map((item, index) => (index === Number(key) ? withValueAt(item, rest, value) : item))
  return { ...(isTable(table) ? table : {}), [key]: withValueAt(valueOfKey(table, key), rest, value) }
}

/** The user's values after the overrides of a candidate. */
export const valuesWith = (values: ValueMap, overrides: readonly ValueOverride[]): ValueMap =>
  overrides.reduce((table, { path, value }) => withValueAt(table, path, helmValueOf(value)) as ValueMap, values)

/**
 * Forgets the positions of the user's values that the overrides override, so that no finding points to a line that had
 * no effect.
 */
const withoutOverriddenPositions = (source: ChartOrigin, overrides: readonly ValueOverride[]): ChartOrigin => ({
  ...source,
  locatedValues: lazy(() =>
    source.locatedValues().filter((value) => !overrides.some(({ path }) => overlaps(path, value.path))),
  ),
})

/** A candidate can enable any subchart, so the defaults of disabled ones are included. */
function withAllSubcharts(chart: Chart): Chart {
  const dependencies = chart.metadata.dependencies?.map(({ condition: _condition, tags: _tags, ...rest }) => rest)
  const metadata = { ...chart.metadata, ...(dependencies && { dependencies }) }
  return { ...chart, metadata, subcharts: chart.subcharts.map(withAllSubcharts) }
}

/** The branch numbers, and the caches of template output and parsed YAML, which all renders of one chart share. */
interface SharedRenderState extends BranchTable {
  readonly outputs: OutputCache
  readonly documents: DocumentCache
}

function renderCandidate(release: LoadedRelease, shared: SharedRenderState, candidate: Candidate): RenderedCandidate {
  const { overrides, releaseName, apiVersions = [], onlyTemplates } = candidate
  const { idOf, outputs, documents } = shared
  const branches = new Set<number>()
  const onBranch: BranchObserver = (definition, control, runsBody) => {
    const id = idOf(definition, control, runsBody)
    if (id !== undefined) branches.add(id)
  }
  const skipsTemplate = (path: string): boolean =>
    onlyTemplates !== undefined && !templateNameOf(path)?.startsWith(onlyTemplates)
  const rendering: RenderState = {
    ...newRenderState({ ...FIRST_REVISION, ...(releaseName !== undefined && { name: releaseName }) }),
    search: { environment: { onBranch, outputs, skipsTemplate }, documents },
  }
  const source = withoutOverriddenPositions(release.source, overrides)
  const values = valuesWith(release.values, overrides)
  const loaded = release.render({ source, values, apiVersions, rendering })
  const { rejection, missedApiVersions } = rendering
  const outcome = rejection === undefined ? loaded : { ...failedLoad([]), rejection }
  return { ...outcome, branches, missedApiVersions: [...missedApiVersions] }
}

export function chartRenderer(release: LoadedRelease): ChartRenderer {
  const { chart, source, values } = release
  const shared: SharedRenderState = {
    ...branchTableOf(source, chart),
    outputs: newOutputCache(),
    documents: newDocumentCache(),
  }
  const valuesOf = (variant: Chart): ValueMap => coalesceValues(processDependencies(variant, values), values)
  // All subcharts together may exceed a limit that the enabled ones do not.
  const allValues = catchTemplateOrLimitError(() => valuesOf(withAllSubcharts(chart)))
  return {
    chart,
    values: isTemplateError(allValues) ? valuesOf(chart) : allValues,
    branches: shared.branches,
    placeOfValue: (path) => placeOfNearest(release.source.locatedValues(), path),
    render: (candidate) => renderCandidate(release, shared, candidate),
  }
}
