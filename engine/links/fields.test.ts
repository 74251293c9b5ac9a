import { expect, test } from 'vitest'
import { mapping } from '../check/load/fixtures.ts'
import { portAt, rootFieldOf, selectorIn } from './fields.ts'

test.each([
  '{}',
  '{matchLabels: {a: b}}',
  '{matchExpressions: [{key: a, operator: Exists}, {key: b, operator: In, values: [c]}]}',
])('%s is a label selector', (text) => {
  const { selector } = mapping(`selector: ${text}`)
  expect(selectorIn(rootFieldOf(selector))).toBe(selector)
})

test.each([
  'web',
  '{matchLabels: web}',
  '{matchLabels: {a: b, c: 1}}',
  '{matchExpressions: {}}',
  '{matchExpressions: [{key: a}, {operator: Exists}]}',
  '{matchExpressions: [{key: a, values: b}]}',
])('%s is no label selector', (text) =>
  expect(selectorIn(rootFieldOf(mapping(`selector: ${text}`).selector))).toBeUndefined(),
)

test.each([
  [80, { value: 80, path: ['port'] }],
  ['http', { value: 'http', path: ['port'] }],
  ['', undefined],
  [true, undefined],
])('a port is a number or a name: %j', (port, expected) =>
  expect(portAt(rootFieldOf({ port }), 'port')).toEqual(expected),
)
