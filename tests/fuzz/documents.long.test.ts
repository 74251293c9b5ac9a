/** JSON, YAML, quantities and durations: no input throws, and what is written can be read again. */
import fc from 'fast-check'
import { expect } from 'vitest'
import { parseDuration } from '../../engine/std/duration.ts'
import { goJsonOf } from '../../engine/std/go-value.ts'
import { storedInteger, stringifyJson } from '../../engine/std/int64.ts'
import { parseJson, parsePlainJson } from '../../engine/std/json.ts'
import { type JsonValue, jsonEquals } from '../../engine/std/json-value.ts'
import {
  compareQuantities,
  quantityOf,
  quantityText,
  readQuantity,
  valueOfQuantity,
} from '../../engine/std/quantity.ts'
import { duplicateKeyErrors, formatYaml, parseYaml, splitYaml } from '../../engine/std/yaml.ts'
import { fuzz, HARD_WORDS, mutations } from './fuzz.ts'

const JSON_SAMPLES = ['{"a":[1,-2.5e3,true,null],"b":{"c":"\\u00e9\\n"}}', '[[],{},"",9223372036854775807]']

const YAML_SAMPLES = [
  'a: &x {b: [1, 0x1f, yes]}\nc:\n  <<: *x\n  d: |+\n    text\n\n',
  "---\n- ? a\n  : !!binary YQ==\n- \"q\\x41\"\n- >-\n  folded\n  text\n- 'it''s' # comment\n...\n",
  '%TAG !e! tag:yaml.org,2002:\n---\na: !e!int 1_000\n',
]

const PUNCTUATION = [...'{}[]:,"\'\\-?&*!|>#%\n\t ', '<<', '---', '\\u', '\ufeff', '\r\n']

const words = fc.oneof(fc.constantFrom(...HARD_WORDS, ...PUNCTUATION), fc.string())

const { tree } = fc.letrec<{ tree: JsonValue }>((self) => ({
  tree: fc.oneof(
    { maxDepth: 4 },
    fc.oneof(words, fc.boolean(), fc.constant(null), fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n).map(storedInteger)),
    fc.array(self('tree'), { maxLength: 3 }),
    fc.array(fc.tuple(words, self('tree')), { maxLength: 3 }).map((entries) => Object.fromEntries(entries)),
  ),
}))

function isJson(text: string): boolean {
  try {
    JSON.parse(text)
    return true
  } catch {
    return false
  }
}

fuzz('the JSON reader accepts what JSON.parse accepts', mutations(JSON_SAMPLES, PUNCTUATION), (text) => {
  expect('value' in parseJson(text)).toBe(isJson(text))
})

fuzz(
  'the YAML reader returns a value or a problem',
  mutations([...YAML_SAMPLES, ...JSON_SAMPLES], PUNCTUATION),
  (text) => {
    for (const part of splitYaml(text)) {
      const parsed = parseYaml(part.text)
      expect(parsed.ok ? formatYaml(parsed.value) : parsed.problem.message).not.toBe('')
      duplicateKeyErrors(part.text)
    }
  },
)

fuzz('JSON and YAML keep every key and every int64', tree, (value) => {
  expect(jsonEquals(parsePlainJson(stringifyJson(value)) as JsonValue, value)).toBe(true)
  expect(jsonEquals(parsePlainJson(goJsonOf(value, { indent: ' ' })) as JsonValue, value)).toBe(true)
  const parsed = parseYaml(formatYaml({ value }))
  expect(parsed.ok && jsonEquals(parsed.value, { value })).toBe(true)
})

fuzz('a quantity is rejected or finite', mutations(['100m', '1.5Gi', '12e3'], [...'e-.09', 'Ei', 'n']), (text) => {
  const quantity = readQuantity(text)
  if (typeof quantity === 'string') return
  expect(Number.isFinite(valueOfQuantity(quantity))).toBe(true)
  expect([-1, 0, 1]).toContain(compareQuantities(quantity, quantityOf('1m')))
  expect(quantityText(quantity)).toMatch(/^[+-]?[\d.]/)
})

fuzz('a duration is rejected or fits into an int64', mutations(['1h30m', '-1.5s'], [...'hms.9']), (text) => {
  const duration = parseDuration(text)
  if (typeof duration === 'number') expect(Math.abs(duration)).toBeLessThanOrEqual(2 ** 63 / 1e6)
})
