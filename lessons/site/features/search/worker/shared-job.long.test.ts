/** When a worker shares a batch. coordinator.long.test.ts shows that sharing changes no result. */
import { afterEach, expect, test, vi } from 'vitest'
import { sourceWith, webCheckYaml } from '../fixtures.ts'
import { searchServer } from './serve.ts'
import { computeItems, isWorthSharing } from './shared-job.ts'

afterEach(() => void vi.restoreAllMocks())

/** A batch with one run for each of the three nodes. */
const EACH_NODE = 'runs: 1, steps: [{fault: NodeDrain, forEach: node, duration: 1s}], expect: [{always: "true"}]'

/** On the clock of this worker, it takes 500 ms to prepare a Check, and 40 ms to simulate a run. */
async function responsesTo(request, rule?) {
  const responses = []
  let now = 7000
  vi.spyOn(performance, 'now').mockImplementation(() => now)
  const post = (response) => {
    now += { check: 500, run: 40 }[response.update?.type] ?? 0
    responses.push(response)
  }
  await searchServer(post, async () => ({}), rule)(request)
  return responses
}

const jobOf = (...names) => ({ source: sourceWith(...names.map((name) => webCheckYaml(EACH_NODE, name))) })

test.each([
  [701, 1201, true],
  [700, 1201, false],
  [701, 1200, false],
])('after %d ms, with %d ms to go and a set-up of 100 ms, sharing is worth it: %s', (spent, remaining, isWorth) => {
  expect(isWorthSharing({ spent, remaining, setUp: 100 })).toBe(isWorth)
})

test('the runs so far give the remaining time and the size of a chunk, and no run counts as set-up', async () => {
  const rule = vi.fn(() => rule.mock.calls.length === 4)
  const responses = await responsesTo({ type: 'start', job: jobOf('a', 'b'), hasHelpers: true }, rule)
  expect(rule.mock.calls.flat()).toEqual([
    { spent: 40, remaining: 80, setUp: 500 },
    { spent: 80, remaining: 40, setUp: 500 },
    { spent: 40, remaining: 80, setUp: 1000 },
    { spent: 80, remaining: 40, setUp: 1000 },
  ])
  const { batch } = responses.at(-1)
  expect([batch.known.map(({ length }) => length), batch.count, batch.chunk]).toEqual([[3, 2], 3, 4])
})

test('a worker without helpers shares nothing', async () => {
  const responses = await responsesTo({ type: 'start', job: jobOf('a'), hasHelpers: false }, () => true)
  expect(responses.at(-1).update).toEqual({ type: 'end' })
})

test('a helper reports nothing on its way to the shared batch', async () => {
  expect(await responsesTo({ type: 'help', job: jobOf('a'), known: [[]] })).toEqual([{ type: 'idle' }])
})

test('an error of the search is not taken for a shared batch', async () => {
  const failing = () => JSON.parse('')
  await expect(responsesTo({ type: 'start', job: jobOf('a'), hasHelpers: true }, failing)).rejects.toThrow(SyntaxError)
})

test.each([
  ['its end', 9, [2, 3, 4]],
  ['the last item of the batch', 3, [2, 3]],
])('a chunk is computed up to %s', (_name, last, indexes) => {
  const post = vi.fn()
  computeItems({ post, shared: { compute: (index) => index, isLast: (result) => result === last } }, 2, 5)
  expect(post.mock.calls.flat()).toEqual([
    ...indexes.map((index) => ({ type: 'item', item: { index, result: index, isLast: index === last, updates: [] } })),
    { type: 'idle' },
  ])
})
