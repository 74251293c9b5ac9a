import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { checkFiles, findingsText } from '../../../../tests/helpers/check-files.ts'
import { allFindings } from '../../report/results/findings.ts'
import { parseExample } from '../examples/parse.ts'

const example = new URL('../../findings/helm/fixed-name.example.yaml', import.meta.url)
const CHART = parseExample(readFileSync(example, 'utf8')).fixed.files

const object = (name, rest = '', kind = 'ConfigMap') =>
  `apiVersion: v1\nkind: ${kind}\nmetadata:\n  name: ${name}\n${rest}\n`
const withData = (text, kind) => object('{{ .Release.Name }}-data', `data:\n  key: ${text}`, kind)
const chartWith = (template, values = '') => ({
  ...CHART,
  'web/templates/extra.yaml': template,
  'web/values.yaml': values,
})
const behind = (flag, template) => `{{ if .Values.${flag}.enabled }}\n---\n${template}{{ end }}\n`

async function severities(rule, files, ...flags) {
  const findings = allFindings(await checkFiles(files, 'web', '--static', ...flags))
  expect(findings.filter((one) => one.severity === 'error' && one.rule !== rule)).toEqual([])
  return findings.filter((one) => one.rule === rule).map(({ severity }) => severity)
}

test.each([
  ['"max={{ .Values.max }}ms"', 'max: 1000000', 1],
  ['"{{ .Values.max }} {{ .Values.min }}"', 'max: 1048576\nmin: -2000000', 1],
  ['"{{ .Values.max }}"', 'max: 999999', 0],
  ['"{{ .Values.max }}"', 'max: 1000000.5', 0],
  ['"{{ toJson .Values.max }}"', 'max: 1048576', 0],
  ['"{{ .Values.max }}"', 'max: 1000000\nname: web', 1],
  ['"{{ printf "%ge+07" 2.0 }}"', 'max: 1000000', 0],
  ['"1e+06"', 'max: 1000000', 0],
  ['"{{ .Values.text }}"', 'max: 1000000\ntext: "1e+06"', 0],
])('scientific-notation: %s with %j', async (text, values, count) => {
  expect(await severities('scientific-notation', chartWith(withData(text), values))).toHaveLength(count)
})

test.each([
  ['max: {{ .Values.max }}', 0],
  ['max: {{ .Values.max }}ms', 1],
])('scientific-notation in an embedded YAML file: %s', async (line, count) => {
  const template = object('{{ .Release.Name }}-data', `data:\n  app.yaml: "${line}"`)
  expect(await severities('scientific-notation', chartWith(template, 'max: 1000000'))).toHaveLength(count)
})

test('scientific-notation allows an exponent in a quantity', async () => {
  const template = object('{{ .Release.Name }}', 'spec: {hard: {memory: "{{ .Values.max }}"}}', 'ResourceQuota')
  expect(await severities('scientific-notation', chartWith(template, 'max: 1000000'))).toEqual([])
})

test('a number in a Secret is found and not shown', async () => {
  const files = chartWith(withData('{{ .Values.pin | toString | b64enc }}', 'Secret'), 'pin: 87654321')
  const report = await checkFiles(files, 'web', '--static')
  expect(findingsText(report, 'scientific-notation')).toContain('data.key')
  expect(JSON.stringify(allFindings(report))).not.toContain('7654321')
})

const DEPENDENCY = {
  'web/charts/db/Chart.yaml': '{apiVersion: v2, name: db, version: 1.0.0}',
  'web/charts/db/templates/config.yaml': object('db'),
}

test.each([
  ['two fixed names', chartWith(`${object('a')}---\n${object('b')}`), 1],
  ['mostly fixed names', chartWith(['a', 'b', 'c'].map((name) => object(name)).join('---\n')), 0],
  ['a name from the values', chartWith(object('{{ .Values.name }}'), 'name: shared'), 0],
  ['a hook', chartWith(object('a', '  annotations: {helm.sh/hook: pre-install}')), 0],
  ['a singleton', chartWith(`${object('a')}---\n${object('b', '', 'Namespace')}`), 0],
  ['a dependency', { ...CHART, ...DEPENDENCY }, 0],
])('fixed-name: %s', async (_title, files, count) => {
  expect(await severities('fixed-name', files)).toHaveLength(count)
})

test.each([
  ['a part of the name', '{{ .Values.team }}-settings', ['--set', 'team=shop'], 0],
  ['a whole manifest', 'shared', ['--set', 'extra=name: shared'], 0],
  ['nothing', 'shared', ['--set', 'team=shop,blank='], 1],
  ['nothing, in a release named "second"', 'shared', ['--release', 'second'], 1],
  ['nothing, and the name has the release', '{{ template "name" . }}', [], 0],
])('fixed-name, if the given values choose %s', async (_title, name, flags, count) => {
  const helper = { 'web/templates/_name.tpl': '{{ define "name" }}{{ .Release.Name }}-settings{{ end }}' }
  expect(await severities('fixed-name', { ...chartWith(object(name)), ...helper }, ...flags)).toHaveLength(count)
})

test.each([
  ['fixed-name', behind('a', object('first')) + behind('b', object('other', '', 'Secret'))],
  ['scientific-notation', behind('a', withData('"{{ .Values.max }}"'))],
])('the search reports %s behind switches once', async (rule, template) => {
  const files = chartWith(template, 'a: {enabled: false}\nb: {enabled: false}\nmax: 1048576')
  expect(await severities(rule, files)).toEqual([])
  expect(await severities(rule, files, '--search-values')).toEqual(['warning'])
})

const noise = (bytes) => createHash('shake256', { outputLength: bytes }).digest('base64')

test.each([
  ['far over the limit', { 'web/dump.txt': noise(900_000) }, ['error']],
  ['a binary file', { 'web/logo.png': `\0\0${noise(900_000)}` }, ['error']],
  ['near the limit', { 'web/dump.txt': noise(630_000) }, ['warning']],
  ['well below the limit', { 'web/dump.txt': noise(520_000) }, []],
  ['a file that compresses', { 'web/dump.txt': 'a'.repeat(2_000_000) }, []],
  ['an ignored file', { 'web/dump.txt': noise(900_000), 'web/.helmignore': 'dump.txt' }, []],
  ['a file of a dependency', { ...DEPENDENCY, 'web/charts/db/dump.txt': noise(900_000) }, []],
])('release-too-large: %s', async (_title, files, expected) => {
  expect(await severities('release-too-large', { ...CHART, ...files })).toEqual(expected)
})

test('release-too-large measures only a part of a huge chart', async () => {
  const dumps = [1, 2, 3, 4, 5, 6].map((index) => [`web/dump-${index}.txt`, 'a'.repeat(2_000_000)])
  const files = { ...CHART, 'web/a.txt': noise(900_000), ...Object.fromEntries(dumps), 'web/z.txt': noise(900_000) }
  const report = await checkFiles(files, 'web', '--static')
  expect(findingsText(report, 'release-too-large')).toMatch(/take at least 1\d{3} KiB/)
})

test('the search does not repeat the scientific notation of the plain check', async () => {
  const template =
    withData('"{{ .Values.max }}"') +
    behind('a', withData('"{{ .Values.max }}"', 'ConfigMap').replace('-data', '-more'))
  const files = chartWith(template, 'a: {enabled: false}\nmax: 1048576')
  expect(await severities('scientific-notation', files, '--search-values')).toEqual(['warning'])
})
