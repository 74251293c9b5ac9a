import { expect, test } from 'vitest'
import { md5, sha1, sha256, sha512 } from './digests.ts'

test('digests match the reference values', () => {
  expect(sha1('')).toBe('da39a3ee5e6b4b0d3255bfef95601890afd80709')
  expect(sha1('https://127.0.0.1:23712etcd-cluster')).toBe('1764ecc188264acc5cafdc172866cea45a1a7528')
  expect(md5('abc')).toBe('900150983cd24fb0d6963f7d28e17f72')
  expect(sha256([97, 98, 99])).toBe('ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad')
  expect(sha512('abc')).toMatch(/^ddaf35a193617aba.*2a9ac94fa54ca49f$/)
})
