import { expect, test } from 'vitest'
import { chartInput, mapping } from '../fixtures.ts'
import { obstacleTo } from './obstacles.ts'

/** The type of the obstacle to the value at `path`. A key of `given` replaces the whole default of that key. */
function obstacleOf(
  template: string,
  path: string,
  givenFields: string,
  defaultFields = '',
  file = 'all.yaml',
): string | undefined {
  const { chart } = chartInput({ [`templates/${file}`]: template })
  const given = mapping(givenFields)
  const defaults = mapping(defaultFields)
  return obstacleTo({ chart, given, defaults, merged: { ...defaults, ...given } }, path.split('.'))?.type
}

const under = (condition: string, path = 'size'): string => `{{ if ${condition} }}\na: {{ .Values.${path} }}\n{{ end }}`

test.each([
  ['is printed', 'a: {{ .Values.size }}', 'size: 1', '', undefined],
  ['needs an empty value', under('.Values.host'), 'size: 1', 'host: ""', 'needs-other-value'],
  [
    'is behind two conditions',
    `{{ if .Values.ip }}\n${under('.Values.host')}\n{{ end }}`,
    'size: 1',
    'host: "", ip: ""',
    undefined,
  ],
  ['needs a value that is set', under('.Values.host'), 'size: 1', 'host: a', undefined],
  ['needs a value that the user has emptied', under('.Values.host'), 'size: 1, host: ""', 'host: a', undefined],
  [
    'needs one of two empty values',
    under('or .Values.host .Values.ip'),
    'size: 1',
    'host: "", ip: ""',
    'needs-other-value',
  ],
  ['needs a switch that is off', under('.Values.fast'), 'size: 1', 'fast: false', undefined],
  ['needs a switch without a default', under('.Values.useCache'), 'size: 1', '', undefined],
  ['needs a key that nothing else knows', under('.Values.szie'), 'size: 1', '', 'needs-other-value'],
  ['needs another mode', under('eq .Values.mode "big"'), 'size: 1', 'mode: small', undefined],
  ['is hidden by a default', under('not .Values.host'), 'size: 1', 'host: a', 'overridden-by-default'],
  ['is hidden by a default that the user repeats', under('not .Values.host'), 'size: 1, host: a', 'host: a', undefined],
  ['is hidden by a switch', under('not .Values.auto'), 'size: 1', 'auto: true', undefined],
  ['is 0, and replaced by `default`', 'a: {{ .Values.size | default 3 }}', 'size: 0', '', 'taken-for-unset'],
  [
    'is 0, and also printed as it is',
    'a: {{ .Values.size | default 3 }}\nb: {{ .Values.size }}',
    'size: 0',
    '',
    undefined,
  ],
  [
    'is 0, and left out of `replicas`',
    under('.Values.size').replace('a:', 'replicas:'),
    'size: 0',
    '',
    'taken-for-unset',
  ],
  [
    'is false, and left out of `replicas`',
    under('.Values.size').replace('a:', 'replicas:'),
    'size: false',
    '',
    undefined,
  ],
  ['is 0, and left out of another field', under('.Values.size'), 'size: 0', '', undefined],
])('the obstacle to a value that %s', (_name, template, given, defaults, expected) =>
  expect(obstacleOf(template, 'size', given, defaults)).toBe(expected),
)

test.each([
  ['cache: {enabled: true, size: 1}', 'needs-other-value'],
  ['cache: {enabled: false, size: 1}', undefined],
  ['cache: {size: 1}', undefined],
  ['cache: {enabled: true, size: 1}, metrics: {enabled: false}', undefined],
])('the switch of another feature is an obstacle only if the user has turned on this one: %s', (given, expected) =>
  expect(
    obstacleOf(under('.Values.metrics.enabled', 'cache.size'), 'cache.size', given, 'metrics: {enabled: false}'),
  ).toBe(expected),
)

test.each([
  ['size', 'only-in-notes'],
  ['printNotes', undefined],
])('the value %s is read only in NOTES.txt', (key, expected) =>
  expect(obstacleOf(`{{ .Values.${key} }}`, key, `${key}: 1`, '', 'NOTES.txt')).toBe(expected),
)

test.each([
  ['', 'other-value-is-read'],
  ['server: {size: 2}', undefined],
])("the chosen mode reads another section's value, and the user also gives %j", (more, expected) => {
  const template =
    '{{ if .Values.job.asCron }}\na: {{ .Values.server.size }}\n{{ else }}\na: {{ .Values.job.size }}\n{{ end }}'
  expect(obstacleOf(template, 'job.size', `job: {asCron: true, size: 1}, ${more}`)).toBe(expected)
})
