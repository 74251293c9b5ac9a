/** Fetches the questions of an exam attempt, each with the texts of its version and variant. */

import type { ExamQuestion } from '#engine/grading/exercise.ts'
import { resolvePreset, type SceneFile } from '#engine/grading/resolve-preset.ts'
import { sitePathOf } from '#exercises/scene-names.ts'
import type { Language } from '../../platform/language.ts'
import type { ExerciseProse } from '../tasks/exercise-prose.ts'
import { proseFromFiles } from '../tasks/exercise-prose-files.ts'
import { download, type FrozenTexts } from '../tasks/frozen.ts'

/** A question of an exam attempt, with its texts. */
export interface Question extends ExamQuestion {
  readonly id: string
  /** The preset of its cluster. */
  readonly preset: string
  readonly prose: ExerciseProse
}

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
