/** A task that fails under its command or under traffic has a run that shows the failure. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import '#engine/parts/index.ts'
import { advanceHistory, beginHistory } from '#engine/cluster/history.ts'
import { readExerciseFolder } from '../../../../cli/exercise/folder.ts'
import { exerciseWorld } from '../../session/worker/exercise.ts'
import { grade } from '../tasks/grade.ts'
import { taskRunOf } from './task-run.ts'

test.each([
  ['03-workloads/rollouts', 0, 'rollout', 'maxUnavailable', 'recovery'],
  ['05-scheduling/priority-and-disruption', 0, 'drain', 'PodDisruptionBudget', 'violation'],
  ['11-troubleshooting/chaos-day', 700_000, 'exec', undefined, 'violation'],
])('%s offers the run that failed, without its cure', (path, wait, step, cause, ending) => {
  const { exercise, scene } = readExerciseFolder(join(import.meta.dirname, '../../../../exercises', path))
  const folder = { exercise, files: scene }
  const initial = exerciseWorld(folder)
  const history = advanceHistory(beginHistory('', 1, initial), initial.now + wait)
  const { failedRuns, tasks } = grade(folder, exercise.id, initial, history.world)
  expect(failedRuns.length).toBeLessThan(tasks.length)
  const run = taskRunOf(exercise, initial, history, { task: failedRuns[0], language: 'en', messages: {} })
  expect(run.properties).toMatchObject([{ verdict: 'broken' }])
  expect(run.moments.find(({ type }) => type === 'violation').frame).toBe(run.frames.violationFrame)
  expect(run.markers[0].label.en).toContain(step)
  if (cause) expect(run.cause.en).toContain(cause)
  expect(run.moments.at(-1).type).toBe(ending)
  expect(run.cure).toBeUndefined()
})
