import { expect, test } from 'vitest'
import { storedInteger } from '../../std/int64.ts'
import { validateNumber } from './numeric-limits.ts'

test('multipleOf is exact within int64, and fails for a float above it, as on a real API server', () => {
  const errors = (value) => JSON.stringify(validateNumber(value, { type: 'number', multipleOf: 1 }, 'n'))
  expect(errors(storedInteger(2n ** 63n - 1n))).toBe('[]')
  expect(errors(2 ** 63)).toContain('should be a multiple of 1')
})
