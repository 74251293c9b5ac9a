/** Malformed inputs, and small ones that describe huge values, end with an error. */
import { expect, test } from 'vitest'
import { jsonPatch } from '../../engine/api/json-patch.ts'
import { strategicMerge } from '../../engine/api/strategic-merge.ts'
import { readTyped } from '../../engine/apiserver/http/protobuf-message.ts'
import { messagePlan } from '../../engine/apiserver/http/protobuf-plan.ts'
import { writeField } from '../../engine/apiserver/http/protobuf-wire.ts'
import { findResults, type JsonPath, parseJsonPath } from '../../engine/lang/jsonpath/jsonpath.ts'
import '../../engine/parts/index.ts'
import { readQuantity } from '../../engine/std/quantity.ts'

test('a JSON patch cannot double a document without end', () => {
  const copies = (count: number) => Array.from({ length: count }, () => ({ op: 'copy', from: '/a', path: '/a/-' }))
  expect(jsonPatch({ a: [1] }, copies(2))).toEqual({ a: [1, [1], [1, [1]]] })
  expect(jsonPatch({ a: ['x'.repeat(1000)] }, copies(60))).toBeUndefined()
})

test.each(['1e999999999', '1e-999999999', '9'.repeat(3000)])(
  'a quantity with too many digits is rejected (%#)',
  (text) => {
    expect(readQuantity(text)).toContain('digits in a quantity')
  },
)

test.each([
  [{ '$setElementOrder/containers': 5 }, 'expected a []interface {}, but received a int64'],
  [{ containers: [null] }, 'list element types are not identical'],
])('a malformed strategic merge patch is an error (%#)', (patch, message) => {
  const merged = strategicMerge({ containers: [{ name: 'c' }] }, patch, 'core.v1.PodSpec')
  expect(merged).toMatchObject({ patchError: expect.stringContaining(message) })
})

test('protobuf nesting is limited', () => {
  const type = 'apiextensions.v1.JSONSchemaProps'
  const { number } = messagePlan(type).find((part) => 'name' in part && part.name === 'not')!
  let bytes = ''
  for (let level = 0; level < 2000; level++) bytes = writeField({ number, value: { bytes } })
  expect(readTyped(type, bytes)).toEqual({ problem: expect.stringContaining('levels of nesting') })
})

test.each([`{.a${'[0,0]'.repeat(40)}}`, '{range .a}'.repeat(300)])('a runaway JSONPath ends (%#)', (text) => {
  const data = { a: JSON.parse(`${'['.repeat(50)}${']'.repeat(50)}`) }
  const found = findResults(parseJsonPath(text) as JsonPath, data, { allowMissingKeys: true })
  expect(found).toMatchObject({ problem: expect.stringContaining("kubefold's limit") })
})
