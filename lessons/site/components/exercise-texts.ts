/** Loads exercises at build time: their initial cluster, and their text in each language. */

import type { ExamQuestion } from '../../../engine/check/grading/exercise.ts'
import { frontMatterOf } from '../../../engine/check/grading/prose.ts'
import type { Language } from '../page/strings.ts'
import { exercisesFrom } from '../worker/exercise.ts'
import { presetOfExercise } from '../worker/initial-world.ts'
import type { StageOrigin } from '../worker/messages.ts'
import { type ExerciseProse, exerciseProse } from './exercise-prose.ts'

const FILES = import.meta.glob<string>('../../../exercises/*/*/*.{yaml,sh,mdx}', {
  query: '?raw',
  import: 'default',
  eager: true,
})

const EXERCISES = exercisesFrom(FILES)

export type { ExerciseProse }

const folderOf = (id: string): string | undefined => {
  const path = Object.keys(FILES).find(
    (file) => file.endsWith('/exercise.yaml') && FILES[file]!.includes(`id: ${id}\n`),
  )
  return path?.slice(0, -'exercise.yaml'.length)
}

export function proseOf(id: string, language: Language): ExerciseProse | undefined {
  const folder = folderOf(id)
  const entry = EXERCISES.get(id)
  if (folder === undefined || !entry) return undefined
  const file = `${folder}${language}.mdx`
  const fields = FILES[file] === undefined ? {} : frontMatterOf(FILES[file])
  if (typeof fields === 'string') throw new Error(`${file}: ${fields}`)
  return exerciseProse(entry.exercise, fields, FILES[`${folder}solution.sh`] ?? '')
}

/** An exam question, with its points and domain. */
export interface Question extends ExamQuestion {
  readonly id: string
  /** The preset of its cluster. */
  readonly preset: string
  readonly prose: ExerciseProse
}

/** The questions of an exam. For `cka`, those whose id starts with `cka/`. */
export const questionsOf = (exam: string, language: Language): readonly Question[] =>
  [...EXERCISES.values()].flatMap(({ exercise: { id, exam: scoring } }) =>
    scoring && id.startsWith(`${exam}/`)
      ? [{ id, ...scoring, preset: presetOfExercise(id), prose: proseOf(id, language)! }]
      : [],
  )

/** The preset and seed that a page's cluster starts from. */
export function originFor({
  preset,
  exercise,
}: {
  readonly preset?: string | undefined
  readonly exercise?: string | undefined
}): StageOrigin {
  const entry = exercise === undefined ? undefined : EXERCISES.get(exercise)
  if (entry) return { preset: presetOfExercise(entry.exercise.id), seed: entry.exercise.seed }
  return { preset: preset ?? 'three-nodes', seed: 1 }
}
