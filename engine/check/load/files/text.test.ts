import { expect, test } from 'vitest'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { decodeText, fileText } from './text.ts'

test.each([
  ['fffe6100', 'a'],
  ['feff0061', 'a'],
  ['61006200', 'ab'],
  ['00610062', 'ab'],
  ['efbbbf61', 'a'],
  ['ff61', '\ufffda'],
  ['fe61', '\ufffda'],
  ['61fe', 'a\ufffd'],
  ['61ff', 'a\ufffd'],
])('the bytes %s are the text %j', (hex, expected) => expect(decodeText(Buffer.from(hex, 'hex'))).toBe(expected))

test.each(['00616263', '61006263', '61620063', '61626300'])('the bytes %s are binary data', (hex) =>
  expect(decodeText(Buffer.from(hex, 'hex'))).toBeUndefined(),
)

test('a buffer that the caller changes between two checks is decoded again', () => {
  const contents = { file: Buffer.from('old') }
  expect(fileText(memoryFiles(contents), 'file')).toBe('old')
  contents.file.write('new')
  expect(fileText(memoryFiles(contents), 'file')).toBe('new')
})
