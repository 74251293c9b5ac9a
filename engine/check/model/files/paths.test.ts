import { expect, test } from 'vitest'
import { commonFolder, join, relative } from './paths.ts'

test.each([
  ['/', 'a', '/a'],
  ['a', '/b', '/b'],
  ['a', 'C:/b', 'C:/b'],
  ['//host/a', '../b', '//host/b'],
])('an absolute path replaces the folder (case %#)', (folder, path, expected) => {
  expect(join(folder, path)).toEqual(expected)
})

test.each([
  ['./a/b', 'a/c', '../c'],
  ['a', 'b', '../b'],
  ['a/', 'a/b', 'b'],
])('a relative path climbs to the common folder (case %#)', (from, to, expected) => {
  expect(relative(from, to)).toEqual(expected)
})

test.each([
  [['a/b', 'a/c'], 'a'],
  [['a', 'b'], '.'],
])('the common folder is the longest shared prefix (case %#)', (folders, expected) => {
  expect(commonFolder(folders)).toEqual(expected)
})
