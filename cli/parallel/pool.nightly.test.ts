/** Worker threads change nothing in a report. Here the main thread can claim only one item of each batch, and no shared task, so workers do the rest. */
import { expect, test, vi } from 'vitest'
import { runCommand, withoutTimes } from '../../tests/helpers/run-command.ts'
import { check } from '../subcommands/check.ts'
import { explore } from '../subcommands/explore.ts'
import { risks } from '../subcommands/risks.ts'
import { ONE_JOB } from './flags.ts'
import { withPool } from './pool.ts'

const main = vi.hoisted(() => ({ isLimited: false, tasksOfWorkers: 0 }))

vi.mock('./claims.ts', async (original) => {
  const actual = await original<typeof import('./claims.ts')>()
  const claim: typeof actual.claim = (claims, id) =>
    main.isLimited && actual.claimedCount(claims, id) > 0 ? Number.POSITIVE_INFINITY : actual.claim(claims, id)
  return { ...actual, claim }
})

vi.mock('./tasks.ts', async (original) => {
  const actual = await original<typeof import('./tasks.ts')>()
  const shareTasks = (workers, id, list) => {
    function post(posted) {
      workers.post(posted)
      if (!main.isLimited) return
      while (Atomics.load(posted.next, 0) < posted.tasks.length) {
        workers.received(id)
        if (Atomics.load(posted.next, 0) < posted.tasks.length) expect(workers.wait(), 'the worker works').toBe(true)
      }
      main.tasksOfWorkers += posted.tasks.length
    }
    actual.shareTasks({ ...workers, post }, id, list)
  }
  return { ...actual, shareTasks }
})

async function withWorker<Result>(run: () => Promise<Result>): Promise<Result> {
  main.isLimited = true
  try {
    return await run()
  } finally {
    main.isLimited = false
  }
}

test('explore reports the same with two jobs as with one', { timeout: 100_000 }, async () => {
  const json = async (jobs: string) => {
    const result = await runCommand(explore, '--runs', '4', '--json', '--jobs', jobs)
    return { ...result, text: withoutTimes(result.text) }
  }
  expect(await withWorker(() => json('2'))).toEqual(await json('1'))
})

test('check reports the same counterexample with two jobs as with one', { timeout: 100_000 }, async () => {
  const files = ['tests/checks/all-on-one-node.yaml', 'tests/checks/one-on-each-node.yaml']
  const json = (jobs: string) => runCommand(check, ...files, '--runs=8', '--json', '--jobs', jobs)
  const alone = await json('1')
  expect(alone.code).toBe(1)
  expect(await withWorker(() => json('2'))).toEqual(alone)
})

test('risks reports the same fixes if a worker tries them', { timeout: 200_000 }, async () => {
  const json = (jobs: string) => runCommand(risks, 'docs/examples/tea-shop/deploy', '--json', '--jobs', jobs)
  const alone = await json('1')
  expect(JSON.parse(alone.text).patches).not.toEqual([])
  const shared = await withWorker(() => json('2'))
  expect(main.tasksOfWorkers).toBeGreaterThan(1)
  expect(shared.errors).not.toContain('a helper thread failed')
  expect(shared.text).toEqual(alone.text)
})

test('a time budget ends a search without gaps, and the searches share it', () => {
  let now = 0
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now)
  const compute = (index: number): number => {
    now += 100
    return index
  }
  const done = withPool({ argv: [], jobs: ONE_JOB, time: 600 }, (pool) =>
    [2, 1, 1].map((timeShares, id) =>
      Array.from(pool.results({ id, count: 99, compute, timeShares }), ([, result]) => result),
    ),
  )
  clock.mockRestore()
  expect(done).toEqual([[0, 1, 2], [0, 1, 2], [0]])
})
