import { expect, test } from 'vitest'
import { conditionText, ifBlock } from '../../load/charts/fixtures.ts'
import { overridesToTry, prerequisitesOf } from './choices.ts'
import { podSpec, schemaOfV, valueNode } from './fixtures.ts'

const tried = (...chart) =>
  overridesToTry(valueNode(...chart)).map(({ value, origin }) => `${origin} ${JSON.stringify(value)}`)
const OPTIONAL = '{{ with .Values.v }}{{ toYaml . }}{{ end }}'

test.each([
  ['v: true', '', []],
  ['v: true', '{{ .Values.v }}', ['switch false']],
  ['# One of a, b\nv: a', '', []],
  ['# One of a, b\nv: a', '{{ .Values.v }}', ['chart "b"']],
  ['# v: b\nv: a', '{{ .Values.v }}', []],
  ['# v: b\nv: ""', '{{ .Values.v }}', ['chart "b"']],
  ['v: a', ifBlock('eq .Values.v "b" "" "<nil>"'), ['chart "b"']],
  ['v: 0', ifBlock('gt .Values.v 1'), ['chart 2']],
  ['v: 0', '{{ int .Values.v }}', ['generated 1']],
  ['v:', ifBlock('eq .Values.v "a" "b"'), ['chart "a"', 'chart "b"']],
  [
    'v: ClusterIP',
    `type: {{ .Values.v }}${ifBlock('eq .Values.v "ExternalName" "NodePort"')}`,
    ['chart "NodePort"', 'chart "LoadBalancer"'],
  ],
  ['v: Always', podSpec('restartPolicy: {{ .Values.v }}'), []],
  ['v:', podSpec('hostPID: {{ .Values.v }}'), ['switch true', 'switch false']],
  ['', ifBlock('.Values.v'), ['switch true']],
  ['v: a', OPTIONAL, ['generated ""']],
  ['v: [a]', OPTIONAL, ['generated []']],
  ['v: {a: 1}', OPTIONAL, ['generated null']],
  ['v: 1', OPTIONAL, []],
  ['v: {enabled: true, a: 1}', OPTIONAL, []],
  ['v: {a: 1}', OPTIONAL + ifBlock('.Values.v', '{{ .Values.v.a }}'), []],
  ['v: a', `${OPTIONAL}{{ .Values.v }}`, []],
  ['v: a', ifBlock('.Values.v'), []],
  ['v: []\n# - a', OPTIONAL, ['chart ["a"]']],
  ['v: []\n# - a: null', OPTIONAL, []],
  [
    'v: {}\n  # cpu: 2',
    `{{ .Values.v.cpu }}${ifBlock('.Values.v.a')}`,
    ['chart {"cpu":2}', 'generated {"a":true,"cpu":"100m"}', 'generated {"cpu":"100m"}'],
  ],
  ['v: {}', `${OPTIONAL}{{ .Values.v.cpu }}${ifBlock('.Values.v.a')}`, ['generated {"a":true,"cpu":"100m"}']],
  ['v: {}\n  # b: 2', '{{ .Values.v.cpu }}', ['generated {"cpu":"100m"}']],
  ['v: [{cpu: 2}]', '{{ range .Values.v }}{{ .cpu }}{{ end }}', ['generated [{"cpu":"100m"}]']],
  [
    'v: []',
    '{{ range .Values.v }}{{ if or .a .b }}{{ end }}{{ end }}',
    ['generated [{"a":true,"b":true}]', 'generated [{},{}]', 'generated [{"a":true},{"b":true}]'],
  ],
])('for %j and the template %j, the search tries %j', (values, template, expected) => {
  expect(tried('v', values, template)).toEqual(expected)
})

test.each([
  ['replicas', 'replicas: 1', ['generated 3']],
  ['replicas', 'replicas: auto', []],
  ['size', 'size: 1', []],
  ['port', 'port: 80', ['generated 10001']],
  ['port', 'port: http', []],
  ['ports.http', 'ports: {http: 80}', ['generated 10002']],
  ['targetPort', 'targetPort: 80', []],
  ['a.port', '{a: {port: 80}, args: ["--port=80"]}', []],
  ['volumeMounts', 'volumeMounts: []', []],
  ['volumeMounts', '{volumeMounts: [], volumes: [a]}', []],
  [
    'a.volumeMounts',
    '{volumes: [], a: {volumeMounts: []}}',
    ['generated [{"name":"extra-1a","mountPath":"/mnt/extra-1a"},{"name":"extra-1b","mountPath":"/mnt/extra-1b"}]'],
  ],
])('for %s in %j, the search tries %j', (path, values, expected) => {
  expect(tried(path, values, `{{ toYaml .Values.${path} }}`)).toEqual(expected)
})

test('an unread flag is flipped, because it may enable a subchart', () => {
  expect(tried('db.enabled', 'db: {enabled: false}', '')).toEqual(['switch true'])
})

test('only what values.schema.json allows is tried', () => {
  expect(
    tried('v', 'v: a', ifBlock('.Values.v', '{{ .Values.v }}{{ eq .Values.v "c" }}'), schemaOfV({ enum: ['a', 'b'] })),
  ).toEqual(['chart "b"'])
})

test.each([
  ['volumeMounts', 'volumes: []', ['volumes']],
  ['minAvailable', 'maxUnavailable: 1', ['!maxUnavailable']],
  ['loadBalancerIP', 'type: ClusterIP', ['or(type="LoadBalancer")']],
  ['http.nodePort', 'type: ClusterIP', ['or(type="LoadBalancer",type="NodePort")']],
  ['nodePort', 'type: other', []],
  ['nodePort', '', []],
  ['port', '{type: ClusterIP, volumes: []}', []],
])('%s beside %j requires %j, unless it is empty', (path, values, expected) => {
  const node = valueNode(path, values, `{{ .Values.${path} }}`)
  expect(prerequisitesOf(node, 1).map(conditionText)).toEqual(expected)
  expect(prerequisitesOf(node, '')).toEqual([])
})

test('a word has the type of the default', () => {
  expect(tried('v', 'v: 1', ifBlock('eq (toString .Values.v) "a"'))).toEqual([])
})

test('every item keeps its name', () => {
  const overrides = overridesToTry(valueNode('v', 'v: []', '{{ range .Values.v }}{{ .name | default "" }}{{ end }}'))
  expect(overrides.flatMap(({ value }) => value.map(Object.keys))).toEqual([['name'], ['name']])
})
