import fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseStandardJson } from './standard-json.ts'

test('an escaped key is not taken for a key of an earlier object', () => {
  const keys = ['\\\\', '\\u00e9', '\\n'].map((key) => Object.keys(parseStandardJson(`{"earlier":1,"${key}":1}`))[1])
  expect(keys).toEqual(['\\', 'é', '\n'])
})

test('any value is read back, with its keys in their order', () => {
  fc.assert(
    fc.property(fc.jsonValue({ stringUnit: fc.constantFrom(...'\\"\n: a1') }), (value) => {
      const text = JSON.stringify({ '\\': value }, null, 1)
      expect(JSON.stringify(parseStandardJson(text), null, 1)).toBe(text)
    }),
  )
})
