import { expect, test } from 'vitest'
import { isFile, memoryFiles } from './file-tree.ts'

test.each([
  [undefined, false],
  [{ isFolder: false }, true],
  [{ isFolder: true }, false],
  [{ isSpecial: true }, false],
])('only a regular file is a file (case %#)', (info, expected) => {
  expect(isFile({ stat: () => info }, 'a')).toEqual(expected)
})

test.each([
  ['a', { isFolder: true, size: 0 }],
  ['/repo/a/b', { isFolder: false, size: 3 }],
  ['c', { isFolder: false, size: 2 }],
  ['d', undefined],
])('files in memory imply their folders (case %#)', (path, expected) => {
  expect(memoryFiles({ 'a/b': 'xyz', c: new Uint8Array(2) }, '/repo').stat(path)).toEqual(expected)
})
