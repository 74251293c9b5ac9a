/** Small charts with what `helm template` 4.2.0 printed for them: metadata, subcharts and values schemas. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { catchTemplateError, isTemplateError } from '../../lang/go-template/errors.ts'
import { chartFiles, packChart } from '../archive.ts'
import { manifestText } from '../manifests.ts'
import { capabilitiesWith, renderRelease } from '../render-release.ts'
import { type Files, loadChart, parseHelmignore } from './chart.ts'

const OPTIONS = {
  release: { name: 'r', namespace: 'default', revision: 1, isUpgrade: false },
  values: {},
  environment: { draw: () => 0, nowUnix: 0, capabilities: capabilitiesWith('v1.36.0', []), lookup: () => ({}) },
}

function template(files: Files): string {
  const output = catchTemplateError(() => manifestText(renderRelease(loadChart(files), OPTIONS).manifests))
  return (isTemplateError(output) ? `Error: ${output.message}` : output).trim()
}

const RECORDED = JSON.parse(readFileSync(join(import.meta.dirname, '../testdata/small-charts.json'), 'utf8')) as Record<
  string,
  { readonly files: Files; readonly output: string }
>

test.each(Object.entries(RECORDED))('%s', (_name, { files, output }) => {
  expect(template(files)).toBe(output)
})

const CHART = { 'Chart.yaml': 'apiVersion: v2\nname: c\nversion: 1.0.0' }

test('a malformed values.schema.json is an error that names the file', () => {
  expect(template({ ...CHART, 'values.schema.json': '{' })).toContain(
    'c: values.schema.json is not a valid JSON Schema',
  )
})

test('a packaged subchart of a subchart is unpacked', () => {
  const archive = packChart(loadChart({ ...CHART, 'templates/a.yaml': 'v: 1' }))
  const files = {
    ...CHART,
    'charts/c/Chart.yaml': CHART['Chart.yaml'],
    ...chartFiles('charts/c/charts/c.tgz', archive),
  }
  expect(template(files)).toBe('---\n# Source: c/charts/c/charts/c/templates/a.yaml\nv: 1')
})

test('.helmignore has character classes, and an invalid pattern matches nothing', () => {
  const isIgnored = parseHelmignore('[ab].txt\n(+\n[\n')
  expect(['a.txt', 'c.txt'].map((path) => isIgnored(path, false))).toEqual([true, false])
})
