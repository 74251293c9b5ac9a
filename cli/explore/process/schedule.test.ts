/** The order and the number of a search's runs, with stand-ins for the runs. */
import { setImmediate } from 'node:timers/promises'
import { expect, onTestFinished, test, vi } from 'vitest'
import { runPriority } from './runner.ts'
import { confirmationTime, runSchedule } from './schedule.ts'
import { coreTimes, openSlots } from './slots.ts'
import { Stopped } from './stop.ts'

const failed = (symptom) => ({ problems: [{ symptom }], firedAt: 1, seconds: 2 })

/** Point 0 fails, point 1 does not fire, and three others pass. */
async function orderOf({ isDue = false, errorAt = -1, error = new Stopped() }) {
  const order = []
  const { use } = openSlots(1)
  const runFirst = (index, onStart) =>
    use(async () => {
      onStart()
      if (errorAt >= 0 && index >= errorAt) throw error
      order.push(index)
      await setImmediate()
      const run = [failed('a'), { problems: [] }][index] ?? { problems: [], firedAt: 1 }
      return { ...run, index }
    })
  const judge = async ({ index }) => index < 2 && use(async () => order.push(`again ${index}`))
  let started = 0
  const startNext = (onStart) => (started < 5 ? [runFirst(started++, onStart)] : [])
  await runSchedule({ startNext, judge, isDue: () => isDue })
  return order
}

test('every point is tried before any is repeated', async () => {
  expect(await orderOf({})).toEqual([0, 1, 2, 3, 4, 'again 0', 'again 1'])
})

test('a failure is repeated earlier if the time would not suffice later', async () => {
  const order = await orderOf({ isDue: true })
  expect(order.indexOf('again 0')).toBeLessThan(order.indexOf(3))
})

test('a stopped search still judges its runs, and another error is thrown', async () => {
  expect(await orderOf({ errorAt: 2 })).toEqual([0, 1, 'again 0', 'again 1'])
  await expect(orderOf({ errorAt: 2, error: new Error('broken') })).rejects.toThrow('broken')
})

test('time is kept for each symptom, up to half of the budget', () => {
  const timeFor = (symptoms) => confirmationTime([...symptoms].map(failed), 1000, 3, 100_000)
  expect(timeFor('aaa')).toBe(timeFor('a'))
  expect(timeFor('ab')).toBeGreaterThan(timeFor('a'))
  expect(timeFor('abcdefgh')).toBe(50_000)
})

test('more time is kept if the runs in progress are longer than the failed one', () => {
  const timeWith = (usualLength) => confirmationTime([failed('a')], 1000, 3, 100_000, usualLength)
  expect(timeWith(8000)).toBeGreaterThan(timeWith(2000))
})

test('the runs that confirm a failure overtake those that are waiting', async () => {
  const { use } = openSlots(1)
  const plans = [{}, {}, {}, { isolatesFailure: true }, { suspectStep: 'a' }, { suspectStep: 'b' }]
  const order = []
  await Promise.all(plans.map((plan, index) => use(async () => order.push(index), runPriority(plan))))
  expect(order).toEqual([0, 4, 5, 3, 1, 2])
})

test('without --jobs, the number of runs follows the load', () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  let load = 1
  const slots = openSlots(undefined, () => load)
  const initial = slots.count()
  for (let task = 0; task < 20; task++) void slots.use(() => new Promise(() => {}))
  const counts = [1, 0, 1].map((next) => {
    load = next
    vi.advanceTimersByTime(60_000)
    return slots.count()
  })
  slots.close()
  expect(counts).toEqual([initial, 16, 15])
})

test('cores that a container may not use leave no room for more runs', () => {
  const cores = [100, 100, 0, 0].map((user) => ({ times: { user, nice: 0, sys: 0, idle: 100 - user } }))
  expect(coreTimes(cores, 4)).toEqual([200, 200])
  expect(coreTimes(cores, 2)).toEqual([200, 0])
})
