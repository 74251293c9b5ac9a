/** The ends of an archive. `files.long.test.ts` has whole imports. */
import { createHash } from 'node:crypto'
import { strToU8, zipSync } from 'fflate'
import { expect, test } from 'vitest'
import { unzip } from './zip.ts'

const unzipped = (bytes) => unzip({ path: 'app.zip', size: bytes.length, read: () => bytes })

test('an archive may end with a comment, as one from GitHub does', () => {
  const zip = Buffer.concat([zipSync({ a: strToU8('a') }), Buffer.from('comment')])
  zip.writeUInt16LE('comment'.length, zip.indexOf('comment') - 2)
  expect(unzipped(zip)).toMatchObject([{ path: 'app/a', size: 1 }])
})

test('an empty archive has no files, and one whose directory is not where it says is damaged', () => {
  expect(unzipped(zipSync({}))).toEqual([])
  const zip = Buffer.from(zipSync({ a: strToU8('a') }))
  zip.writeUInt32LE(0, zip.length - 6)
  expect(unzipped(zip)).toBe('damaged-zip')
})

/** Its bytes hardly compress, and fill several slices. */
const NOISE = Buffer.concat(Array.from({ length: 400 }, (_, index) => createHash('sha256').update(`${index}`).digest()))

test.each([0, 6])('a file that does not compress is read whole at level %i, also behind an extra field', (level) => {
  const [file] = unzipped(zipSync({ a: [NOISE, { level, extra: { 9: strToU8('extra') } }] }))
  expect(Buffer.from(file.read()).equals(NOISE)).toBe(true)
})

test('only the values that overflow are taken from the Zip64 field', () => {
  const sizes = Buffer.alloc(8)
  sizes.writeUInt32LE(NOISE.length)
  // fflate writes no Zip64 field on request, so the field gets its ID afterwards. It follows the entry's 46 bytes and the name.
  const zip = Buffer.from(zipSync({ a: [NOISE, { extra: { 9: sizes } }] }))
  const entry = zip.lastIndexOf('PK\x01\x02')
  zip.writeUInt16LE(1, entry + 46 + 'a'.length)
  zip.writeUInt32LE(0xffffffff, entry + 24)
  expect(unzipped(zip)[0].read()).toHaveLength(NOISE.length)
})

test('an archive may be as large as the limit', () => {
  const ofSize = (size) => unzip({ path: 'app.zip', size, read: () => zipSync({}) })
  expect([200_000_000, 200_000_001].map(ofSize)).toEqual([[], 'large-zip'])
})
