import { expect, test } from 'vitest'
import { dbSubchart, ifBlock, withDependencies } from '../../load/charts/fixtures.ts'
import { candidateSpace, schemaOfV, valueNode } from './fixtures.ts'
import { isOptional, settableDescendants } from './tree.ts'

test.each([
  ['.Values.v', true],
  ['or .Values.v .Values.w', true],
  ['not .Values.v', false],
  ['.Values.w', false],
  ['.Release.IsInstall', false],
])('a value that is printed under {{ if %s }} may be missing: %s', (condition, expected) => {
  expect(isOptional(valueNode('v', '', ifBlock(condition, '{{ .Values.v }}')))).toBe(expected)
})

test.each([
  ['.Values.v | default 1', true],
  ['coalesce .Values.v 1', true],
  ['quote .Values.v', false],
  ['not .Values.v', true],
  ['not .Values.v.a', false],
])('the value in {{ %s }} may be missing: %s', (expression, expected) => {
  expect(isOptional(valueNode('v', '', `{{ ${expression} }}`))).toBe(expected)
})

test('the keys of global and of a map with defaults are set one by one', () => {
  const { root } = candidateSpace(
    '{a: {x: {k: 1}}, b: {}}',
    '{{ range .Values.a }}{{ .c }}{{ end }}{{ .Values.b.c }}{{ .Values.global.c }}',
  )
  expect(settableDescendants(root).map(({ path }) => path.join('.'))).toEqual([
    'a',
    'a.x',
    'a.x.k',
    'a.x.c',
    'b',
    'global',
    'global.c',
  ])
})

test.each([
  ['db', []],
  ['db', ['name: db']],
  ['store', ['name: other', 'name: db, alias: store']],
])('the examples of a subchart are under %s with the dependencies %j', (key, entries) => {
  expect(
    valueNode(`${key}.v`, '', '', { ...withDependencies(...entries), ...dbSubchart('# v: mine', '{{ .Values.v }}') })
      .examples,
  ).toEqual(['mine'])
})

test.each([
  ['v: []', 'item'],
  ['v: {}', 'entry'],
])('a loop over %j takes the schema of an %s', (values, example) => {
  expect(
    valueNode(
      'v.*',
      values,
      '{{ range .Values.v }}{{ . }}{{ end }}',
      schemaOfV({ items: { examples: ['item'] }, additionalProperties: { examples: ['entry'] } }),
    ).examples,
  ).toEqual([example])
})
