import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { ifBlock, setting } from '../../load/charts/fixtures.ts'
import { firstFailure, serviceWith } from './fixtures.ts'
import { comesFromWrittenBlank, sampleValuesFor } from './written-blanks.ts'

const isFromBlank = (values, text, overrides = {}) =>
  comesFromWrittenBlank(
    firstFailure(values, ifBlock('.Values.enabled', text), setting({ enabled: true, ...overrides })),
  )

const ENCODES_A = '# {{ b64enc .Values.a }}'

test.each([
  ['a null', 'a: null', ENCODES_A, {}, true],
  ['two blanks together', '{a: null, b: null}', `${ENCODES_A}{{ b64enc .Values.b }}`, {}, true],
  ['a key in a comment', '# a: text', ENCODES_A, {}, true],
  ['a key that the template tests', '', ifBlock('.Values.a') + ENCODES_A, {}, true],
  ['an empty number', 'a: ""', serviceWith('ports: [{port: {{ .Values.a }} }]'), {}, true],
  ['a key that the chart does not offer', '', ENCODES_A, {}, false],
  ['a value that is set', 'a: [1]', ENCODES_A, {}, false],
  ['a value that the candidate removed', 'a: text', ENCODES_A, { a: null }, false],
  ['an optional key', 'nameOverride: null', '# {{ b64enc .Values.nameOverride }}', {}, false],
  ['a blank beside another failure', 'a: null', '# {{ .Values.a }}{{ b64enc 1 }}', {}, false],
])('whether the failure is explained by %s', (_, values, text, overrides, expected) => {
  expect(isFromBlank(values, text, overrides)).toBe(expected)
})

/** The template fails while `a` is blank, whatever the condition is. Only a use that is reached can explain that. */
test.each([
  ['.Values.set', true],
  ['.Values.unset', false],
  ['.Values.list', false],
  ['not .Values.unset', true],
  ['not .Values.set', false],
  ['and .Values.set .Values.unset', false],
  ['or .Values.unset .Values.set', true],
  ['not (and .Values.set .Values.unset)', true],
  ['not (or .Values.unset .Values.set)', false],
  ['eq .Values.set "x"', true],
  ['eq .Values.set "z"', false],
  ['ne .Values.set "z"', true],
  ['.Values.overridden', true],
  ['.Capabilities.APIVersions.Has "a/v1"', true],
  ['hasPrefix "x" .Release.Name', true],
])('whether a blank counts as written under the condition %s: %s', (condition, expected) => {
  const text = ifBlock(condition, '# {{ .Values.a }}') + ifBlock('not .Values.a', '{{ b64enc 1 }}')
  const values = '{a: null, set: x, unset: false, list: [], overridden: {}}'
  expect(isFromBlank(values, text, { 'overridden.key': true })).toBe(expected)
})

test.each([
  [[], ['example']],
  [{}, { example: 'example' }],
  [null, 'example'],
])('the first sample for %j has its type', (blank, expected) => expect(sampleValuesFor(blank)[0]).toEqual(expected))
