import { gunzipSync, gzipSync } from 'node:zlib'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { newBudget, TEXT_LENGTH } from './budget.ts'
import { gunzip, gzip } from './gzip.ts'

const repeating = fc.array(fc.constantFrom('apiVersion: v1\n', 'kind: Pod\n', 'é', ' ', '{"a":1}'), { maxLength: 300 })

test('zlib reads the output, and repetitive input shrinks', () => {
  fc.assert(
    fc.property(repeating, (parts) => {
      const text = parts.join('')
      expect(gunzipSync(Uint8Array.from(gzip([...Buffer.from(text)]))).toString()).toBe(text)
    }),
  )
  expect(gzip([...Buffer.from('kind: Pod\n'.repeat(100))]).length).toBeLessThan(60)
})

test('reads zlib output at several levels', () => {
  for (const level of [0, 1, 6, 9])
    fc.assert(
      fc.property(repeating, fc.uint8Array(), (parts, more) => {
        const bytes = Buffer.concat([Buffer.from(parts.join('')), more])
        expect(Buffer.from(gunzip([...gzipSync(bytes, { level })], newBudget(TEXT_LENGTH))!)).toEqual(bytes)
      }),
      { numRuns: 30 },
    )
})

test('the trailer may be split between two steps, and truncated data is corrupt', () => {
  for (let length = 4060; length < 4100; length++) {
    const packed = gzipSync(Buffer.alloc(length, 1), { level: 0 })
    expect(gunzip(packed, newBudget(TEXT_LENGTH))).toHaveLength(length)
    expect(gunzip(packed.subarray(0, -20), newBudget(TEXT_LENGTH))).toBeUndefined()
  }
})

const unpackedText = (bytes: Uint8Array): string | undefined => {
  const plain = gunzip(bytes, newBudget(TEXT_LENGTH))
  return plain && Buffer.from(plain).toString()
}

test.each([0, 1, 9])('data of level %i is corrupt wherever it is truncated', (level) => {
  const packed = gzipSync(`kind: Pod\n${' '.repeat(level > 0 ? 100_000 : 100)}`, { level })
  const accepted = [...packed.keys()].filter((length) => unpackedText(packed.subarray(0, length)) !== undefined)
  expect(accepted).toEqual([])
})

test('all members are read, and padding after the last is ignored', () => {
  const members = [gzipSync('one '), gzipSync('two')]
  for (const padding of [0, 1, 4, 10_000])
    expect(unpackedText(Buffer.concat([...members, Buffer.alloc(padding)]))).toBe('one two')
  expect(unpackedText(Buffer.concat(members).subarray(0, -10))).toBeUndefined()
})
