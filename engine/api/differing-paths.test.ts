import { expect, test } from 'vitest'
import { differingPaths } from './differing-paths.ts'

test.each([
  [1, 1, []],
  [[1, 2], [1, 3], [[1]]],
  [[1], [2, 3], [[]]],
  [undefined, { a: 1 }, [['a']]],
  [undefined, {}, [[]]],
  [{ a: 1 }, 1, [[]]],
  [1, { a: 1 }, [[]]],
  [['a'], 'b', [[]]],
  ['b', ['a'], [[]]],
  [{ a: { b: 1 } }, { c: 1 }, [['a', 'b'], ['c']]],
])('%j and %j differ at %j', (before, after, paths) => {
  expect(differingPaths(before, after)).toEqual(paths)
})
