import { expect, test } from 'vitest'
import { ifBlock, setting } from '../../load/charts/fixtures.ts'
import { configMap } from '../../load/discovery/fixtures.ts'
import { firstFailure, serviceWith } from './fixtures.ts'
import {
  hasBetterValue,
  hasWrongStructure,
  namesCandidateValue,
  rejectsCandidateValue,
  suppliesObjects,
} from './generated-values.ts'
import '../../../parts/index.ts'

/** The failure of a template that renders only if the candidate enables it. */
const failureOf = (template, set, values = '') =>
  firstFailure(values, ifBlock('.Values.enabled', template), setting({ enabled: true, ...set }))
const reported = (finding, set) => ({ candidate: setting(set), failure: { finding: { cause: {}, ...finding } } })
const PORTS = serviceWith('ports: {{ toJson .Values.v }}')
const PORT_ZERO = serviceWith('ports: [{port: 0}]')
const TYPO = serviceWith('ports: [{port: 80}], typo: a')
const UNQUOTED = configMap('a', '{a: {{ .Values.v }} }')

test.each([
  ['a copied list', true, PORTS, { v: [{ name: 'a' }] }, ''],
  ['a copied number', true, PORT_ZERO, { v: 0 }, ''],
  ["the template's own number", false, PORT_ZERO, { v: 1 }, ''],
  ['a supplied key', true, TYPO, { v: { typo: 'a' } }, ''],
  ["the template's own key", false, TYPO, { v: { other: 'a' } }, ''],
  [
    'a key with too little indentation',
    false,
    serviceWith('ports: [{port: 80}], selector: null, typo: a'),
    { v: { typo: 'a' } },
    '',
  ],
  ['a number in place of a string', true, UNQUOTED, { v: 2 }, 'v: a'],
  ['a number that lacks quote', false, UNQUOTED, { v: 2 }, 'v: 1'],
  ['a boolean in place of a string', true, UNQUOTED, { v: false }, 'v: a'],
])('the rejection of %s is the fault of the values: %s', (_, expected, template, set, values) => {
  expect(rejectsCandidateValue(failureOf(template, set, values))).toBe(expected)
})

test.each([
  ['{{ .Values.v.a.b }}', { v: 'x' }, true],
  ['{{ .Values.v.a.b }}', { 'db.v': 'x' }, true],
  ['{{ .Values.w.a.b }}', { v: 'x' }, false],
  ['{{ range .Values.v }}{{ .a }}{{ end }}', { v: ['x'] }, true],
  ['{{ range list 1 }}{{ .a }}{{ end }}', { nameOverride: 'x' }, false],
  ['a: b: c', { v: 'x' }, false],
  [PORT_ZERO, { v: 'x' }, false],
])('%j fails on the guessed structure of %j: %s', (template, set, expected) => {
  expect(hasWrongStructure(failureOf(template, set))).toBe(expected)
})

test.each([
  ['a map for a list', true, PORTS, { port: 80 }],
  ['a list for a map', true, configMap('a', '{{ toJson .Values.v }}'), ['a']],
  ['a string for a map', true, configMap('a', '{{ toJson .Values.v }}'), 'a'],
  ['a list for its item', true, serviceWith('ports: [{{ toJson .Values.v }}]'), [{ port: 80 }]],
  ['an invalid label', false, configMap('a, labels: {{ toJson .Values.v }} '), { a: 'b c' }],
  ['a value that is never written', false, ifBlock('kindIs "slice" .Values.v', 'a: b: c'), ['a']],
])('another shape corrects %s: %s', (_, expected, template, v) => {
  expect(hasBetterValue(failureOf(template, { v }))).toBe(expected)
})

test.each([
  [{ v: 'abc' }, true],
  [{ v: 'is' }, false],
  [{ v: 'miss' }, false],
  [{ v: ['missing'] }, true],
  [{ v: { 'example.com/a': 1 } }, true],
  [{ v: { abc: 1 } }, false],
  [{ nameOverride: 'abc' }, false],
  [{ v: 'Event' }, false],
])('a message names a string of %j: %s', (set, expected) => {
  expect(
    namesCandidateValue(reported({ message: '"example.com/a" of default/abc is missing.', because: ['Event'] }, set)),
  ).toBe(expected)
})

test('a workload that is not ready may name the value in an Event', () => {
  expect(namesCandidateValue(reported({ rule: 'not-ready', message: '', because: ['no abc'] }, { v: 'abc' }))).toBe(
    true,
  )
})

test.each([
  ['kind: Pod', true],
  ['Pod', false],
  [[{ kind: 'Pod', metadata: {} }], true],
  [{ kind: 'Pod' }, false],
  [{ metadata: {} }, false],
])('%j holds a whole manifest: %s', (v, expected) => {
  expect(suppliesObjects(reported({}, { v }))).toBe(expected)
})

test.each([
  ['another shape', hasBetterValue, PORTS, { port: 80 }],
  ['a guessed structure', hasWrongStructure, '{{ .Values.v.a }}', 'a'],
])("%s excuses a generated value, but not the chart's own example", (_, isExempt, template, value) => {
  const verdict = (origin) =>
    isExempt(firstFailure('', ifBlock('.Values.v', template), { overrides: [{ path: ['v'], value, origin }] }))
  expect(['generated', 'chart'].map(verdict)).toEqual([true, false])
})
