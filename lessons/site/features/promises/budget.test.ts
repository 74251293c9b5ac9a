import { expect, test } from 'vitest'
import { isWithinBudget, roomForNext } from './budget.ts'

const BUDGET = { max: 2, period: 30, minInterval: 5 }
const fault = (at, duration = 0) => ({ at, duration })

test.each([
  [[fault(15), fault(0, 10)], true],
  [[fault(0, 10), fault(14)], false],
  [[fault(31)], false],
  [[fault(0), fault(10), fault(20)], false],
  [[fault(0), { ...fault(1), isOff: true }], true],
])('%j is within the budget: %s', (faults, expected) => expect(isWithinBudget(faults, BUDGET)).toBe(expected))

test('the next fault replaces the last if the budget or the time is used up', () => {
  expect(roomForNext([fault(0, 10), fault(20)], BUDGET)).toEqual({ earlier: [fault(0, 10)], earliest: 15 })
  expect(roomForNext([fault(26)], BUDGET)).toEqual({ earlier: [], earliest: 0 })
})
