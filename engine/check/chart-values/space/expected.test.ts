import { expect, test } from 'vitest'
import { expectedAt, expectedFromSchema, matchesType } from './expected.ts'

test.each([
  [{}, 1, true],
  [{ type: 'integer' }, 1, true],
  [{ type: 'integer' }, '1', false],
  [{ type: ['null', 'string'] }, null, true],
  [{ type: 'object' }, [], false],
  [{ items: { type: 'string' } }, ['a'], true],
  [{ items: { type: 'string' } }, ['a', 1], false],
  [{ enum: ['a'] }, 'a', true],
  [{ enum: ['a'] }, 'b', false],
  [{ required: ['a'] }, {}, false],
  [{ required: ['a'] }, { a: 1 }, true],
  [{ properties: { a: {} } }, { b: 1 }, true],
  [{ properties: { a: {} }, additionalProperties: false }, { b: 1 }, false],
  [{ additionalProperties: false }, {}, true],
  [{ additionalProperties: { type: 'string' } }, { b: 1 }, false],
  [{ items: { properties: { a: {} } } }, [{ b: 1 }], true],
  [{ items: { properties: { a: {} }, additionalProperties: false } }, [{ b: 1 }], false],
])('the schema %j accepts %j: %s', (schema, value, expected) => {
  expect(matchesType(expectedFromSchema(schema), value)).toBe(expected)
})

test.each([
  ['Widget', 'metadata.labels.*', ['string']],
  ['Widget', 'spec', undefined],
  [undefined, 'spec.replicas', ['integer']],
  ['Pod', 'spec.containers', ['array']],
  ['Pod', 'spec.absent', undefined],
  ['Pod', '', undefined],
  ['ServiceMonitor', 'spec.endpoints', ['array']],
])('the type of %s %s is %j', (kind, path, types) => {
  expect(expectedAt({ kind, keys: path.split('.').filter(Boolean) })?.types).toEqual(types)
})
