/** Deterministic 64-digit hexadecimal IDs for sandboxes and containers. */
import { type Draw, draw, type Purpose } from './draw.ts'

const WORD = 0x100000000
const DIGITS = Array.from('0123456789abcdef', (digit) => digit.charCodeAt(0))

function writeWord(codes: number[], ordinal: number, drawn: number): void {
  let word = drawn * WORD
  for (let at = 8 * ordinal + 7; at >= 8 * ordinal; at--) {
    codes[at] = DIGITS[word & 15]!
    word >>>= 4
  }
}

/**
 * Hashes the purpose once and derives the other words from the result, which is much cheaper than hashing it eight
 * times.
 */
export function hexId(drawn: Draw, ...purpose: readonly Purpose[]): string {
  const first = drawn('id', ...purpose)
  const seed = Math.floor(first * WORD)
  const codes = new Array<number>(64)
  writeWord(codes, 0, first)
  for (let i = 1; i < 8; i++) writeWord(codes, i, draw(seed, i))
  return String.fromCharCode(...codes)
}
