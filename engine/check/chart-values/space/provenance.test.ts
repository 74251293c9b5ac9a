import { expect, test } from 'vitest'
import { ifBlock } from '../../load/charts/fixtures.ts'
import { overridesToTry } from './choices.ts'
import { podSpec, schemaOfV, valueNode } from './fixtures.ts'

const PRINTED = '{{ .Values.v }}'

test.each([
  ['v: false', ifBlock('.Values.v'), 'switch'],
  ['v: false', ifBlock('.Values.v', PRINTED), 'guess'],
  ['', ifBlock('.Values.v'), 'guess'],
  ['v: a', ifBlock('eq .Values.v "b"'), 'word'],
  ['# v: b\nv: ""', PRINTED, 'example'],
  ['# v: CHANGEME\nv: ""', PRINTED, 'guess'],
  ['v: ""', PRINTED, 'guess'],
  ['# v: "a-{{ .Values.mine }}"\nv: ""', PRINTED, 'guess'],
  ['# Mounts a Secret (deprecated, use w)\nv: false', ifBlock('.Values.v'), 'guess'],
  ['v: ""', podSpec(`hostname: ${PRINTED}`), 'typed'],
  ['v: a', ifBlock('.Values.v', PRINTED), 'removal'],
])('the first value for %j in %j has the provenance %s', (values, template, expected) => {
  expect(overridesToTry(valueNode('v', values, template))[0].provenance).toBe(expected)
})

test('a schema makes the type of a string certain', () => {
  expect(overridesToTry(valueNode('v', 'v: ""', PRINTED, schemaOfV({ type: 'string' })))[0].provenance).toBe('typed')
})

test('the chart does not vouch for a switch in a section for PodSecurityPolicy', () => {
  const node = valueNode('psp.create', 'psp: {create: false}', ifBlock('.Values.psp.create'))
  expect(overridesToTry(node)[0].provenance).toBe('guess')
})
