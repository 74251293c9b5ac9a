/**
 * The English and the Chinese title of each lesson and of the cheat sheet, by page id. The engine cannot read the lessons, so it
 * imports a copy, which `npx vitest run lesson-titles --update` writes.
 */
import titles from './lesson-titles.generated.json' with { type: 'json' }

export const LESSON_TITLES: Readonly<Record<string, readonly string[]>> = titles
