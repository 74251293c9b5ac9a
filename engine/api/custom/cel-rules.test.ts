import { expect, test } from 'vitest'
import '../../parts/extras.ts'
import { storedInteger } from '../../std/int64.ts'
import { evaluateCelRules } from './cel-rules.ts'
import { withSchemaDefaults } from './defaulting.ts'
import type { Schema } from './structural.ts'
import { validateAgainstSchema } from './validate-schema.ts'

const withSpec = (spec: Schema): Schema => ({ type: 'object', properties: { spec } })

function errorsOf(schema: Schema, rules: readonly string[], spec: unknown): readonly string[] {
  const withRules = withSpec({ ...schema, 'x-kubernetes-validations': rules.map((rule) => ({ rule })) })
  return evaluateCelRules({ spec }, withRules, undefined).map(({ message }) => message)
}

test('a rule that exceeds its cost limit stops the validation', () => {
  const rule = 'self.contains(self)'
  expect(errorsOf({ type: 'string' }, [rule, 'false'], 'a'.repeat(11_000))).toEqual([
    `Invalid value: "string": 'operation cancelled: actual cost limit exceeded': no further validation rules will be run due to call cost exceeds limit for rule: ${rule}`,
  ])
})

test('the rules of an object share one budget', () => {
  const rules = (count: number) => Array.from({ length: count }, () => 'self.contains(self)')
  expect(errorsOf({ type: 'string' }, rules(12), 'a'.repeat(9_000))).toEqual([])
  expect(errorsOf({ type: 'string' }, rules(20), 'a'.repeat(9_000))).toEqual([
    'Invalid value: "string": validation failed due to running out of cost budget, no further validation rules will be run',
  ])
})

test('rules and bounds see integers beyond 2^53 exactly', () => {
  const spec = storedInteger(2n ** 53n + 1n)
  expect(errorsOf({ type: 'integer' }, ['self == 9007199254740993', 'self % 2 == 1'], spec)).toEqual([])
  expect(validateAgainstSchema({ spec }, withSpec({ type: 'integer', maximum: 2 ** 53 }))).toMatchObject([
    { message: 'Invalid value: 9007199254740993: spec in body should be less than or equal to 9007199254740992' },
  ])
})

test('a string of format byte is decoded for rules', () => {
  expect(errorsOf({ type: 'string', format: 'byte' }, ["self == b'hi'"], 'aGk=')).toEqual([])
})

test.each(['constructor', '__proto__', 'toString'])('%s is an ordinary property and an unknown format', (name) => {
  const schema: Schema = { type: 'object', properties: { [name]: { type: 'string', format: name, default: 'a' } } }
  const defaulted = withSchemaDefaults({}, schema)
  expect(JSON.stringify(defaulted)).toBe(`{"${name}":"a"}`)
  expect(validateAgainstSchema(defaulted, schema)).toEqual([])
  expect(errorsOf({ type: 'string', format: name }, ["self == 'a'"], 'a')).toEqual([])
})
