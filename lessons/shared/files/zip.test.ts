/** The ends of an archive. `files.test.ts` has whole imports. */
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
