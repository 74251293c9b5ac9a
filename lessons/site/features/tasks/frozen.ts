/**
 * Fetches the texts of frozen (archived, earlier) versions of exercises, for sessions and exam attempts that began with
 * them. A preset is the name of one version of an exercise, such as `exercise:pods/probes@2`.
 */

import type { ExamQuestion } from '#engine/grading/exercise.ts'
import { sitePathOf } from '#exercises/scene-names.ts'
import type { Language } from '../../platform/language.ts'
import { readJson } from '../../platform/read-json.ts'
import { sceneUrl } from '../../platform/scene-url.ts'
import type { ExerciseProse } from './exercise-prose.ts'

/** What a page needs to show an earlier version of an exercise. */
export interface FrozenTexts {
  readonly id: string
  readonly preset: string
  readonly exam?: ExamQuestion | undefined
  readonly prose: Readonly<Record<Language, ExerciseProse>>
}

export async function download<Content>(path: string | undefined): Promise<Content> {
  const response = path === undefined ? undefined : await fetch(sceneUrl(path))
  if (!response?.ok) throw new Error(`The exercise ${path ?? ''} could not be loaded.`)
  return readJson(response)
}

/** Rejects if the site lacks that version or cannot be reached. */
export const loadProse = async (preset: string, language: Language): Promise<ExerciseProse> =>
  (await download<FrozenTexts>(sitePathOf(preset))).prose[language]
