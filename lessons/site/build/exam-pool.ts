/** Finds the pool of an exam at build time. */
import type { Exercise } from '#engine/grading/exercise.ts'
import { variantCount } from '#engine/grading/variants.ts'
import frozen from '#exercises/versions/frozen.json' with { type: 'json' }
import { currentPreset } from '#exercises/versions/versions.ts'
import type { PoolQuestion } from '../features/exam/sitting.ts'

/** For `cka`, the exam questions whose id starts with `cka/`. */
export const questionsOf = (examId: string, exercises: readonly Exercise[]): readonly Exercise[] =>
  exercises.filter(({ id, exam }) => exam && id.startsWith(`${examId}/`))

export const poolOf = (questions: readonly Exercise[]): readonly PoolQuestion[] =>
  questions.map(({ id, exam, minutes, vary }) => ({
    preset: currentPreset(`exercise:${id}`, frozen),
    domain: exam!.domain,
    points: exam!.points,
    minutes,
    variants: variantCount(vary),
  }))
