/** Hexadecimal digests and HMAC. */
import { hmac } from '@noble/hashes/hmac.js'
import { md5 as md5Bytes, sha1 as sha1Bytes } from '@noble/hashes/legacy.js'
import { sha256 as sha256Bytes, sha512 as sha512Bytes } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { utf8Bytes } from './base64.ts'

const digestWith =
  (digest: (bytes: Uint8Array) => Uint8Array) =>
  (text: string | readonly number[]): string =>
    bytesToHex(digest(Uint8Array.from(typeof text === 'string' ? utf8Bytes(text) : text)))

export const md5 = digestWith(md5Bytes)
export const sha1 = digestWith(sha1Bytes)
export const sha256 = digestWith(sha256Bytes)
export const sha512 = digestWith(sha512Bytes)

/** HMAC-SHA256. */
export const hmacSha256 = (key: string, text: string): readonly number[] => [
  ...hmac(sha256Bytes, Uint8Array.from(utf8Bytes(key)), Uint8Array.from(utf8Bytes(text))),
]
