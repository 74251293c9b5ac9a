/** What the page makes of the promises of the course. */
import { expect, test } from 'vitest'
import { playPlan } from '#engine/check/checks/playback/play.ts'
import { IN_ORDER } from '#engine/check/model/executor.ts'
import { repairedSource, withCondition } from '#exercises/promises/task.ts'
import { frameAtInstant } from '#shared/player/axis.ts'
import { propertyStateAt } from '#shared/player/run.ts'
import { hostFor } from '../../session/worker/check-host.ts'
import { problemsIn } from '../search/service.ts'
import { IDLE, stateAfter } from '../search/state.ts'
import { runJob } from '../search/worker/run-job.ts'
import { coursePromises } from './catalogue.ts'
import { openingTimeOf } from './pace.ts'
import { SEED } from './setting.ts'

async function outcomeOf(source) {
  let state = IDLE
  const report = (update) => {
    state = stateAfter(state, update)
  }
  runJob(
    { source, stopsAtFirstViolation: true, isStrict: true },
    { host: await hostFor(source), executor: IN_ORDER, report },
  )
  return state.outcome
}

async function runWithoutFaults(task) {
  const source = repairedSource(task, {})
  return playPlan(source, { seed: SEED, faults: [] }, await hostFor(source)).untried
}

const TASKS = [...coursePromises().values()]

test.each(TASKS.filter(({ condition }) => condition))('$name accepts its own answer', async (task) => {
  const { condition, solution } = task
  const judge = (repair) => outcomeOf(withCondition(repairedSource(task, repair), condition, condition.answer))
  expect([await judge({}), await judge(solution)]).toEqual(['broken', 'held'])
})

test('a promise with a set-up step opens when it holds', async () => {
  const task = coursePromises().get('only-web-reaches-db')
  const run = await runWithoutFaults(task)
  expect(propertyStateAt(run.properties[0], frameAtInstant(run, openingTimeOf(run, task.budget))).type).toBe('holds')
})

test('a hostPath is drawn with its path on the node', async () => {
  const { frames } = await runWithoutFaults(coursePromises().get('orders-survive'))
  expect(JSON.stringify(frames)).toContain('"en":"/srv/orders"')
})

test('the editor finds no problem in the files of a promise, or in its solution', () => {
  const files = TASKS.flatMap(({ files, solution }) => [...Object.entries(files), ...Object.entries(solution)])
  const manifests = files.filter(([path]) => /(?<!kustomization|kubefold)\.yaml$/.test(path))
  expect(manifests.flatMap(([, text]) => problemsIn(text, 'en'))).toEqual([])
})

test("the editor explains an unknown field in the reader's language", () => {
  const text =
    'apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: web}\nspec:\n  selector:\n    matchLabel: {app: web}\n'
  expect(problemsIn(text, 'zh-cn')).toEqual([{ line: 6, message: expect.stringMatching(/字段.*matchLabels/) }])
})
