/** Reads the text of an exercise from its files: at build time for lessons, and in the page for the questions of an exam. */
import type { Exercise } from '#engine/grading/exercise.ts'
import { proseFieldsOf } from '#engine/grading/prose.ts'
import { type Files, yamlIn } from '#exercises/versions/sources.ts'
import type { Language } from '../../platform/language.ts'
import type { FormerIds } from '../progress/progress.ts'
import { type ExerciseProse, exerciseProse } from './exercise-prose.ts'

export function proseFromFiles(exercise: Exercise, files: Files, language: Language): ExerciseProse {
  const text = files[`${language}.mdx`]
  const fields = text === undefined ? {} : proseFieldsOf(text)
  if (typeof fields === 'string') throw new Error(`${exercise.id}: ${language}.mdx: ${fields}`)
  const former = files['formerly.yaml']
  return {
    ...exerciseProse(exercise, fields, files['solution.sh'] ?? ''),
    ...(former && { former: yamlIn<FormerIds>(exercise.id, former) }),
  }
}
