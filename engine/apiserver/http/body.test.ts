import { expect, test } from 'vitest'
import { withPlainNumbers } from '../../std/json.ts'
import { readYaml } from './body.ts'

test('an integer above 2^53 in a YAML body is a number that keeps its digits', () => {
  const read = readYaml('maximum: 9223372036854775000')
  expect(read).toHaveProperty('value.maximum.text', '9223372036854775000')
  expect(withPlainNumbers(read)).toEqual({ value: { maximum: Number('9223372036854775000') } })
})
