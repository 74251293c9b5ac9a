/** The edges of the rules of an import. `files.long.test.ts` has whole imports. */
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

const fileOf = (path, size, bytes = [97]) => ({ path, size, read: () => Uint8Array.from(bytes) })
const remarksOn = (...files) =>
  Object.fromEntries([...importFiles(files).remarks].map(([kind, paths]) => [kind, [...paths]]))

test.each([
  [fileOf('logo.png', 32_000), {}],
  [fileOf('logo.png', 32_001), { binary: ['logo.png'] }],
  [fileOf('a.txt', 1_000_000), {}],
  [fileOf('a.txt', 1_000_001), { large: ['a.txt'] }],
  [fileOf('a.txt', 4, [0xff, 0xfe, 0x2d, 0x4e]), { converted: ['a.txt'] }],
  [fileOf('a.bin', 40_000, [0xff, 0xfe, 1, 0]), { binary: ['a.bin'] }],
  [{ ...fileOf('link', 0, []), isLink: true }, { outside: ['link'] }],
  [{ ...fileOf('link', 5000, Array(5000).fill(97)), isLink: true }, { unreadable: ['link'] }],
])('a file at the edge of a rule gets the right remark (%#)', (file, remarks) => {
  expect(remarksOn(file)).toEqual(remarks)
})

test('when the files do not all fit, smaller ones come first, and then those with earlier names', () => {
  const sized = (sizes) => Object.entries(sizes).map(([path, size]) => fileOf(path, size))
  expect(remarksOn(...sized({ a: 900_000, b: 800_000, c: 700_000 }))).toEqual({ large: ['a'] })
  expect(remarksOn(...sized({ c: 900_000, b: 900_000, a: 900_000 }))).toEqual({ large: ['c'] })
})
