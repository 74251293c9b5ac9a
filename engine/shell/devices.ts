/**
 * The endless device files /dev/zero, /dev/random and /dev/urandom. Filters read them in chunks from stdin.
 *
 * Left out: the high bit of random bytes, so that they are valid text.
 */
import { exceed, TEXT_LENGTH } from '../std/budget.ts'

export const isDevice = (path: string): boolean =>
  path === '/dev/zero' || path === '/dev/urandom' || path === '/dev/random'

const BLOCK = 1024

/** The next characters of a device: `length` rounded up to whole blocks. `seed` is a draw between 0 and 1. */
export function deviceChunk(path: string, length: number, seed: number): string {
  const blocks = Math.ceil(length / BLOCK)
  if (path === '/dev/zero') return '\0'.repeat(blocks * BLOCK)
  let state = (seed * 2 ** 32) | 1
  const codes: number[] = Array(BLOCK).fill(0)
  return Array.from({ length: blocks }, () => {
    for (let at = 0; at < BLOCK; at++) {
      state ^= state << 13
      state ^= state >>> 17
      state ^= state << 5
      codes[at] = state >>> 25
    }
    return String.fromCharCode(...codes)
  }).join('')
}

/** Reading a device to its end exceeds the limit on text. Returns undefined for any other path. */
export const readDevice = (path: string): undefined => (isDevice(path) ? exceed(TEXT_LENGTH) : undefined)
