/** Rules of Helm. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { readinessOf } from '../../engine/helm/readiness.ts'
import { cluster } from '../../engine/index.ts'
import { output, pod, script } from './fixtures.ts'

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

const RECORDED = parse(readFileSync(new URL('testdata/helm.yaml', import.meta.url), 'utf8'))

test.each(RECORDED.map((recorded) => [recorded.rule, recorded]))('%s', (_rule, recorded) => {
  const { out, err, code } = withChart(recorded.files).run(recorded.line)
  expect((out + err).replace(/ +$/gm, '').trim()).toBe(recorded.output)
  expect(code).toBe(recorded.code)
})

const configMap = (name, annotations = {}) =>
  JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, annotations } })

test('an upgrade does not adopt an object of another owner, which only a client-side dry run overlooks', () => {
  const chart = withChart({ 'templates/a.yaml': `{{ if .Values.on }}${configMap('a')}{{ end }}` })
  output(chart, 'helm install r ./c && kubectl create configmap a')
  expect(chart.run('helm upgrade r ./c --set on=true --dry-run=client').code).toBe(0)
  expect(chart.run('helm upgrade r ./c --set on=true').err).toMatch('invalid ownership metadata')
})

test('hooks run by weight before name', () => {
  const hook = (name, weight) => configMap(name, { 'helm.sh/hook': 'pre-install', 'helm.sh/hook-weight': weight })
  const chart = withChart({ 'templates/hooks.yaml': [hook('a', '1'), hook('b', '0'), hook('c', '-1')].join('\n---\n') })
  output(chart, 'helm install r ./c')
  const versionOf = (name) => Number(chart.get('configmap', name).metadata.resourceVersion)
  expect(['a', 'b', 'c'].sort((one, other) => versionOf(one) - versionOf(other))).toEqual(['c', 'b', 'a'])
})

test('uninstall --wait returns when the objects are gone', () => {
  const slow = pod('p', { container: script('trap "" TERM; sleep 9999'), terminationGracePeriodSeconds: 20 })
  const chart = withChart({ 'templates/pod.yaml': JSON.stringify(slow) }, { nodes: 1 })
  output(chart, 'helm install r ./c --wait && helm uninstall r --wait')
  expect(chart.get('pod', 'p')).toBeUndefined()
})

test('repo update needs a repository', () => {
  expect(withChart({}).run('helm repo update').err).toMatch('no repositories found. You must add one before updating')
})

test('a list does not equal a string of the same items', () => {
  const chart = withChart({ 'templates/a.yaml': 'equal: {{ deepEqual (list "a") "a" }}' })
  expect(output(chart, 'helm template r ./c')).toMatch('equal: false')
})

test('undeclared subcharts count against the limit at every depth', () => {
  const aliases = Array.from({ length: 200 }, (_, i) => ({ name: 's', version: '1.0.0', alias: `a${i}` }))
  const chart = withChart({
    'Chart.yaml': chartYaml('c', `dependencies: ${JSON.stringify(aliases)}`),
    'charts/s/Chart.yaml': chartYaml('s'),
    'charts/s/charts/t/Chart.yaml': chartYaml('t'),
    ...Object.fromEntries(
      aliases.slice(0, 30).map(({ alias }) => [`charts/s/charts/t/charts/${alias}/Chart.yaml`, chartYaml(alias)]),
    ),
  })
  expect(chart.run('helm template r ./c').err).toMatch('subcharts of a Helm chart')
})

test('a template is rendered again when only a named template that it includes has changed', () => {
  const helper = (value) => `{{ define "v" }}${value}{{ end }}`
  const chart = withChart({ 'templates/_v.tpl': helper('old'), 'templates/a.yaml': 'v: {{ include "v" . }}' })
  for (const value of ['old', 'old', 'new', 'new', 'old'])
    expect(output(chart, `echo '${helper(value)}' > c/templates/_v.tpl; helm template r ./c`)).toMatch(`v: ${value}`)
})

test('a running Pod without container statuses is not ready yet', () => {
  expect(readinessOf({ ...pod('p'), status: { phase: 'Running' } }, 0).message).toBe('Pod is running but is not Ready')
})

test('a package holds templates, then other files, then subcharts', () => {
  const chart = withChart({ 'charts/s/Chart.yaml': chartYaml('s'), 'extra.txt': 'x', 'templates/a.yaml': '' })
  output(chart, 'helm package ./c')
  const paths = ['c/Chart.yaml', 'c/templates/a.yaml', 'c/extra.txt', 'c/charts/s/Chart.yaml']
  expect(output(chart, 'tar tzf c-1.0.0.tgz').split('\n')).toEqual(paths)
})
