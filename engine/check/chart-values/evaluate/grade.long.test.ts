import { expect, test } from 'vitest'
import { ifBlock, setting } from '../../load/charts/fixtures.ts'
import { firstFailure, serviceWith } from './fixtures.ts'
import { gradeOf } from './grade.ts'
import '../../../parts/index.ts'

const isChartBug = (failureCase) => gradeOf(failureCase) === 'bug'

test.each([
  ['db.enabled', '', false],
  ['other', '', true],
  ['db.enabled', '{{ define "db.name" }}{{ end }}', true],
])(
  'an undefined template db.fullname behind %s, beside %j, is a bug of the chart: %s',
  (path, definitions, expected) => {
    expect(
      isChartBug(
        firstFailure(
          'db: {enabled: false}',
          definitions + ifBlock(`.Values.${path}`, '{{ include "db.fullname" . }}'),
          setting({ [path]: true }),
        ),
      ),
    ).toBe(expected)
  },
)

test.each([
  ['PodSecurityPolicy', false],
  ['PodDisruptionBudget', true],
])('offering a %s of policy/v1beta1 is a bug of the chart: %s', (kind, expected) => {
  expect(
    isChartBug(
      firstFailure(
        '',
        ifBlock('.Values.a', `apiVersion: policy/v1beta1\nkind: ${kind}\nmetadata: {name: a}\n`),
        setting({ a: true }),
      ),
    ),
  ).toBe(expected)
})

test.each([
  ['word', 'bug'],
  ['example', 'bug'],
  ['typed', 'bug'],
  ['guess', 'suggestion'],
  ['removal', 'suggestion'],
])('a failure with the provenance %s is a %s', (provenance, grade) => {
  const candidate = { overrides: [{ path: ['v'], value: 'a', origin: 'generated', provenance }] }
  expect(gradeOf(firstFailure('', ifBlock('.Values.v', 'a: b: c'), candidate))).toBe(grade)
})

test('a switch without the value that values.yaml leaves out is a suggestion', () => {
  const template = ifBlock('.Values.a.enabled', serviceWith('{{ with .Values.a.ports }}ports: {{ . }}{{ end }}'))
  expect(gradeOf(firstFailure('a: {enabled: false}', template, setting({ 'a.enabled': true })))).toBe('suggestion')
})

test.each([
  ['{{ b64enc .Values.a.password }}', 'suggestion'],
  [serviceWith('ports: [{port: {{ .Values.a.port }} }]'), 'suggestion'],
  [serviceWith('ports: [{port: {{ .Values.a.prot }} }]'), 'bug'],
  ['{{ .Values.b.port }}', 'bug'],
])('the unset value in %j is a %s', (text, grade) => {
  const values = 'a:\n  enabled: false\n  # port: 80'
  expect(gradeOf(firstFailure(values, ifBlock('.Values.a.enabled', text), setting({ 'a.enabled': true })))).toBe(grade)
})

test('the notice that CEL rules did not run is no failure of its own', () => {
  const route =
    'apiVersion: gateway.networking.k8s.io/v1\nkind: HTTPRoute\nmetadata: {name: a}\nspec: {parentRefs: {} }'
  const { candidate, failuresOf } = firstFailure('', ifBlock('.Values.a', route), setting({ a: true }))
  const messages = failuresOf(candidate)
    .map(({ finding }) => finding.message)
    .join()
  expect(messages).toContain('must be of type array')
  expect(messages).not.toContain('<nil>')
})
