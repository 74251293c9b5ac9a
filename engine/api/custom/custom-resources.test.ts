import { expect, test } from 'vitest'
import type { ValidationRule } from '../types.generated.ts'
import { evaluateCelRules } from './cel-rules.ts'
import { withSchemaDefaults } from './defaulting.ts'
import { validateEmbeddedResources, validateListSetsAndMaps } from './invariants.ts'
import { pruneUnknownFields } from './prune.ts'
import type { Schema } from './structural.ts'
import { validateDefaults } from './validate-defaults.ts'
import { validateAgainstSchema } from './validate-schema.ts'
import { byPreference } from './versions.ts'
import '../../parts/extras.ts'

const object = (properties: Record<string, Schema>, more: Schema = {}): Schema => ({
  type: 'object',
  properties,
  ...more,
})

const errorsOf = (value: unknown, schema: Schema, before?: unknown): readonly string[] =>
  validateAgainstSchema(value, schema, before === undefined ? undefined : { value: before }).map(
    ({ field, message }) => `${field}: ${message}`,
  )

test('unknown fields are pruned and reported unless preserved', () => {
  const keeps = { 'x-kubernetes-preserve-unknown-fields': true }
  const schema = object({
    spec: object({ a: { type: 'string' }, free: { type: 'object', ...keeps }, half: object({ b: object({}) }, keeps) }),
    list: { type: 'array', items: object({ c: { type: 'integer' } }) },
  })
  const prunedPaths: string[] = []
  const value = {
    kind: 'Any',
    metadata: { name: 'x' },
    spec: { a: 'a', nope: 1, free: { any: { thing: 1 } }, half: { other: 1, b: { gone: 1 } } },
    list: [{ c: 1, d: 2 }],
  }
  expect(pruneUnknownFields(value, schema, (path) => prunedPaths.push(path))).toEqual({
    kind: 'Any',
    metadata: { name: 'x' },
    spec: { a: 'a', free: { any: { thing: 1 } }, half: { other: 1, b: {} } },
    list: [{ c: 1 }],
  })
  expect(prunedPaths).toEqual(['spec.nope', 'spec.half.b.gone', 'list[0].d'])
})

test('an object with nothing to prune or default keeps its reference', () => {
  const schema = object({ spec: object({ a: { type: 'string', default: 'x' } }) })
  const value = { spec: { a: 'a' } }
  expect(withSchemaDefaults(pruneUnknownFields(value, schema), schema)).toBe(value)
})

test('defaults come from the outside in, and stand in for nulls that are not allowed', () => {
  const schema = object({
    spec: object(
      { a: { type: 'integer', default: 1 }, b: { type: 'string', nullable: true, default: 'x' } },
      { default: {} },
    ),
    map: { type: 'object', additionalProperties: object({ c: { type: 'boolean', default: true } }) },
  })
  const coerce = (value: Record<string, unknown>) => withSchemaDefaults(pruneUnknownFields(value, schema), schema)
  expect(coerce({})).toEqual({ spec: { a: 1, b: 'x' } })
  expect(coerce({ spec: { a: null, b: null }, map: { k: {} } })).toEqual({
    spec: { a: 1, b: null },
    map: { k: { c: true } },
  })
})

test('schema violations are reported per field', () => {
  const schema = object(
    {
      n: { type: 'integer', minimum: 1, maximum: 5 },
      s: { type: 'string', maxLength: 3, pattern: '^[a-z]*$' },
      e: { type: 'string', enum: ['a', 'b'] },
      p: { 'x-kubernetes-int-or-string': true },
      l: { type: 'array', maxItems: 1, items: { type: 'string' } },
      t: { type: 'string', format: 'date-time' },
    },
    { required: ['n'] },
  )
  expect(errorsOf({ n: 3, s: 'abc', e: 'a', p: '10%', l: ['x'], t: '2026-01-05T09:00:00Z' }, schema)).toEqual([])
  expect(errorsOf({ s: 'ABCD', e: 'c', p: true, l: [1, 'x'], t: 'soon' }, schema)).toEqual([
    'e: Unsupported value: "c": supported values: "a", "b"',
    'l[0]: Invalid value: "integer": l[0] in body must be of type string: "integer"',
    'l: Too many: 2: must have at most 1 item',
    'p: Invalid value: "boolean": p in body must be of type integer,string: "boolean"',
    's: Too long: may not be more than 3 bytes',
    't: Invalid value: "soon": t in body must be of type date-time: "soon"',
    'n: Required value',
  ])
  expect(errorsOf({ n: 9, s: 'A' }, schema)).toEqual([
    'n: Invalid value: 9: n in body should be less than or equal to 5',
    `s: Invalid value: "A": s in body should match '^[a-z]*$'`,
  ])
})

test('oneOf needs exactly one match and reports the closest alternative', () => {
  const schema = object(
    { a: { type: 'integer' }, b: { type: 'integer' } },
    { oneOf: [{ required: ['a'] }, { required: ['b'] }] },
  )
  expect(errorsOf({ a: 1 }, schema)).toEqual([])
  expect(errorsOf({ a: 1, b: 1 }, schema)).toEqual([
    '<nil>: Invalid value: "": "" must validate one and only one schema (oneOf). Found 2 valid alternatives',
  ])
  expect(errorsOf({}, schema)).toEqual([
    '<nil>: Invalid value: "": "" must validate one and only one schema (oneOf). Found none valid',
    'a: Required value',
  ])
})

test('ratcheting accepts unchanged invalid values', () => {
  const keyed = { 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['k'] }
  const item = object({ k: { type: 'string' }, v: { type: 'string', maxLength: 1 } })
  const schema = object({ a: { type: 'string', maxLength: 1 }, l: { type: 'array', items: item, ...keyed } })
  const before = { a: 'long', l: [{ k: 'x', v: 'long' }] }
  expect(errorsOf({ ...before, l: [{ k: 'new', v: '1' }, ...before.l] }, schema, before)).toEqual([])
  expect(errorsOf({ a: 'other', l: [{ k: 'x', v: 'other' }] }, schema, before)).toHaveLength(2)
})

test('list keys are unique and embedded resources are validated', () => {
  const schema = object({
    s: { type: 'array', 'x-kubernetes-list-type': 'set', items: { type: 'string' } },
    o: { type: 'object', 'x-kubernetes-embedded-resource': true, 'x-kubernetes-preserve-unknown-fields': true },
  })
  expect(validateListSetsAndMaps({ s: ['a', 'b', 'a', 'a'] }, schema)).toMatchObject([
    { field: 's[2]', message: 'Duplicate value: "a"' },
  ])
  expect(
    validateEmbeddedResources({ o: { kind: 'Pod', metadata: { name: 'a/b' } } }, schema).map(({ field }) => field),
  ).toEqual(['o.apiVersion', 'o.metadata.name'])
})

test('versions sort by Kubernetes version priority', () => {
  const names = ['foo10', 'v1alpha1', 'v10', 'v2', 'v1beta2', 'bar', 'v11alpha2', 'v1beta10']
  expect(names.toSorted(byPreference)).toEqual([
    'v10',
    'v2',
    'v1beta10',
    'v1beta2',
    'v11alpha2',
    'v1alpha1',
    'bar',
    'foo10',
  ])
})

test('CEL rules see self and oldSelf', () => {
  const rules = (...all: readonly object[]) => ({
    'x-kubernetes-validations': all as readonly ValidationRule[],
  })
  const schema = object({
    spec: object(
      {
        min: { type: 'integer' },
        max: { type: 'integer', ...rules({ rule: 'self >= oldSelf', message: 'only grows' }) },
        'is-in': { type: 'string', ...rules({ rule: "self != ''", reason: 'FieldValueRequired' }) },
      },
      rules(
        { rule: 'self.min <= self.max', messageExpression: "string(self.min) + ' is too much'", fieldPath: '.min' },
        { rule: "!has(self.is__dash__in) || self.is__dash__in in ['', 'a']" },
      ),
    ),
  })
  const evaluate = (spec: object, before?: object) =>
    evaluateCelRules({ spec }, schema, before && { value: { spec: before } }).map(
      ({ field, message }) => `${field}: ${message}`,
    )
  expect(evaluate({ min: 1, max: 2, 'is-in': 'a' })).toEqual([])
  expect(evaluate({ min: 3, max: 2, 'is-in': '' })).toEqual([
    'spec.min: Invalid value: 3 is too much',
    "spec.is-in: Required value: failed rule: self != ''",
  ])
  expect(evaluate({ min: 3, max: 1 }, { min: 3, max: 2 })).toEqual([
    'spec.min: Invalid value: 3 is too much',
    'spec.max: Invalid value: 1: only grows',
  ])
  expect(evaluate({ min: 3, max: 2 }, { min: 3, max: 2 })).toEqual([])
})

test('defaults must satisfy their schema', () => {
  const schema = object({
    n: { type: 'integer', maximum: 3, default: 5 },
    o: object({ a: { type: 'string' } }, { default: { b: 1 } }),
    fine: { type: 'string', default: 'x' },
  })
  expect(validateDefaults(schema, 's').map(({ field, message }) => `${field}: ${message}`)).toEqual([
    's.properties[n].default: Invalid value: 5:  in body should be less than or equal to 3',
    's.properties[o].default: Invalid value: {"b":1}: must not have unknown fields',
  ])
})
