/** Rules of Helm. */
import { expect, test } from 'vitest'
import { cluster } from '../../engine/index.ts'
import { output } from './fixtures.ts'

const chartYaml = (name, more = '') => `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n${more}`

/** A cluster whose home directory has the chart `c`, with these files. */
function withChart(files, options = { apiOnly: true }) {
  const entries = Object.entries({ 'Chart.yaml': chartYaml('c'), ...files })
  return cluster({ ...options, files: Object.fromEntries(entries.map(([path, text]) => [`c/${path}`, text])) })
}

function valuesWith(defaults, flags) {
  const chart = withChart({ 'values.yaml': defaults, 'templates/values.yaml': 'values: {{ toJson .Values }}' })
  return JSON.parse(output(chart, `helm template r ./c ${flags}`).split('values: ')[1])
}

test('null deletes a default value, at the top level and below it', () => {
  expect(valuesWith('{a: 1, b: {c: 2, d: 3}, e: 4}', '--set a=null --set b.c=null')).toEqual({ b: { d: 3 }, e: 4 })
})

test('a default value of null is dropped', () => {
  expect(valuesWith('{a: null, b: {c: null, d: 3}}', '')).toEqual({ b: { d: 3 } })
})
