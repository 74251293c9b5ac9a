/**
 * Part of the static analysis with which `kubefold check` finds the values that a Helm chart's templates read. This
 * file builds a scope for the chart and for each subchart: its root context `$`, the path of its values, and its
 * guards, which are the `condition` and `tags` that enable it. A term is a symbolic value: the list of alternatives
 * that a template expression may evaluate to.
 */
import type { Chart, Dependency } from '../../../helm/chart/chart.ts'
import { spend } from '../../../std/budget.ts'
import { isMap } from '../../../std/json-value.ts'
import type { ValuePath } from '../candidate.ts'
import { guardsOf, or } from './conditions.ts'
import { type Analysis, nested, record } from './recorder.ts'
import { literal, mapOf, OPAQUE, type Site, type Table, type Term, termOf } from './term.ts'
import type { Condition, Usage } from './use.ts'

export interface Scope {
  readonly chart: Chart
  /** The keys of its values in those of the root chart. */
  readonly prefix: ValuePath
  /** As Helm reports it: `web/charts/ALIAS`. */
  readonly folder: string
  readonly guards: readonly Condition[]
  /** `$` in its templates. */
  readonly rootContext: Term
}

type Position = Omit<Scope, 'rootContext'> & { readonly name: string }

function siteOf({ chart, folder }: Position, word: string): Site {
  const file = chart.raw['requirements.yaml'] === undefined ? 'Chart.yaml' : 'requirements.yaml'
  const text = chart.raw[file] ?? ''
  return { source: { name: `${folder}/${file}`, text }, at: Math.max(0, text.indexOf(word)) }
}

/** Records what Helm itself reads for a dependency, and returns the guards of its templates. */
function readDependency(analysis: Analysis, parent: Position, dependency: Dependency): readonly Condition[] {
  const { name, alias, condition = '', tags = [] } = dependency
  const site = siteOf(parent, name)
  spend(analysis.steps, site.source.text.length >> 6)
  const read = (path: ValuePath, usage: Usage): void =>
    record(analysis, { type: 'reference', path, site, functions: [], when: parent.guards }, usage)
  const conditions = String(condition)
    .split(',')
    .filter((one) => one.trim() !== '')
    .map((one) => [...parent.prefix, ...one.trim().split('.')])
  const tagged = [tags].flat().map((tag) => ['tags', String(tag)])
  for (const path of [...conditions, ...tagged]) read(path, { type: 'tested' })
  for (const spec of [dependency['import-values'] ?? []].flat()) {
    const child = isMap(spec) ? String(spec.child) : `exports.${spec}`
    read([...parent.prefix, alias || name, ...child.split('.').filter(Boolean)], { type: 'whole' })
  }
  const switches = conditions.length > 0 ? conditions.slice(0, 1) : tagged
  return guardsOf(or(switches.map((path) => ({ type: 'truthy', path }))))
}

function subchartsOf(analysis: Analysis, parent: Position): readonly Position[] {
  const { subcharts, metadata } = parent.chart
  spend(analysis.steps, subcharts.length * (metadata.dependencies?.length ?? 0))
  return subcharts.flatMap((chart) => {
    const declared = (metadata.dependencies ?? []).filter((one) => one.name === chart.metadata.name)
    return (declared.length > 0 ? declared : [{ name: chart.metadata.name }]).map((dependency: Dependency) => {
      const name = dependency.alias || dependency.name
      const guards = [...parent.guards, ...readDependency(analysis, parent, dependency)]
      return { chart, name, prefix: [...parent.prefix, name], folder: `${parent.folder}/charts/${name}`, guards }
    })
  })
}

const SCOPE_STEPS = 500

function collect(analysis: Analysis, position: Position, into: Scope[]): Term {
  const { chart, name, prefix, folder } = position
  spend(analysis.steps, SCOPE_STEPS)
  const subcharts = subchartsOf(analysis, position).map(
    (one) => [one.name, nested(analysis, () => collect(analysis, one, into))] as const,
  )
  const struct = (fields: Readonly<Record<string, Term>>, others: readonly string[]): Term =>
    mapOf(0, [...Object.entries(fields), ...others.map((key) => [key, OPAQUE] as const)])
  const fields = Object.entries({
    Values: termOf({ type: 'reference', path: prefix, site: siteOf(position, ''), functions: [], isValuesRoot: true }),
    Release: OPAQUE,
    Chart: struct({ Name: literal(name) }, CHART_FIELDS),
    Template: struct({ BasePath: literal(`${folder}/templates`) }, ['Name']),
    Capabilities: struct({ APIVersions: termOf({ type: 'apiVersions' }) }, ['KubeVersion', 'HelmVersion']),
    Files: termOf({ type: 'files', files: chart.files }),
    Subcharts: mapOf(0, subcharts),
  })
  const table: Table = { fields: new Map(fields), rest: [], bases: [], createdAtStep: 0, isScope: true }
  const rootContext = termOf({ type: 'map', table })
  into.push({ ...position, rootContext })
  return rootContext
}

const CHART_FIELDS = `Home Sources Version Description Keywords Maintainers Icon APIVersion Condition Tags AppVersion
  Deprecated Annotations KubeVersion Dependencies Type IsRoot`.split(/\s+/)

/** Appends the scopes to `into`. A subchart has one for each of its aliases, whether or not it is enabled. */
export function collectScopes(analysis: Analysis, chart: Chart, into: Scope[]): void {
  const { name } = chart.metadata
  collect(analysis, { chart, name, prefix: [], folder: name, guards: [] }, into)
}
