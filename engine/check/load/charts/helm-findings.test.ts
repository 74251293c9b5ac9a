import { expect, test } from 'vitest'
import { packChart } from '../../../helm/archive.ts'
import { bytesIn } from '../../../std/ustar.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { loadChart } from '../helm/helm.ts'
import { chartYaml, dbSubchart, ifBlock, inFolder, webChart, webRepository, withDependencies } from './fixtures.ts'

function findingsFor(template, more, given?) {
  const files = memoryFiles({ ...webRepository('a: 1\nv: 1', template, more), 'prod.yaml': given ?? '' })
  const { findings } = loadChart(files, 'web', { values: given ? ['prod.yaml'] : [], set: [] })
  return findings.map(({ place, cause }) => `${place.file}:${place.line} ${cause.type}`)
}
const SCHEMA = { 'values.schema.json': '{"properties": {"v": {"type": "string"}}}' }
const REFUSAL = `\n\n${ifBlock('.Values.v', '{{ fail "no" }}')}`
const NESTED = inFolder('charts/db/charts/disk', { 'Chart.yaml': chartYaml('disk'), ...SCHEMA })

test.each([
  ['a bug in a template', 'web/templates/a.yaml:2 helm-error', '\n{{ .Values.v.a.b }}', {}, 'v: 2'],
  ['a refused default', 'web/templates/a.yaml:3 needs-values', REFUSAL, {}, undefined],
  ['a refused value', 'prod.yaml:2 helm-error', REFUSAL, {}, 'a: 1\nv: 2'],
  ['a value that a subchart refuses', 'prod.yaml:2 helm-error', '', dbSubchart('', REFUSAL), 'db:\n  v: 2'],
  ['a default against the schema', 'web/values.yaml:2 needs-values', '', SCHEMA, undefined],
  [
    "a value against an aliased subchart's schema",
    'prod.yaml:2 helm-error',
    '',
    { ...withDependencies('name: db, alias: store'), ...dbSubchart('', '', SCHEMA) },
    'store:\n  v: 2',
  ],
  [
    "a value against a nested subchart's schema",
    'prod.yaml:3 helm-error',
    '',
    { ...dbSubchart('', ''), ...NESTED },
    'db:\n  disk:\n    v: 2',
  ],
  ['invalid defaults', 'web/values.yaml:2 helm-error', '', { 'values.yaml': 'a: 1\nb: c: d' }, undefined],
  ['an invalid values file', 'prod.yaml:2 helm-error', '', {}, 'a: 1\nb: c: d'],
  [
    'invalid output beyond the last line',
    'web/templates/a.yaml:1 helm-error',
    'a: 1{{ "\\n\\nb: c: d" }}',
    {},
    undefined,
  ],
  [
    'an unmet kubeVersion',
    'web/Chart.yaml:1 unknown-kube-version',
    '',
    { 'Chart.yaml': chartYaml('web', 'kubeVersion: <1.0.0') },
    undefined,
  ],
])('%s is reported as %s', (_, expected, template, more, given) => {
  expect(findingsFor(template, more, given)).toEqual([expected])
})

test.each([
  ['', 'missing-dependency'],
  ['file://../db', 'missing-dependency'],
  ['@mine', 'repository-alias'],
  ['https://charts.example.com', 'dependency-not-fetched'],
])('an absent dependency from %j is a %s', (repository, cause) => {
  expect(findingsFor('', withDependencies(`name: db, repository: "${repository}"`))).toEqual([
    `web/Chart.yaml:5 ${cause}`,
  ])
})

test('an absent dependency of a subchart is reported in that subchart', () => {
  expect(
    findingsFor('', {
      ...withDependencies('name: db'),
      ...dbSubchart('', '', { 'requirements.yaml': 'dependencies:\n- {name: disk, version: 1.0.0}' }),
    }),
  ).toEqual(['web/charts/db/requirements.yaml:2 missing-dependency'])
})

test.each([
  ['{{ .Values.v.a }}', undefined, 'web/Chart.yaml:5 helm-error'],
  ['{{ .Values.v.a }}', 'db:\n  v: 1', 'prod.yaml:2 helm-error'],
  ['{{ fail "invalid: fast, expected slow" }}', 'db:\n  mode: fast', 'prod.yaml:2 helm-error'],
  ['apiVersion: v1\nkind: Secret\nmetadata: {name: a, name: b}', undefined, 'web/Chart.yaml:5 in-rendered-object'],
])('%j in an archived subchart, with the values %j, is reported as %s', (template, given, expected) => {
  const archive = Uint8Array.from(bytesIn(packChart(webChart('', `\n${template}`, { 'Chart.yaml': chartYaml('db') }))))
  expect(
    findingsFor('', { ...withDependencies('name: db'), 'charts/db-1.0.0.tgz': archive }, given).filter(
      (finding) => !finding.endsWith('unread-key'),
    ),
  ).toEqual([expected])
})

test.each([
  ['\na: {{ include "absent" . }}', ': a: {{ include "absent" . }}'],
  ['\na: hunter2{{ include "absent" . }}', ': a: ***'],
  ['kind: Secret\nstringData: {{ include "absent" . }}', ''],
])('the details for the archived template %j have its line and the whole trace', (template, quote) => {
  const archive = Uint8Array.from(bytesIn(packChart(webChart('', template, { 'Chart.yaml': chartYaml('db') }))))
  const files = memoryFiles({ ...webRepository('', '', withDependencies('name: db')), 'web/charts/db.tgz': archive })
  const [{ because }] = loadChart(files, 'web', { values: [], set: [] }).findings
  expect(because[0]).toBe(`In the packaged template web/charts/db/templates/a.yaml:2${quote}`)
  expect(because.at(-1)).toContain('no template "absent"')
})

test.each([
  ['a refusal', REFUSAL, {}, 'release.yaml helm-error'],
  ['a missing value of the schema', '', { 'values.schema.json': '{"required": ["b"]}' }, 'release.yaml helm-error'],
  ['a bug in a template', '{{ .Values.v.a }}', {}, 'web/templates/a.yaml helm-error'],
  ['an unmet kubeVersion', '', { 'Chart.yaml': chartYaml('web', 'kubeVersion: <1.0.0') }, 'web/Chart.yaml helm-error'],
])('with a deployer and a known version, %s is reported at its cause', (_, template, more, expected) => {
  const release = {
    values: [],
    set: [],
    layers: [],
    kubeVersion: '1.33.0',
    place: { file: 'release.yaml', line: 1, column: 1 },
  }
  const { findings } = loadChart(memoryFiles(webRepository('v: 1', template, more)), 'web', release)
  expect(findings.map(({ place, cause }) => `${place.file} ${cause.type}`)).toEqual([expected])
  expect(findings[0].cause.hasDeployer).toBe(true)
})

test('of two subcharts with the same template, the one that fails is named', () => {
  const template = '{{ .Values.v.a }}'
  const cache = inFolder('charts/cache', {
    'Chart.yaml': chartYaml('cache'),
    'values.yaml': 'v: {}',
    'templates/a.yaml': template,
  })
  expect(findingsFor('', { ...cache, ...dbSubchart('', template) })).toEqual([
    'web/charts/db/templates/a.yaml:1 helm-error',
  ])
})
