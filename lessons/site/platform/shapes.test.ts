import { expect, test } from 'vitest'
import {
  isCount,
  isFlag,
  isNumber,
  isText,
  isTime,
  listOf,
  oneOf,
  optional,
  type Shape,
  shape,
  sourceShape,
  tableOf,
} from './shapes.ts'

const SOURCE = { files: { a: '' }, path: 'a' }
const FULL_SOURCE = {
  ...SOURCE,
  name: 'a',
  start: {},
  titles: [{ en: 'a' }],
  namespace: 'a',
  nodeCount: 1000,
  timeout: 0,
}
const WRONG_FIELDS = [
  { files: { a: '', b: '' } },
  { files: { a: 1 } },
  { path: 1 },
  { name: 1 },
  { start: [] },
  { titles: [{ en: 1 }] },
  { namespace: 1 },
  { nodeCount: 1001 },
  { nodeCount: -1 },
  { timeout: -1 },
]

test.each<[string, Shape, unknown[], unknown[]]>([
  ['isText', isText, [''], [1, null]],
  ['isFlag', isFlag, [false, true], [0, 'true']],
  ['isNumber', isNumber, [-1.5, 0], ['1', NaN, Infinity]],
  ['isCount', isCount, [0, 7], [-1, 0.5, '1', 2 ** 53]],
  ['isTime', isTime, [0, 0.5], [-1, '1', null]],
  ['oneOf', oneOf('a', undefined), ['a', undefined], ['b', null]],
  ['optional', optional(isText), ['', undefined], [null, 1]],
  ['listOf', listOf(isText, 2), [[], ['a', 'b']], ['ab', ['a', 1], ['a', 'b', 'c'], null]],
  ['tableOf', tableOf(isText, 1), [{}, { a: '' }], [[], null, { a: 1 }, { a: '', b: '' }]],
  ['shape', shape({ a: optional(isText), b: optional(isFlag) }), [{}, { a: '', c: 1 }], [[], null, 1, { a: '', b: 1 }]],
  ['sourceShape', sourceShape(1), [SOURCE, FULL_SOURCE], WRONG_FIELDS.map((fields) => ({ ...SOURCE, ...fields }))],
])('%s tells valid from invalid values', (_name, isValid, valid, invalid) => {
  expect([...valid, ...invalid].filter((value) => isValid(value))).toEqual(valid)
})
