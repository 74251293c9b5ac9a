/** Which fault points share a run, and what its result says about each. The runs are stand-ins. */
import { expect, test } from 'vitest'
import { firstRuns } from './first-runs.ts'
import { runSchedule } from './schedule.ts'
import { compatiblePoints, timeForRuns } from './shared-runs.ts'
import { openSlots } from './slots.ts'
import { Stopped } from './stop.ts'

const steps = ['a', 'b', 'c']
const error = (step) => ({ fault: 'ServerError', step })
const crash = (step, untilStep = step) => ({ fault: 'ControllerCrash', step, untilStep })
const stale = (cacheStep, step) => ({ fault: 'StaleControllerRestart', step, cacheStep })

test.each([
  ['one point for each step', [error('c'), error('c'), error('a')], [2, 0]],
  ['no fault during one that lasts', [crash('a', 'b'), error('b'), error('c')], [0, 2]],
  ['no fault in the step of a stale cache', [stale('a', 'c'), crash('a'), crash('b')], [2, 0]],
  ['no restart after another kind of fault', [error('b'), crash('c'), crash('a')], [2, 0]],
])('a shared run has %s', (_rule, points, expected) => {
  expect(compatiblePoints(points, steps)).toEqual(expected.map((index) => points[index]))
})

test('the time for further runs follows the latest ones', () => {
  expect(timeForRuns(5, [60, 2, 2, 2, 2], 2)).toBe(6000)
})

/** A run is named after the steps of its faults. It fails as soon as those are in `failing`. */
async function search({ failing = [], missed = '', hasTime = false, maxRuns = 99, names = steps }) {
  const result = { runs: [], judged: [], shared: [] }
  const { use } = openSlots(1)
  function perform(group) {
    if (result.runs.length === maxRuns) throw new Stopped()
    const run = { name: '', earlierPoints: [], problems: [] }
    for (const point of group) {
      if (run.problems.length > 0) break
      if (run.firedAt) run.earlierPoints.push(run.point)
      Object.assign(run, { point, name: run.name + point.step, firedAt: point.step === missed ? undefined : 1 })
      if (failing.includes(run.name)) run.problems.push({})
    }
    result.runs.push(run.name)
    return run
  }
  const startNext = firstRuns({
    points: names.map(error),
    steps,
    mayShare: () => true,
    hasTimeFor: () => hasTime,
    run: (group, onStart) =>
      use(async () => {
        onStart?.()
        return perform(group)
      }),
    isolate: (point) => use(async () => perform([point])),
    onSharedPass: ({ step }) => result.shared.push(step),
  })
  await runSchedule({ startNext, judge: async ({ name }) => result.judged.push(name), isDue: () => false })
  return { ...result, judged: result.judged.sort() }
}

test('points share a run only if the time is short', async () => {
  expect(await search({ hasTime: true })).toEqual({ runs: steps, judged: steps, shared: [] })
  expect(await search({})).toEqual({ runs: ['abc'], judged: [], shared: steps })
})

test.each(steps)('point %s does not pass if it has not fired', async (missed) => {
  const shared = steps.filter((step) => step !== missed)
  expect(await search({ missed })).toEqual({ runs: ['abc', missed], judged: [missed], shared })
})

test('no point passes in a run that fails, and each is tried alone', async () => {
  expect(await search({ failing: ['ab', 'b'] })).toEqual({ runs: ['ab', ...steps], judged: steps, shared: [] })
})

test('points that a failed run did not reach are tried later', async () => {
  const { judged, shared } = await search({ failing: ['a'], names: [...'aaaaaaabc'] })
  expect([...judged, ...shared].sort().join('')).toBe('aaaaaaabc')
})

test('the failure of a shared run is judged if its point passes alone, or if the time ends', async () => {
  expect((await search({ failing: ['ab'] })).judged).toEqual(['a', 'ab', 'c'])
  expect((await search({ failing: ['ab'], maxRuns: 1 })).judged).toEqual(['ab'])
})
