/** Encodes an edited text as its file was encoded. It is the reverse of `decodeText`. */
import { strToU8 } from 'fflate'

function utf16(text: string, isLittleEndian: boolean): Uint8Array {
  const view = new DataView(new ArrayBuffer(text.length * 2))
  for (let index = 0; index < text.length; index++) view.setUint16(index * 2, text.charCodeAt(index), isLittleEndian)
  return new Uint8Array(view.buffer)
}

export function encodeLike(original: Uint8Array | undefined, text: string): Uint8Array {
  const [first, second, third] = original ?? []
  // The byte order marks of UTF-16, little-endian and big-endian.
  if (first === 0xff && second === 0xfe) return utf16(`\uFEFF${text}`, true)
  if (first === 0xfe && second === 0xff) return utf16(`\uFEFF${text}`, false)
  // UTF-16 without a mark: an ASCII character has one zero byte, which comes second in little-endian.
  if (first === 0 || second === 0) return utf16(text, second === 0)
  const hasByteOrderMark = first === 0xef && second === 0xbb && third === 0xbf
  return strToU8(hasByteOrderMark ? `\uFEFF${text}` : text)
}

export const isSameBytes = (one: Uint8Array, other: Uint8Array): boolean =>
  one.length === other.length && one.every((byte, index) => byte === other[index])
