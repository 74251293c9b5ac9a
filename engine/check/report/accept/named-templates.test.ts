import { expect, test } from 'vitest'
import { checkFiles } from '../../../../tests/helpers/check-files.ts'
import { allFindings } from '../results/findings.ts'
import { baselineEntryOf, baselineText } from './baseline-file.ts'
import { annotationFinder } from './ignores.ts'

const CHART = {
  'web/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0',
  'web/templates/a.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n{{ include "rest" . }}',
  'web/templates/_rest.tpl': '{{ define "rest" }}\ndatta: {}\n{{ end }}',
}

const findingsWith = async (files, ...flags) =>
  allFindings(await checkFiles({ ...CHART, ...files }, 'web', '--static', ...flags))

test.each(['web/templates/a.yaml', 'web/values.yaml', 'web/templates/_rest.tpl'])(
  'a baseline entry for %s accepts a finding in a named template, and is not stale',
  async (file) => {
    const [finding] = await findingsWith({})
    expect(finding.place).toMatchObject({ file: 'web/templates/_rest.tpl', line: 2 })
    const baseline = baselineText({ paths: ['web'], findings: [baselineEntryOf(finding, file)] })
    expect(await findingsWith({ 'known.json': baseline }, '--baseline', 'known.json')).toEqual([])
  },
)

test('an ignored path covers the named templates that its objects include', async () => {
  const config = 'apiVersion: kubefold/v1\nkind: Config\nignore: [{path: web/templates/a.yaml, reason: known}]'
  expect(await findingsWith({ 'kubefold.yaml': config })).toEqual([])
})

test('the annotation of the object at fault covers its field in a named template', () => {
  const place = { file: 'web/templates/a.yaml', line: 1, column: 1 }
  const field = { file: 'web/templates/_rest.tpl', line: 2, column: 1 }
  const metadata = { name: 'a', annotations: { 'ignore.kubefold/some-lint': 'known' } }
  const object = { kind: 'PodDisruptionBudget', metadata, spec: { minAvailable: 1 } }
  const find = annotationFinder(
    [{ object, place, placeOf: (path) => (path[1] === 'minAvailable' ? field : place) }],
    [],
  )
  const finding = { rule: 'scenario-drain', object: 'Deployment a', predictedBy: ['some-lint'] }
  expect(find({ ...finding, place: field })).toHaveLength(1)
  expect(find({ ...finding, place: { ...field, line: 9 } })).toEqual([])
})
