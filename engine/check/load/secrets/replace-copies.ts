/**
 * Masks the known secrets wherever they occur in a text. A short word such as `admin` may occur by chance, so a `WordRule` decides by its
 * surroundings whether it is masked.
 */

import { groupBy } from '../../../std/group-by.ts'
import { isShortWord, MASK } from '../../model/objects/secrets.ts'
import { MIN_LENGTH } from './copies.ts'
import { isInKubernetesName } from './kubernetes-names.ts'

/** Decides whether a short word, which is at `start` to `end` of the text, is masked there. */
export type WordRule = (text: string, start: number, end: number) => boolean

/** The word is all that is quoted, or all that follows a key or a list marker. */
export const asWholeValue: WordRule = (text, start, end) => {
  const before = text.slice(Math.max(0, start - 2), start)
  const after = text.slice(end, end + 2)
  if (/["']$/.test(before)) return /^\\?["']/.test(after)
  return /(?:^|=|[:=-] |\n)$/.test(before) && /^(?:$|[\r\n,;&}\]"']| #)/.test(after)
}

/** The word is not part of a longer word, of a field path or of a file name. */
export const asWord: WordRule = (text, start, end) =>
  !/[\w.]/.test(text[start - 1] ?? '') && !/^\.?\w/.test(text.slice(end, end + 2))

/** Whether one of the user's values occurs in the text as a whole value. */
export function isQuotedIn(text: string, value: string): boolean {
  // The API server writes a number as in `Invalid value: 70000: must be less`.
  const isWhole = (start: number, end: number): boolean =>
    asWholeValue(text[end] === ':' ? text.slice(0, end) : text, start, end)
  let start = value === '' ? -1 : text.indexOf(value)
  while (start >= 0 && !isWhole(start, start + value.length)) start = text.indexOf(value, start + 1)
  return start >= 0
}

/** The start of a secret that ends in an ellipsis is masked if it has at least this length. */
const MIN_CUT_LENGTH = 8

/** How much of the text at `start` is the secret. A message may have cut the secret short. */
function matchLength(text: string, start: number, secret: string, masksWord: WordRule): number {
  if (text.startsWith(secret, start))
    return !isShortWord(secret) || masksWord(text, start, start + secret.length) ? secret.length : 0
  let length = MIN_LENGTH
  while (length < secret.length && text[start + length] === secret[length]) length++
  const isCut = /^["']?(?:\.\.\.|…)/.test(text.slice(start + length, start + length + 4))
  return isCut && length >= MIN_CUT_LENGTH ? length : 0
}

/** Returns a function that masks the secrets in a text. Its lines keep their numbers. */
export function copyReplacer(secrets: Iterable<string>, masksWord: WordRule): (text: string) => string {
  // Secrets are indexed by their first characters, so that each position of the text is compared with only a few.
  const byStart = groupBy([...new Set(secrets)], (secret) => secret.slice(0, MIN_LENGTH))
  if (byStart.size === 0) return (text) => text
  const longestAt = (text: string, start: number): number => {
    const candidates = byStart.get(text.slice(start, start + MIN_LENGTH)) ?? []
    return candidates.reduce((longest, secret) => Math.max(longest, matchLength(text, start, secret, masksWord)), 0)
  }
  return (text) => {
    let masked = ''
    let copiedTo = 0
    for (let start = 0; start + MIN_LENGTH <= text.length; start++) {
      const end = start + longestAt(text, start)
      if (end === start || end <= copiedTo || isInKubernetesName(text, start, end)) continue
      // A secret that overlaps the one before it extends that mask.
      if (start < copiedTo)
        masked += text
          .slice(copiedTo, end)
          .replace(/^[^\r\n]+/, '')
          .replace(/[^\r\n]+/g, MASK)
      else masked += text.slice(copiedTo, start) + text.slice(start, end).replace(/[^\r\n]+/g, MASK)
      copiedTo = end
    }
    return masked + text.slice(copiedTo)
  }
}
