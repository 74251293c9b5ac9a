/**
 * Fetches the texts of frozen (archived, earlier) versions of exercises, for sessions and exam attempts that began with
 * them. A preset is the name of one version of an exercise, such as `exercise:pods/probes@2`.
 */

import { sitePathOf } from '#exercises/scene-names.ts'
import type { FrozenTexts } from '../../build/exercise-texts.ts'
import type { Language } from '../../platform/language.ts'
import { readJson } from '../../platform/read-json.ts'
import { sceneUrl } from '../../platform/scene-url.ts'
import type { ExerciseProse } from './exercise-prose.ts'

export async function download<Content>(path: string | undefined): Promise<Content> {
  const response = path === undefined ? undefined : await fetch(sceneUrl(path))
  if (!response?.ok) throw new Error(`The exercise ${path ?? ''} could not be loaded.`)
  return readJson(response)
}

/** Rejects if the site lacks that version or cannot be reached. */
export const loadProse = async (preset: string, language: Language): Promise<ExerciseProse> =>
  (await download<FrozenTexts>(sitePathOf(preset))).prose[language]
