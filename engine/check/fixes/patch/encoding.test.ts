import { expect, test } from 'vitest'
import { encodeLike } from './encoding.ts'

test.each([
  ['fffe6200', 'fffe6100'],
  ['feff0062', 'feff0061'],
  ['6200', '6100'],
  ['0062', '0061'],
  ['efbbbf62', 'efbbbf61'],
  ['efbb80', '61'],
  ['efbcbf', '61'],
  ['e4bbbf', '61'],
  ['', '61'],
])('in a file that begins with the bytes %s, "a" is %s', (original, encoded) => {
  expect(Buffer.from(encodeLike(Buffer.from(original, 'hex'), 'a')).toString('hex')).toBe(encoded)
})
