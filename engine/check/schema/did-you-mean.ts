/** Suggests the name that the user probably meant. */
import { editDistance } from '../../kubectl/suggest.ts'

const SUGGESTION = 'Did you mean '

/** Whether a fix is a result of `didYouMean`, and not the general advice that replaces a missing one. */
export const isSuggestion = (fix: string | undefined): boolean => fix?.startsWith(SUGGESTION) ?? false

/** `Did you mean "memory"?`, if one of `names` is close to what was typed. */
export function didYouMean(typed: string, names: readonly string[]): string | undefined {
  const letters = (text: string): string => [...text].sort().join('')
  // Two swapped letters count as one edit.
  const distanceTo = (name: string): number =>
    editDistance(typed.toLowerCase(), name.toLowerCase()) - Number(name !== typed && letters(name) === letters(typed))
  const nearest = names.toSorted((a, b) => distanceTo(a) - distanceTo(b))[0]
  const isClose = nearest !== undefined && distanceTo(nearest) <= (typed.length > 3 ? 2 : 1)
  const isPrefix = (name: string): boolean => typed.length > 2 && (name.startsWith(typed) || typed.startsWith(name))
  const meant = isClose ? nearest : names.find(isPrefix)
  return meant && `${SUGGESTION}"${meant}"?`
}
