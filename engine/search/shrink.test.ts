import { expect, test, vi } from 'vitest'
import { shortestTime, shrinkEach, simplify, withBudget, withoutRepeats } from './shrink.ts'

test('a time is shortened to the least whole second that fails', () => {
  expect(shortestTime(1000, 60_000, (time) => time > 41_300)).toBe(42_000)
  expect(shortestTime(1000, 41_500, (time) => time > 41_300)).toBe(41_500)
  expect(shortestTime(1000, 60_000, () => true)).toBe(1000)
})

test('each item is shrunk with the earlier ones already shrunk', () => {
  const countDown = (item: number) => (item > 0 ? [item - 1] : [])
  const fails = ([one, other]: readonly number[]) => one! + other! >= 7
  expect(shrinkEach([5, 5], fails, (item, failsWith) => simplify(item, failsWith, countDown))).toEqual([2, 5])
})

test('a repeated candidate is not run and does not use up the budget', () => {
  const run = vi.fn((_candidate: number) => true)
  const fails = withoutRepeats(withBudget(run, 2), 9, String)
  expect([9, 1, 1, 2, 3].map(fails)).toEqual([false, true, false, true, false])
  expect(run.mock.calls).toEqual([[1], [2]])
})
