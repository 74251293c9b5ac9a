/** Fetches the questions of an exam attempt, each with the texts of its version and variant. */

import { resolvePreset, type SceneFile } from '#engine/grading/resolve-preset.ts'
import { sitePathOf } from '#exercises/scene-names.ts'
import type { FrozenTexts, Question } from '../../build/exercise-texts.ts'
import type { Language } from '../../platform/language.ts'
import { proseFromFiles } from '../tasks/exercise-prose-files.ts'
import { download } from '../tasks/frozen.ts'

/** Rejects if the site lacks that version or variant, or cannot be reached. */
export async function loadQuestion(preset: string, language: Language): Promise<Question> {
  const file = await download<SceneFile>(sitePathOf(preset))
  const { exercise, source } = resolvePreset(preset, () => file) ?? {}
  if (!exercise?.exam || !source) throw new Error(`There is no exam question ${preset}.`)
  return { id: exercise.id, ...exercise.exam, preset, prose: proseFromFiles(exercise, source, language) }
}

/** The questions that an exam had in version 1, for an attempt that does not list its own. */
export const loadFirstQuestions = async (examId: string, language: Language): Promise<readonly Question[]> =>
  (await download<readonly FrozenTexts[]>(examId)).map(({ id, exam, preset, prose }) => ({
    id,
    ...exam!,
    preset,
    prose: prose[language],
  }))
