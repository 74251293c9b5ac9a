import { expect, test } from 'vitest'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { webRepository } from '../charts/fixtures.ts'
import { deployment } from '../discovery/fixtures.ts'
import { withDefaultsOnly } from './chart-defaults.ts'
import { loadChart } from './helm.ts'

function withDefaults(...chart) {
  const files = memoryFiles(webRepository(...chart))
  return withDefaultsOnly(files, 'web', loadChart(files, 'web', { values: [], set: [] }))
}
const causesOf = (...chart) => withDefaults(...chart).findings.map(({ cause }) => cause.type)

test.each([
  ['nginx:', '{tag: "", version: a}', true],
  ['nginx:', 'tag:', true],
  ['nginx:', 'other: a', true],
  ['nginx:', '{image: {tag: a}, other: ""}', false],
  [':1', 'repository: ""', true],
  ['/nginx', 'registry: ""', true],
  ['nginx:1', 'tag: ""', false],
])('the image %j with the defaults %j needs values: %s', (image, values, expected) => {
  expect(causesOf(values, deployment('a', `"${image}"`))).toEqual(expected ? ['incomplete-image'] : [])
})

test.each([
  ['{{ .Values.a.b }}', { 'ci/a.yaml': 'a: {b: 1}' }, 'defaults-need-values'],
  ['{{ .Values.a.b }}', { 'a.txt': 'a: {b: 1}' }, 'helm-error'],
  ['{{ .Values.a.b }}', { 'prod.yaml': 'a: {c: 1}' }, 'helm-error'],
  ['{{ upper .Values.a }}', { 'values.yaml': 'a: 1' }, 'helm-error'],
  ['{{ .Values.a.b }}', { 'values.yaml': 'a: 1', 'prod.yaml': 'a: {b: 1}' }, 'helm-error'],
  ['{{ required "a" .Values.a }}', {}, 'defaults-need-values'],
])('the failure of %s beside %j is a %s', (template, files, cause) => {
  expect(causesOf('', template, files)).toEqual([cause])
})

test('null and empty defaults are blank', () => {
  expect(withDefaults('{a: {hostName: ""}, b: null, c: 0}', '').blankValues.keys).toEqual(['hostname', 'b'])
})
