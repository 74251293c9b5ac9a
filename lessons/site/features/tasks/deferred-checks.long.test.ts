/** A grading whose Checks run elsewhere has the same result. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { act } from '#engine/cluster/run.ts'
import { gradeWorld } from '#engine/grading/grade.ts'
import { readExerciseFolder } from '../../../../cli/exercise/folder.ts'
import { exerciseWorld } from '../../session/worker/exercise.ts'
import { pathOf } from '../../session/worker/home.ts'
import { deferringChecks } from './deferred-checks.ts'
import { grade } from './grade.ts'
import { runCheckJob } from './service.ts'

test('a grading asks for each Check once', () => {
  const { exercise, scene } = readExerciseFolder(
    join(import.meta.dirname, '../../../../exercises/02-api/reconcile-loop'),
  )
  const folder = { exercise, files: scene }
  const world = act(exerciseWorld(folder), {
    type: 'file/saved',
    terminal: 'main',
    path: pathOf('controller.yaml'),
    text: scene['scene/edge-triggered.yaml'],
  })
  const ask = (finished?) => deferringChecks(() => grade(folder, exercise.id, world, world), finished)
  let answer = ask()
  expect(answer.awaits.check.path).toBe('scene/checks/scale-up.yaml')
  while (answer.awaits) answer = ask(structuredClone({ job: answer.awaits, results: runCheckJob(answer.awaits) }))
  expect(answer).toMatchObject(gradeWorld(exercise, world, { initial: world, answers: {} }))
  expect(ask()).toEqual(answer)
})
