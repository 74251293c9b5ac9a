/** Each worker loads the whole input, so a large one gets workers only on request. */
import { expect, onTestFinished, test, vi } from 'vitest'
import { BATCH_IDS } from '../../engine/check/model/executor.ts'
import { withPool } from './pool.ts'

const machine = vi.hoisted(() => ({ megabytes: 0, workers: 0 }))

vi.mock('node:v8', () => ({
  getHeapSpaceStatistics: () => [{ space_name: 'old_space', space_used_size: machine.megabytes * 2 ** 20 }],
}))

vi.mock('./workers.ts', async (original) => {
  const actual = await original<typeof import('./workers.ts')>()
  const start = (count: number): void => {
    machine.workers = Math.max(machine.workers, count)
  }
  return { ...actual, newWorkers: (argv, data) => ({ ...actual.newWorkers(argv, data), start }) }
})

test.each([
  ['applications', 30, false, 3],
  ['applications', 200, false, 0],
  ['applications', 200, true, 3],
  ['checks', 200, false, 3],
])('%s of %d MB, with --jobs %s, get %d workers', (batch, megabytes, isExplicit, workers) => {
  Object.assign(machine, { megabytes, workers: 0 })
  let now = 0
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now)
  onTestFinished(() => clock.mockRestore())
  const compute = (): number => (now += 1000)
  withPool({ argv: [], jobs: { count: 4, isExplicit }, time: undefined }, (pool) => [
    ...pool.results({ id: BATCH_IDS[batch], count: 20, compute }),
  ])
  expect(machine.workers).toBe(workers)
})
