/** Finds the name that was probably meant. */
import { editDistance } from '../../kubectl/suggest.ts'

const withoutDigits = (name: string): string => name.replace(/\d+/g, '')

/** Whether two names differ as a typing error would. `db-1` and `db-2` do not. */
export function isMisspelling(one: string, other: string): boolean {
  const limit = Math.min(one.length, other.length) < 6 ? 1 : 2
  if (one === other || Math.abs(one.length - other.length) > limit) return false
  if (withoutDigits(one) === withoutDigits(other)) return false
  const isTransposed = [...one].sort().join() === [...other].sort().join()
  return editDistance(one.toLowerCase(), other.toLowerCase()) <= (isTransposed ? 2 : limit)
}

export const similarName = (name: string, candidates: readonly string[]): string | undefined =>
  candidates.find((candidate) => isMisspelling(name, candidate))
