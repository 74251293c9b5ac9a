/**
 * Grades an exercise against a World. This module is loaded only when an exercise starts. With `settled`, a copy of the
 * cluster first gets time to converge, as at the end of an exam.
 */

import type { World } from '#engine/cluster/world.ts'
import { type CheckFailure, gradeWorld } from '#engine/grading/grade.ts'
import type { Locale } from '#engine/grading/messages.ts'
import { openAnswers } from '#engine/grading/open-answers.ts'
import { settleAndGrade } from '#engine/grading/settle.ts'
import { gradingOf } from '#engine/grading/setup.ts'
import { causeOfUnmetTask } from '#engine/grading/task-cause.ts'
import type { Graded, LoadedExercise } from '../../session/worker/exercise.ts'
import { tasksWithFailedRun } from '../failed-run/failed-tasks.ts'
import { withKnownResults } from './deferred-checks.ts'

const NOT_LOADED: Graded = { loaded: false, tasks: [], score: { got: 0, of: 0 }, done: false }

/** Grades only the exercise `id`, because the workspace may have switched to another cluster. */
export function grade(
  entry: LoadedExercise | undefined,
  id: string,
  initial: World,
  world: World,
  settled = false,
): Graded {
  if (entry?.exercise.id !== id) return NOT_LOADED
  const exercise = withKnownResults(entry.exercise)
  if (settled) return { loaded: true, ...settleAndGrade(exercise, initial, world) }
  const result = gradeWorld(exercise, world, gradingOf(exercise, initial, world))
  return {
    loaded: true,
    ...result,
    failedRuns: tasksWithFailedRun(exercise, result.tasks, initial, world),
    openAnswers: openAnswers(exercise, world, result.tasks),
  }
}

export interface TaskCauseQuery {
  readonly task: string
  readonly failure: CheckFailure
  readonly language: Locale
}

export function taskCause(
  entry: LoadedExercise | undefined,
  initial: World,
  world: World,
  query: TaskCauseQuery,
): string | undefined {
  const task = entry?.exercise.tasks.find(({ id }) => id === query.task)
  return task && causeOfUnmetTask(world, { task, failure: query.failure, initial }, query.language)
}
