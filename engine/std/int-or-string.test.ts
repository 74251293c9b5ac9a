import { expect, test } from 'vitest'
import { percentOf, scaledIntOrString } from './int-or-string.ts'

test('scales percentages, keeps numbers and rejects other strings', () => {
  expect(scaledIntOrString(3, 10, true)).toBe(3)
  expect(scaledIntOrString('25%', 10, true)).toBe(3)
  expect(scaledIntOrString('25%', 10, false)).toBe(2)
  expect(scaledIntOrString('100%', 7, false)).toBe(7)
  expect(scaledIntOrString('25', 10, true)).toBeUndefined()
  expect(percentOf(' 25%')).toBeUndefined()
})
