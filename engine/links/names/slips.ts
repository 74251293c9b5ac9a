/** Recognises a typo: a name that differs from another by one keystroke, and is unlikely to be the name of a second object. */

import { isTierName } from './tier.ts'

const KEYBOARD = ['qwertyuiop', 'asdfghjkl', 'zxcvbnm']

/** Each row is half a key to the right of the one above it. */
function keyPositionOf(letter: string): { readonly row: number; readonly column: number } | undefined {
  const row = KEYBOARD.findIndex((keys) => keys.includes(letter))
  return row < 0 ? undefined : { row, column: KEYBOARD[row]!.indexOf(letter) + row / 2 }
}

function areNeighbouringKeys(one: string, other: string): boolean {
  const first = keyPositionOf(one)
  const second = keyPositionOf(other)
  if (!first || !second) return false
  return Math.abs(first.row - second.row) <= 1 && Math.abs(first.column - second.column) <= 1
}

/** The one keystroke by which two names differ. It is described as an edit that leads to the longer name. */
interface Keystroke {
  readonly type: 'swapped' | 'doubled' | 'added' | 'neighbouring-key' | 'other-key'
  /** The letters of the same word on either side of it. */
  readonly before: number
  readonly after: number
}

function keystrokeBetween(one: string, other: string): Keystroke | undefined {
  const [long, short] = one.length >= other.length ? [one, other] : [other, one]
  const at = long.split('').findIndex((letter, index) => letter !== short[index])
  if (at < 0) return undefined
  const letter = long[at]!
  const rest = long.slice(at + 1)
  const inWord = {
    before: long.slice(0, at).split(/[-._]/).at(-1)!.length,
    after: rest.split(/[-._]/)[0]!.length,
  }
  if (rest === short.slice(at)) return { ...inWord, type: letter === long[at - 1] ? 'doubled' : 'added' }
  if (long.length !== short.length) return undefined
  if (rest === short.slice(at + 1))
    return { ...inWord, type: areNeighbouringKeys(letter, short[at]!) ? 'neighbouring-key' : 'other-key' }
  return short.slice(at) === rest[0] + letter + rest.slice(1) ? { ...inWord, type: 'swapped' } : undefined
}

/** Names that differ in a number or a tier belong to different objects. */
function differInNumberOrTier(one: string, other: string): boolean {
  const otherWords = other.split('-')
  const differsInTier = one
    .split('-')
    .some((word, index) => word !== otherWords[index] && isTierName(word) && isTierName(otherWords[index] ?? ''))
  return differsInTier || one.replace(/\D/g, '') !== other.replace(/\D/g, '')
}

/** In a shorter word, one other letter often makes another word: `sns` and `sqs`, `tls` and `mtls`. */
const LONG_WORD = 5

/**
 * Whether `written` is `meant` with one wrong keystroke.
 *
 * @param isUsed Something else refers to `meant`. Both objects may then be wanted, so a keystroke that may make another word does not
 * count: `secret` and `secrets`, `cart` and `chart`.
 */
export function isSlip(written: string, meant: string, { isUsed }: { readonly isUsed: boolean }): boolean {
  const keystroke = keystrokeBetween(written, meant)
  if (!keystroke || differInNumberOrTier(written, meant)) return false
  const { type, before, after } = keystroke
  const length = before + 1 + after
  const isInside = before > 0 && after > 0
  if (type === 'doubled') return length > 2
  if (type === 'swapped') return !isUsed || length > 3
  if (isUsed) return isInside && length > LONG_WORD && type !== 'other-key'
  if (type === 'added') return before > 0 || length >= LONG_WORD
  return type === 'neighbouring-key' ? length > 2 : isInside && length >= LONG_WORD
}
