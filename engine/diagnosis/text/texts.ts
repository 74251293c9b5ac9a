/** The words and the lesson of one link of a chain. */

import { definitionOf } from '../causes/lookup.ts'
import type { Link } from '../model/chain.ts'
import type { Language, Wording } from './cause-text.ts'

export const wordingOf = (link: Link, language: Language): Wording =>
  definitionOf(link.cause)[language](link.cause, link)

export function lessonOf({ cause }: Link): string {
  const { lesson, lessonFor } = definitionOf(cause)
  return lessonFor?.(cause) ?? lesson
}
