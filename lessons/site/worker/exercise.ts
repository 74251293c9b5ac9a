/** Loads, starts and grades exercises. The caller supplies the files, so this runs both in the worker and in tests. */

import { type Exercise, readExercise } from '../../../engine/check/grading/exercise.ts'
import { type GradeResult as GradedWorld, gradeWorld } from '../../../engine/check/grading/grade.ts'
import { applyManifest, beginExercise, gradingOf, hideSetup } from '../../../engine/check/grading/setup.ts'
import { HOME_FILES } from '../../../engine/cluster/presets/presets.ts'
import { act } from '../../../engine/cluster/run.ts'
import type { World } from '../../../engine/cluster/world.ts'
import { pathOf } from './home.ts'
import { TERMINAL } from './session.ts'

export interface LoadedExercise {
  readonly exercise: Exercise
  /** The files in its `scene` folder, by path relative to the exercise folder. */
  readonly files: Readonly<Record<string, string>>
  /** A scene of version 1 leaves the commands of its setup in the terminal. */
  readonly showsSetup?: true
}

/** By id. */
export type Exercises = ReadonlyMap<string, LoadedExercise>

export interface Graded extends GradedWorld {
  /** False if the exercise is unknown, in which case the panel shows a notice. */
  readonly loaded: boolean
}

const NOT_LOADED: Graded = { loaded: false, tasks: [], score: { got: 0, of: 0 }, done: false }

/** Parses exercises from file contents by path: each `exercise.yaml` and its `scene` folder. */
export function exercisesFrom(texts: Readonly<Record<string, string>>): Exercises {
  const found = new Map<string, LoadedExercise>()
  for (const [path, text] of Object.entries(texts)) {
    if (!path.endsWith('/exercise.yaml')) continue
    const exercise = readExercise(text)
    if (typeof exercise === 'string') throw new Error(`${path}: ${exercise}`)
    const folder = path.slice(0, -'exercise.yaml'.length)
    const files = Object.entries(texts).filter(([name]) => name.startsWith(`${folder}scene/`))
    const named = files.map(([name, text]) => [name.slice(folder.length), text] as const)
    found.set(exercise.id, { exercise, files: Object.fromEntries(named) })
  }
  return found
}

/** The initial world of an exercise or a lesson. */
export function exerciseWorld({ exercise, files, showsSetup }: LoadedExercise, seed = exercise.seed): World {
  const world = beginExercise(exercise, { ...HOME_FILES, ...files }, seed)
  return showsSetup ? world : hideSetup(world)
}

/** Saves each manifest in the home directory and applies it. The terminal shows the output of kubectl. */
export const withManifests = (world: World, manifests: readonly (readonly [name: string, text: string])[]): World =>
  manifests.reduce(
    (next, [name, text]) =>
      applyManifest(act(next, { type: 'file/saved', terminal: TERMINAL, path: pathOf(name), text }), name),
    world,
  )

export function grade(exercises: Exercises, id: string, initial: World, world: World): Graded {
  const entry = exercises.get(id)
  if (!entry) return NOT_LOADED
  return { loaded: true, ...gradeWorld(entry.exercise, world, gradingOf(entry.exercise, initial, world)) }
}
