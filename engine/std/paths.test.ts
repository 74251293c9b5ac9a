import { expect, test } from 'vitest'
import { isBelow, isWithin } from './paths.ts'

test.each([
  ['/a', '/', true, true],
  ['/a', '', true, true],
  ['a/b', 'a', true, true],
  ['/a', '/a', true, false],
  ['/ab', '/a', false, false],
  ['/a', '/a/b', false, false],
])('%j and the folder %j: within is %s, and below is %s', (path, folder, within, below) => {
  expect(isWithin(path, folder)).toBe(within)
  expect(isBelow(path, folder)).toBe(below)
})
