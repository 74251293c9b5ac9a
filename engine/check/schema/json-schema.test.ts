import { expect, test } from 'vitest'
import { parseYaml } from '../../std/yaml.ts'
import { flowText } from './json-schema.ts'

test.each(['*', '*.js', '/items/{id}', '/a,b', '/a[0]', '/*'])('the key %s is read back from flow text', (key) => {
  const rule = { paths: { [key]: { calls: ['db:5432'] } } }
  expect(parseYaml(flowText(rule))).toMatchObject({ ok: true, value: rule })
})

test('a star inside a key needs no quotes', () => {
  expect(flowText({ '/*': {} })).toBe('{/*: {}}')
})
