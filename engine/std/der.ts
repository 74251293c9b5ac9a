/**
 * DER (tag, length, value) encoding for certificates and CSRs.
 *
 * Upstream: ITU-T X.690
 */

export const TAGS = {
  boolean: 1,
  integer: 2,
  bits: 3,
  bytes: 4,
  object: 6,
  text: 0x0c,
  time: 0x17,
  longTime: 0x18,
  sequence: 0x30,
  set: 0x31,
} as const

export interface DerValue {
  readonly tag: number
  readonly bytes: readonly number[]
}

/** Parses consecutive values, without descending into them. Truncated data is ignored. */
export function derValues(bytes: readonly number[]): readonly DerValue[] {
  const values: DerValue[] = []
  for (let at = 0; at + 1 < bytes.length;) {
    const short = bytes[at + 1]!
    const digits = short < 0x80 ? 0 : short & 0x7f
    const start = at + 2 + digits
    const length = digits === 0 ? short : bytes.slice(at + 2, start).reduce((sum, byte) => sum * 256 + byte, 0)
    values.push({ tag: bytes[at]!, bytes: bytes.slice(start, start + length) })
    at = start + length
  }
  return values
}

/** Encodes a length, in long form above 127. */
const lengthOf = (length: number): readonly number[] =>
  length < 0x80 ? [length] : length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff]

/** Encodes a value from nested values or raw bytes. */
export function derOf(tag: number, ...contents: readonly (readonly number[])[]): readonly number[] {
  const bytes = contents.flat()
  return [tag, ...lengthOf(bytes.length), ...bytes]
}
