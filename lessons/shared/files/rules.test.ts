/** The edges of the rules of an import. `files.test.ts` has whole imports. */
import { expect, test } from 'vitest'
import { importFiles } from './rules.ts'

test.each([
  ['.', 'unreadable'],
  ['a'.repeat(5000), 'unreadable'],
  ['C:/a', 'outside'],
])('a path that cannot be used is left out, and reported (%#)', (path, remark) => {
  const { files, remarks } = importFiles([{ path, size: 0, read: () => new Uint8Array() }])
  expect([files, [...remarks.keys()]]).toEqual([[], [remark]])
})
