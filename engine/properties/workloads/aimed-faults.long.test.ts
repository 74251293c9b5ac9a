/** The table of write points describes today's controllers, and faults that are aimed with it fire. */
import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { timedFrom } from '../../search/plan.ts'
import { indexProperties } from '../../search/property.ts'
import { startRun } from '../../search/property-run.ts'
import { advance, followPlan, perform } from '../../search/runner.ts'
import { FAULT_EFFECTS } from '../fired-faults.ts'
import { generate, planOf } from '../random-plans.ts'
import { positionOfRun } from '../run-order.ts'
import { WRITE_POINTS } from './aimed-faults.ts'
import { WORKLOADS } from './catalog.ts'
import { pointsAfter } from './pilot.ts'
import { presetTask } from './preset-task.ts'

test.each(WORKLOADS)('the write points of $name occur; if not, run `node scripts/write-points.ts`', (workload) => {
  const points = WRITE_POINTS[workload.name] ?? []
  expect(points).not.toEqual([])
  for (const line of new Set(points.map((point) => point.line))) {
    const expected = points.filter((point) => point.line === line)
    const actual = pointsAfter(workload, line, Math.max(...expected.map(({ at }) => at)))
    expect(actual).toEqual(expect.arrayContaining(expected))
  }
})

const webTask = () => ({
  ...presetTask('three-nodes', { workloads: WORKLOADS.filter(({ name }) => name === 'web') }),
  seed: 1,
})

test('a plan depends only on the seed and the number of its run', () => {
  const task = webTask()
  const plans = [0, 1, 2, 3].map((run) => planOf(generate(task, run).steps))
  expect([3, 2, 1, 0].map((run) => planOf(generate(webTask(), run).steps))).toEqual(plans.toReversed())
})

test('in at least one long run of eight, the first two actions crash a controller between two writes', () => {
  const task = webTask()
  const runs = [...Array(1000).keys()].filter((run) => positionOfRun(run).type === 'long').slice(0, 64)
  const interrupted = runs.filter((number) => {
    const { seed, steps } = generate(task, number)
    const run = startRun(indexProperties([]), task.begin(seed), FAULT_EFFECTS)
    followPlan(run, timedFrom(run.world.now, planOf(steps).slice(0, 2)), ({ fact }) => perform(run, fact))
    advance(run, run.world.now + 100)
    return run.covered.has('a controller crashed between two writes of one reconcile')
  })
  expect(interrupted.length).toBeGreaterThanOrEqual(runs.length / 8)
})
