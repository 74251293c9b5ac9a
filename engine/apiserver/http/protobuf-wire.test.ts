import { expect, test } from 'vitest'
import { bytesOfText, textOfBytes } from './protobuf-wire.ts'

test.each(['x', 'é'])('a string of %s longer than the limit on arguments is encoded', (char) => {
  const text = char.repeat(200_000)
  expect(textOfBytes(bytesOfText(text)) === text).toBe(true)
})
