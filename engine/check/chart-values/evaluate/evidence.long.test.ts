import { expect, test } from 'vitest'
import { ifBlock } from '../../load/charts/fixtures.ts'
import { firstFailure, podWith, serviceWith } from './fixtures.ts'
import { gradeOf } from './grade.ts'

const invented = (value, provenance = 'typed') => ({ path: ['v'], value, origin: 'generated', provenance })
const grade = (values, text, ...overrides) => gradeOf(firstFailure(values, text, { overrides }))
const when = (text) => ifBlock('.Values.v', text)
const SERVICE = 'apiVersion: v1\nkind: Service\nmetadata: {name: s}\nspec:\n  ports:'

test.each([
  ['{{ toYaml .Values.ports | nindent 2 }}\n  - port: 80', 'suggestion'],
  ['{{ toYaml .Values.ports | nindent 2 }}\n - port: 80', 'bug'],
  ['{{ with .Values.ports }}{{ toYaml . | nindent 2 }}{{ else }} - port: 80{{ end }}', 'bug'],
])('invalid YAML beside a blank list in %j is a %s', (text, expected) => {
  expect(grade('ports: []', when(SERVICE + text), invented('a'))).toBe(expected)
})

test('a rejected number that is derived from an invented one is a suggestion', () => {
  const text = serviceWith('type: NodePort, ports: [{port: 80, nodePort: {{ add .Values.v 1 }} }]')
  expect(grade('', when(text), invented(11085))).toBe('suggestion')
})

test('an unquoted number in an invented command is a suggestion', () => {
  const text = podWith('command: [{{ range .Values.v }}{{ . }},{{ end }}]')
  expect(grade('v: []', when(text), invented(['sleep', '5']))).not.toBe('bug')
})

test('a field of another kind is a bug only if the user did not ask for it', () => {
  const head = 'apiVersion: v1\nkind: {{ .Values.kind }}\nmetadata: {name: a}\n'
  const kind = { path: ['kind'], value: 'ConfigMap', origin: 'chart' }
  expect(grade('kind: Secret', head + when('type: Opaque'), kind, invented('a'))).toBe('suggestion')
  expect(grade('kind: Secret', `${head}type: Opaque`, kind)).toBe('bug')
})

test('a misindented list is a bug even with guessed items', () => {
  const text = `${SERVICE} {{ toYaml .Values.v }}`
  expect(grade('v: []', when(text), invented([{ a: 'b' }], 'guess'))).toBe('bug')
})

test('a map whose second entry lands outside its field is a bug', () => {
  const text = 'apiVersion: v1\nkind: Secret\nmetadata:\n  name: a\n  annotations:\n    {{ toYaml .Values.v }}'
  expect(grade('v: {}', when(text), invented({ 'example.com/a': 'a', 'example.com/b': 'b' }))).toBe('bug')
})

test('.Values inside a range over maps is a bug with any item', () => {
  const text = '{{ range .Values.v }}{{ .Values.a.b }}{{ end }}'
  expect(grade('v: []', text, invented([{ a: 'b' }], 'guess'))).toBe('bug')
})
