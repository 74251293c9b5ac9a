/** Decides whether a value may be written to the cache as it is. */
import { memoize } from '../../std/cache.ts'
import type { Secrets } from '../model/objects/secrets.ts'
import { isPlainObject } from './same-data.ts'

/** The environments of a repository repeat most of their texts. */
const harmlessTextsOf = memoize((_: Secrets) => new Set<string>())

/** Whether the value is plain data, which a copy preserves, and has no text that a report would mask. */
export function isStorable(value: unknown, secrets: Secrets): boolean {
  const harmlessTexts = harmlessTextsOf(secrets)
  const isHarmless = (text: string): boolean => {
    if (!harmlessTexts.has(text) && secrets.mask(text) !== text) return false
    harmlessTexts.add(text)
    return true
  }
  const isStorablePart = (part: unknown): boolean => {
    if (typeof part === 'string') return isHarmless(part)
    if (typeof part === 'number' || typeof part === 'bigint') return isHarmless(String(part))
    if (typeof part === 'boolean' || part === undefined || part === null) return true
    if (Array.isArray(part)) return part.every(isStorablePart)
    if (part instanceof Map || part instanceof Set) return [...part].every(isStorablePart)
    return isPlainObject(part) && Object.keys(part).every((key) => isHarmless(key) && isStorablePart(part[key]))
  }
  return isStorablePart(value)
}
