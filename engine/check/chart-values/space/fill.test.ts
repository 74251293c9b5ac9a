import { expect, test } from 'vitest'
import { ifBlock } from '../../load/charts/fixtures.ts'
import { buildFromUses, isValidFor, itemPerField, outputFieldOf, plausibleValues } from './fill.ts'
import { podSpec, schemaOfV, valueNode } from './fixtures.ts'

/** The plausible values for the first key of values.yaml. */
const valuesFor = (values, template, more?) =>
  plausibleValues(valueNode(values.split(':')[0], values, template, more), 1, 'full')
const SCALARS = ['extra-1', 1, '30s']
const LIST = ['extra-1a', 'extra-1b']
const MAP = { 'extra-1a': 'extra-1a', 'extra-1b': 'extra-1b' }

test.each([
  ['v:', '', []],
  ['v:', '{{ .Values.v }}', SCALARS],
  ['v:', '{{ int .Values.v }}', [1]],
  ['v:', '{{ b64enc .Values.v }}', ['extra-1', '30s']],
  ['v:', '{{ join "," .Values.v }}', [LIST]],
  ['v:', '{{ toYaml .Values.v }}', []],
  ['v:', '{{ .Values.v | nindent 2 }}', []],
  ['v:', ifBlock('.Values.v'), [...SCALARS, LIST, MAP]],
  ['v: []', ifBlock('.Values.v'), [LIST]],
  ['v: {}', ifBlock('.Values.v'), [MAP]],
  ['v: ""', ifBlock('.Values.v'), SCALARS],
  ['useTls:', '{{ .Values.useTls }}', [true]],
  ['useTls: ""', '{{ .Values.useTls }}', SCALARS],
  ['useExistingSecret:', '{{ .Values.useExistingSecret }}', ['extra-1']],
  ['appVersion:', '{{ .Values.appVersion }}', []],
  ['v:', 'apiVersion: {{ .Values.v }}', []],
  ['v:', 'kind: {{ .Values.v }}', []],
  ['port:', '{{ .Values.port }}', [10001, '10001']],
  ['v:', 'cpu: {{ .Values.v }}', ['100m']],
  ['memory:', 'cpu: {{ .Values.memory }}', ['1Gi', '100m']],
  ['v: ""\n# v: mine', '{{ .Values.v }}', ['mine']],
  ['v:', ifBlock('eq .Values.v "a" "" nil'), ['a']],
  ['v: {}', ifBlock('.Values.v.a', '{{ .Values.v.cpu }}'), [{ a: true, cpu: '100m' }]],
  ['v: {}', '{{ .Values.v.minAvailable }}{{ .Values.v.maxUnavailable | default 1 }}', [{ minAvailable: 1 }]],
  ['v: {}', '{{ .Values.v.maxUnavailable }}', [{ maxUnavailable: 1 }]],
  ['v: {}\n  # a: mine', ifBlock('.Values.v.a'), [{ a: 'mine' }]],
  ['v: {}\n  # a: 1\n  # b: 2', '{{ .Values.v.a }}', [{ a: 1 }]],
  ['v: {}\n  # a: 1\n  # b: 2', '{{ .Values.v.a }}{{ toYaml .Values.v }}', [{ a: 1, b: 2 }]],
  ['v:', '{{ range .Values.v }}{{ . }}{{ end }}', [['extra-10002', 'extra-10003']]],
  ['v:', '{{ range $k, $v := .Values.v }}{{ int . }}{{ end }}', [{ 'extra-1a': 1, 'extra-1b': 1 }]],
  ['v: {}', '{{ range .Values.v }}{{ int . }}{{ end }}', [{ 'extra-1a': 1, 'extra-1b': 1 }]],
  ['v: []', '{{ range $i, $v := .Values.v }}{{ int . }}{{ end }}', [[1]]],
  ['v: [a, b, c]', '{{ range .Values.v }}{{ . }}{{ end }}', [['a', 'b']]],
  ['v: []', '{{ range .Values.v }}{{ toYaml . }}{{ end }}', []],
  [
    'v: []',
    '{{ range .Values.v }}{{ .name }}{{ .a }}{{ end }}',
    [
      [
        { name: 'extra-1a', a: 'extra-10002' },
        { name: 'extra-1b', a: 'extra-10003' },
      ],
    ],
  ],
  ['cidrs: []', '{{ range .Values.cidrs }}{{ . }}{{ end }}', [['192.0.2.0/24', '198.51.100.0/24']]],
])('for %j and the template %j, the plausible values are %j', (values, template, expected) => {
  expect(valuesFor(values, template)).toEqual(expected)
})

test.each([
  ['hostPID: {{ .Values.v }}', [true]],
  ['priority: {{ .Values.v }}', [1]],
  ['restartPolicy: {{ .Values.v }}', ['Always']],
  ['subdomain: {{ .Values.v }}', SCALARS],
  ['subdomain: {{ toJson .Values.v | nindent 4 }}', [...SCALARS, LIST, MAP]],
  ['os: {{ toJson .Values.v }}', [{ name: 'extra-1' }]],
  ['schedulingGates: {{ toJson .Values.v }}', [[{ name: 'extra-10002' }, { name: 'extra-10003' }]]],
  ['readinessGates: {{ toJson .Values.v }}', [[{ conditionType: 'extra-10002' }, { conditionType: 'extra-10003' }]]],
  ['overhead: {{ toJson .Values.v }}', [{ 'extra-1a': 1, 'extra-1b': 1 }]],
  ['dnsConfig:\n    options: {{ toJson .Values.v }}', [[{ name: 'extra-10002' }, { name: 'extra-10003' }]]],
  ['{{ toYaml .Values.v }}', []],
  ['containers:\n  - name: a\n    {{ toYaml .Values.v }}', []],
])('the Pod field %j gets %j', (field, expected) => {
  expect(valuesFor('v:', podSpec(field))).toEqual(expected)
})

test.each([
  [{ type: 'integer' }, [1]],
  [{ enum: ['', 'a'] }, ['a']],
  [{ examples: ['b'] }, ['b']],
  [{ anyOf: [{ type: 'integer' }, { type: 'array' }] }, [1]],
])('the schema %j leads to %j', (schema, expected) => {
  expect(valuesFor('v:', '{{ .Values.v }}', schemaOfV(schema))).toEqual(expected)
})

test.each([
  ['v:', '', null, false],
  ['labels:', '', { a: 'b', c: 1 }, false],
  ['labels:', '', { a: 'b' }, true],
  ['labels:', '', [1], true],
  ['v:', '{{ range .Values.v }}{{ end }}', 'a', false],
  ['v:', '{{ .Values.v.a }}', 'a', false],
  ['v:', '{{ .Values.v.a }}', {}, false],
  ['v:', ifBlock('.Values.v.a'), {}, true],
  ['v:', ifBlock('.Values.v.a'), [1], false],
  ['v:', '{{ int .Values.v.a }}', { a: 'b' }, false],
  ['v:', '{{ range .Values.v }}{{ int . }}{{ end }}', [1, 'a'], false],
  ['v:', '{{ toYaml .Values.v | trim }}', 1, true],
  ['v:', '{{ .Values.v }}{{ toYaml .Values.v }}', { a: 1 }, true],
  ['v:', '{{ .Values.v }}{{ .Values.v.a }}', { a: 1 }, true],
  ['v:', '{{ .Values.v }}{{ range .Values.v }}{{ end }}', [1], true],
  ['v:', podSpec('priority: {{ .Values.v }}'), 'a', false],
  ['v:', podSpec('restartPolicy: {{ .Values.v }}'), 'a', false],
  ['v:', podSpec('volumes: {{ .Values.v }}'), 'a', true],
  ['v:', podSpec('volumes: {{ toYaml .Values.v }}'), 'a', false],
  ['v:', podSpec('volumes: {{ toYaml .Values.v }}'), { emptyDir: {} }, true],
  ['v:', podSpec('volumes: {{ toYaml .Values.v }}'), { typo: 1 }, false],
  ['v:', podSpec('os: {{ toYaml .Values.v }}'), { typo: 1 }, false],
])('for %j and the template %j, %j is valid: %s', (values, template, value, expected) => {
  expect(isValidFor(valueNode(values.split(':')[0], values, template), value)).toBe(expected)
})

test.each([
  ['v', 'v: []', 'os: {{ toYaml .Values.v }}', ''],
  ['v', 'v: []', 'os: {{ .Values.v }}', 'os'],
  ['v', 'v: []', 'volumes: {{ toYaml .Values.v }}', 'volumes'],
  ['volumes', 'volumes: []', 'tolerations: {{ toYaml .Values.volumes }}', ''],
  ['volumes', 'volumes: []', 'volumes: {{ toYaml .Values.volumes }}', 'volumes'],
  ['volumes', 'volumes: []', 'subdomain: {{ toYaml .Values.volumes }}', 'subdomain'],
  ['hosts', 'hosts: []', 'volumes: {{ toYaml .Values.hosts }}', 'volumes'],
  ['v.name', 'v: {name: ""}', 'os: {{ toYaml .Values.v }}', 'name'],
  ['v.name', 'v: {name: ""}', 'os: {{ .Values.v }}', ''],
])('%s in %j, written by %j, is meant for the field "%s"', (path, values, field, name) => {
  expect(outputFieldOf(valueNode(path, values, podSpec(field))).name).toBe(name)
})

test.each([
  ['v: {}', false],
  ['v: {extra: null}', true],
])('a key that the API lacks may be set in %j: %s', (values, expected) => {
  expect(
    isValidFor(valueNode('v.extra', values, podSpec(`os: {{ toYaml .Values.v }}${ifBlock('.Values.v.extra')}`)), true),
  ).toBe(expected)
})

test('a minimal value omits the fields that the template tests, but not a list that it only loops over', () => {
  const template =
    '{{ .Values.v.cpu }}{{ if .Values.v.a }}{{ range .Values.v.a }}{{ . }}{{ end }}{{ end }}{{ range .Values.v.b }}{{ int . }}{{ end }}'
  expect(buildFromUses(valueNode('v', 'v: {}', template), 1, 'minimal')).toEqual({ cpu: '100m', b: [1] })
})

test.each([
  [ifBlock('.a'), undefined],
  [
    ifBlock('.a') + ifBlock('.b'),
    [
      { name: 'extra-1a', a: true },
      { name: 'extra-1b', b: true },
    ],
  ],
])('a loop with %s gets one item for each optional field: %j', (body, expected) => {
  expect(itemPerField(valueNode('v', 'v: []', `{{ range .Values.v }}{{ .name }}${body}{{ end }}`), 1)).toEqual(expected)
})
