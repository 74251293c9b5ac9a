import { expect, test } from 'vitest'
import { playableFaults, roomAt } from './budget.ts'

const BUDGET = { max: 2, period: 30, minInterval: 5, durations: [10], kinds: [{ kind: 'NodeDrain' }] }
const fault = (at, duration = 0) => ({ fault: 'NodeDrain', at, duration })

test.each([
  [[fault(0, 10), fault(15)], true],
  [[fault(0, 10), fault(14)], false],
  [[fault(31)], false],
  [[fault(0), fault(10), fault(20)], false],
  [[fault(0, 11)], false],
  [[{ ...fault(0), fault: 'NodeCrash' }], false],
])('%j is within the budget: %s', (faults, expected) =>
  expect(playableFaults(faults, BUDGET).length > 0).toBe(expected),
)

test('a fault that comes too soon is put off, and one in the past replaces the later ones', () => {
  expect(roomAt(3, [fault(0, 10), fault(20)], BUDGET)).toEqual({ earlier: [fault(0, 10)], at: 15 })
  expect(roomAt(3, [fault(26)], BUDGET)).toEqual({ earlier: [], at: 3 })
})

test('a fault may start at the very end of the period', () => {
  expect(roomAt(30, [], BUDGET)).toEqual({ earlier: [], at: 30 })
  expect(playableFaults([fault(30)], BUDGET)).toEqual([fault(30)])
})

test('there is no room when the faults or the time are used up', () => {
  expect(roomAt(25, [fault(0), fault(10)], BUDGET)).toBeUndefined()
  expect(roomAt(27, [fault(26)], BUDGET)).toBeUndefined()
})

test('a stored attack loses the faults that were switched off, and one from another budget is not played', () => {
  expect(playableFaults([fault(15), { ...fault(1), isOff: true }, fault(0, 10)], BUDGET)).toEqual([
    fault(0, 10),
    fault(15),
  ])
  expect(playableFaults([fault(31)], BUDGET)).toEqual([])
})
