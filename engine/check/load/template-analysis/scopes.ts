/**
 * Builds a scope for the chart and for each subchart: its root context `$`, the path of its values, and its guards, which are the
 * `condition` and `tags` that enable it.
 */
import type { Chart, Dependency } from '../../../helm/chart/chart.ts'
import { spend } from '../../../std/budget.ts'
import { isMap } from '../../../std/json-value.ts'
import type { ValuePath } from '../../model/findings/values-candidate.ts'
import { or, splitIntoGuards } from './conditions.ts'
import { type Analysis, recordUse, withDepthLimit } from './recorder.ts'
import {
  BEFORE_FIRST_STEP,
  literal,
  mapOf,
  type SymbolicMap,
  type SymbolicValue,
  symbolicValueOf,
  type TemplateOffset,
  UNKNOWN_VALUE,
} from './term.ts'
import type { Condition, ValueUsage } from './use.ts'

export interface ChartScope {
  readonly chart: Chart
  /** The keys of its values in those of the root chart. */
  readonly valuesPrefix: ValuePath
  /** As Helm reports it: `web/charts/ALIAS`. */
  readonly folder: string
  readonly guards: readonly Condition[]
  /** `$` in its templates. */
  readonly rootContext: SymbolicValue
}

type ChartPosition = Omit<ChartScope, 'rootContext'> & { readonly name: string }

/** Where the file that lists the chart's dependencies first has this word. */
function siteOf({ chart, folder }: ChartPosition, word: string): TemplateOffset {
  const file = chart.raw['requirements.yaml'] === undefined ? 'Chart.yaml' : 'requirements.yaml'
  const text = chart.raw[file] ?? ''
  return { source: { name: `${folder}/${file}`, text }, at: Math.max(0, text.indexOf(word)) }
}

/** Records what Helm itself reads for a dependency, and returns the guards of its templates. */
function readDependency(analysis: Analysis, parent: ChartPosition, dependency: Dependency): readonly Condition[] {
  const { name, alias, condition = '', tags = [] } = dependency
  const site = siteOf(parent, name)
  spend(analysis.steps, site.source.text.length >> 6)
  const read = (path: ValuePath, usage: ValueUsage): void =>
    recordUse(analysis, { type: 'reference', path, site, functions: [], when: parent.guards }, usage)
  const conditions = String(condition)
    .split(',')
    .filter((path) => path.trim() !== '')
    .map((path) => [...parent.valuesPrefix, ...path.trim().split('.')])
  const tagPaths = [tags].flat().map((tag) => ['tags', String(tag)])
  for (const path of [...conditions, ...tagPaths]) read(path, { type: 'tested' })
  for (const spec of [dependency['import-values'] ?? []].flat()) {
    const child = isMap(spec) ? String(spec.child) : `exports.${spec}`
    read([...parent.valuesPrefix, alias || name, ...child.split('.').filter(Boolean)], { type: 'whole' })
  }
  // In Helm, the first path of `condition` that is set overrides the tags. The first one listed is assumed to be set.
  const enablingPaths = conditions.length > 0 ? conditions.slice(0, 1) : tagPaths
  return splitIntoGuards(or(enablingPaths.map((path) => ({ type: 'truthy', path }))))
}

function subchartsOf(analysis: Analysis, parent: ChartPosition): readonly ChartPosition[] {
  const { subcharts, metadata } = parent.chart
  spend(analysis.steps, subcharts.length * (metadata.dependencies?.length ?? 0))
  return subcharts.flatMap((chart) => {
    const declared = (metadata.dependencies ?? []).filter(({ name }) => name === chart.metadata.name)
    return (declared.length > 0 ? declared : [{ name: chart.metadata.name }]).map((dependency: Dependency) => {
      const name = dependency.alias || dependency.name
      const guards = [...parent.guards, ...readDependency(analysis, parent, dependency)]
      return {
        chart,
        name,
        valuesPrefix: [...parent.valuesPrefix, name],
        folder: `${parent.folder}/charts/${name}`,
        guards,
      }
    })
  })
}

/** An object of Helm, such as `.Chart`. The fields in `others` exist, and their values are unknown. */
function builtInObject(
  builtIn: string,
  known: Readonly<Record<string, SymbolicValue>>,
  others: readonly string[],
): SymbolicValue {
  const table: SymbolicMap = {
    fields: new Map([...Object.entries(known), ...others.map((key) => [key, UNKNOWN_VALUE] as const)]),
    computedEntries: [],
    mergedMaps: [],
    createdAtStep: BEFORE_FIRST_STEP,
    isRootContext: builtIn === '$',
    builtIn,
  }
  return symbolicValueOf({ type: 'map', table })
}

/** What one scope costs of the limited steps of the analysis. */
const SCOPE_STEPS = 500

/** Appends the scopes of a chart and its subcharts to `into`, and returns the chart's `$`. */
function collectScope(analysis: Analysis, position: ChartPosition, into: ChartScope[]): SymbolicValue {
  const { chart, name, valuesPrefix, folder } = position
  spend(analysis.steps, SCOPE_STEPS)
  const subcharts = subchartsOf(analysis, position).map(
    (subchart) => [subchart.name, withDepthLimit(analysis, () => collectScope(analysis, subchart, into))] as const,
  )
  const fields = {
    Values: symbolicValueOf({
      type: 'reference',
      path: valuesPrefix,
      site: siteOf(position, ''),
      functions: [],
      isValuesRoot: true,
    }),
    Release: builtInObject('.Release', {}, ['Name', 'Namespace', 'IsUpgrade', 'IsInstall', 'Revision', 'Service']),
    Chart: builtInObject('.Chart', { Name: literal(name) }, CHART_OBJECT_FIELDS),
    Template: builtInObject('.Template', { BasePath: literal(`${folder}/templates`) }, ['Name']),
    Capabilities: builtInObject('.Capabilities', { APIVersions: symbolicValueOf({ type: 'apiVersions' }) }, [
      'KubeVersion',
      'HelmVersion',
    ]),
    Files: symbolicValueOf({ type: 'files', files: chart.files }),
    Subcharts: mapOf(BEFORE_FIRST_STEP, subcharts),
  }
  const rootContext = builtInObject('$', fields, [])
  into.push({ ...position, rootContext })
  return rootContext
}

const CHART_OBJECT_FIELDS =
  `Home Sources Version Description Keywords Maintainers Icon APIVersion Condition Tags AppVersion
  Deprecated Annotations KubeVersion Dependencies Type IsRoot`.split(/\s+/)

/** Appends the scopes to `into`. A subchart has one for each of its aliases, whether or not it is enabled. */
export function collectScopes(analysis: Analysis, chart: Chart, into: ChartScope[]): void {
  const { name } = chart.metadata
  collectScope(analysis, { chart, name, valuesPrefix: [], folder: name, guards: [] }, into)
}
