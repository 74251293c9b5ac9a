/** Builders of small Helm charts and their values, for the tests of chart loading and of `--search-values`. */

import { type Chart, loadChart } from '../../../helm/chart/chart.ts'
import type { JsonValue } from '../../../std/json-value.ts'
import type { ChartRenderer } from '../../model/applications/values-renderer.ts'
import type { Candidate, ValueOverride } from '../../model/findings/values-candidate.ts'
import { load } from '../discovery/fixtures.ts'
import type { Condition } from '../template-analysis/use.ts'
import { valueUsesOf } from '../template-analysis/uses.ts'

export type Texts = Readonly<Record<string, string>>

export const chartYaml = (name: string, more = ''): string => `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n${more}`

/** The Chart.yaml of the chart web, with one dependency on each line from line 5 on. */
export const withDependencies = (...entries: readonly string[]): Texts => ({
  'Chart.yaml': chartYaml(
    'web',
    ['dependencies:', ...entries.map((entry) => `- {version: 1.0.0, ${entry}}`)].join('\n'),
  ),
})

export const inFolder = (folder: string, files: Texts): Texts =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]))

/** The files of the chart web, whose template is templates/a.yaml. */
export const webFiles = (values: string, template: string, more: Texts = {}): Texts => ({
  'Chart.yaml': chartYaml('web'),
  'values.yaml': values,
  'templates/a.yaml': template,
  ...more,
})

/** The files of the vendored subchart db. */
export const dbSubchart = (values: string, template: string, more: Texts = {}): Texts =>
  inFolder('charts/db', webFiles(values, template, { 'Chart.yaml': chartYaml('db'), ...more }))

export const webChart = (values: string, template: string, more?: Texts): Chart =>
  loadChart(webFiles(values, template, more))

export const webRepository = (values: string, template: string, more?: Texts): Texts =>
  inFolder('web', webFiles(values, template, more))

export const webRenderer = (values: string, template: string, more?: Texts): ChartRenderer =>
  load(webRepository(values, template, more), { paths: ['web'] }).applications[0]!.release!.renderer()

export const ifBlock = (condition: string, body = ''): string => `{{ if ${condition} }}${body}{{ end }}`

/** A candidate that sets values by their dotted paths, as `--set` does. */
export const setting = (values: Readonly<Record<string, JsonValue>>): Candidate => ({
  overrides: Object.entries(values).map(([path, value]) => ({
    path: path.split('.'),
    value,
    origin: typeof value === 'boolean' ? 'switch' : 'generated',
  })),
})

/** `ingress.enabled=true host="a"` */
export const overridesText = (overrides: readonly ValueOverride[]): string =>
  overrides.map(({ path, value }) => `${path.join('.')}=${JSON.stringify(value)}`).join(' ')

/** `or(a,!b,c="x")`, with `?` for a condition that the analysis cannot express. */
export function conditionText(condition: Condition): string {
  if (condition.type === 'not') return `!${conditionText(condition.of)}`
  if ('of' in condition) return `${condition.type}(${condition.of.map(conditionText)})`
  if (condition.type === 'equal') return `${condition.path.join('.')}=${JSON.stringify(condition.value)}`
  if (condition.type === 'capability') return condition.apiVersion
  return condition.type === 'truthy' ? condition.path.join('.') : '?'
}

/** The distinct ways in which a template reads values, sorted: `a ranged, a.* printed`. */
export function valuesRead(template: string, more?: Texts): string {
  const reads = valueUsesOf(webChart('', template, more)).map(
    ({ path, usage }) => `${path.join('.') || '.'} ${usage.type}`,
  )
  return [...new Set(reads)].sort().join(', ')
}

/** When the body of `{{ if EXPRESSION }}` runs after the actions in `preamble`: `always`, `never`, or its conditions. */
export function bodyRuns(expression: string, preamble = ''): string {
  const chart = webChart('', preamble + ifBlock(expression, '{{ .Values.body }}'))
  const use = valueUsesOf(chart).find(({ path }) => path[0] === 'body')
  return use ? use.guards.map(conditionText).join(' & ') || 'always' : 'never'
}
