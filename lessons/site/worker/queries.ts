/**
 * The worker's on-demand features: completion, inspection, manifest validation, invariants and exercise grading. The
 * first render of a cluster needs none of them.
 */
import type { World } from '../../../engine/cluster/world.ts'
import { part } from '../../../engine/std/part.ts'
import { type Exercises, exercisesFrom, exerciseWorld, type Graded, grade } from './exercise.ts'

export { complete } from './complete.ts'
export { inspect } from './inspect.ts'
export { evaluateInvariants } from './invariants.ts'
export { problemsOf } from './problems.ts'

/** The exercises of lessons, excluding exams. */
const EXERCISES = exercisesFrom(
  import.meta.glob<string>(
    [
      '../../../exercises/*/*/exercise.yaml',
      '../../../exercises/*/*/scene/**',
      '!../../../exercises/{13-cka,14-ckad,15-cks}/**',
    ],
    { query: '?raw', import: 'default', eager: true },
  ),
)

const exam = part<typeof import('./exam.ts')>('exam')

const exercisesWith = (id: string): Exercises => (EXERCISES.has(id) ? EXERCISES : exam().QUESTIONS)

/** The initial world of an exercise. Undefined if the exercise does not exist. */
export const createExerciseWorld = (id: string, seed: number): World | undefined =>
  exerciseWorld(exercisesWith(id), id, seed)

export const gradeExercise = (id: string, initial: World, world: World): Graded =>
  grade(exercisesWith(id), id, initial, world)
