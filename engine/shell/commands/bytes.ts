/** Conversions between the text of files and pipes and its bytes. */
import { textOfUtf8, utf8Bytes } from '../../std/base64.ts'
import { enforce, type Limit } from '../../std/budget.ts'
import { byteLength } from '../../std/byte-length.ts'
import { bytesIn } from '../../std/ustar.ts'

export const BINARY_SIZE: Limit = { what: 'bytes to encode, compress, archive or checksum', max: 12_000_000 }

/**
 * Some archives, such as those of Helm and podman, are binary strings with one character per byte. They are distinguished from
 * UTF-8 by gzip's magic number, or by tar's block size.
 */
const isArchive = (text: string): boolean =>
  text.startsWith('\x1f\x8b') ||
  (text.startsWith('ustar', 257) && text.length % 512 === 0 && byteLength(text) % 512 !== 0)

export function bytesOf(text: string): readonly number[] {
  enforce(BINARY_SIZE, text.length)
  return isArchive(text) ? bytesIn(text) : utf8Bytes(text)
}

export const sizeInBytes = (text: string): number => (isArchive(text) ? text.length : byteLength(text))

export const sliceBytes = (text: string, start: number, end?: number): string =>
  sizeInBytes(text) === text.length ? text.slice(start, end) : textOfUtf8(bytesOf(text).slice(start, end))

/** Cuts a text or a list into pieces of one size. The last piece may be shorter. */
export const chunksOf = <Whole extends string | readonly unknown[]>(whole: Whole, size: number): Whole[] =>
  Array.from({ length: Math.ceil(whole.length / size) }, (_, at) => whole.slice(at * size, (at + 1) * size) as Whole)
