/**
 * What the worker does only when it is asked: it completes a line, shows an object, reads a manifest, looks at the laws, begins exercises and
 * grades them. A part of its own, because the first picture of a cluster needs none of it.
 */
import type { World } from '../../../engine/cluster/world.ts'
import { part } from '../../../engine/std/part.ts'
import { type Exercises, exercisesFrom, exerciseWorld, type Graded, grade } from './exercise.ts'

export { complete } from './complete.ts'
export { inspect } from './inspect.ts'
export { lawsOf } from './laws.ts'
export { problemsOf } from './problems.ts'

/** Those of lessons. */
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

/** The world that an exercise begins with; undefined when there is no such exercise. */
export const beginExercise = (id: string, seed: number): World | undefined => exerciseWorld(exercisesWith(id), id, seed)

export const gradeExercise = (id: string, began: World, world: World): Graded =>
  grade(exercisesWith(id), id, began, world)
