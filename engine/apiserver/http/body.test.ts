import { expect, test } from 'vitest'
import { storedInteger } from '../../std/int64.ts'
import { withPlainNumbers } from '../../std/json.ts'
import { readYaml } from './body.ts'

test('an integer above 2^53 in a YAML body is a number that keeps its digits', () => {
  const read = readYaml('maximum: 9223372036854775000')
  expect(read).toHaveProperty('value.maximum.text', '9223372036854775000')
  expect(withPlainNumbers(read)).toEqual({ value: { maximum: storedInteger(9223372036854775000n) } })
})
