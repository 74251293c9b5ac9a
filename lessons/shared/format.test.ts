import { expect, test } from 'vitest'
import { clockTime, countTicks, shortDuration, timeTicks } from './format.ts'

test('a duration has the unit that suits it', () => {
  expect([999, 1000, 119_000, 120_000].map(shortDuration)).toEqual(['999 ms', '1 s', '119 s', '2 min'])
  expect(clockTime(125_900)).toBe('02:05')
})

test('ticks are round, and as many as fit', () => {
  expect(timeTicks(7000, 27_000, 256)).toEqual([10_000, 15_000, 20_000, 25_000])
  expect(countTicks(14)).toEqual([0, 2, 4, 6, 8, 10, 12, 14])
  expect(countTicks(7e8)).toHaveLength(8)
})
