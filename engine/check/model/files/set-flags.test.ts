import { expect, test } from 'vitest'
import { applySetFlag, setFlagError } from './set-flags.ts'

test.each([
  ['set', 'a=true', true],
  ['set-string', 'a=true', 'true'],
  ['set-json', 'a=["b"]', ['b']],
  ['set-json', ' {"a":"b"}', 'b'],
])('a flag sets a typed value, a string or JSON (case %#)', (name, argument, expected) => {
  expect(applySetFlag({}, { name, argument }).a).toEqual(expected)
})

test.each([
  ['set', 'a', 'no value', '--set "a" is invalid: no value. Write it as key=value'],
  ['set', 'a', '', '--set "a" is invalid: Helm cannot parse it. Write it as key=value'],
  [
    'set',
    'a=b,c',
    'c has no value',
    '--set "a=***" is invalid: Helm cannot parse it. Write it as key=value, and a comma in a value as "\\,"',
  ],
  ['set-json', 'a=[b,c', 'unexpected b', '--set-json "a=***" is invalid: the value is not JSON. Write it as key=JSON'],
])('an invalid flag is reported without its value (case %#)', (name, argument, fault, expected) => {
  expect(setFlagError({ name, argument }, fault)).toEqual(expected)
})
