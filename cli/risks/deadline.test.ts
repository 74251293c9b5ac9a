import { afterEach, expect, test, vi } from 'vitest'
import { type Executor, IN_ORDER, inTime, mapWith } from '../../engine/check/model/executor.ts'
import { InconclusiveError } from '../arguments/command.ts'
import { deadlineAfter, searchBefore } from './deadline.ts'

const DEADLINE = 1e12
const setClock = (time: number) => vi.spyOn(performance, 'now').mockReturnValue(time)
afterEach(() => void vi.restoreAllMocks())

function forever(): never {
  for (;;);
}

test('a step in progress gets five more seconds', () => {
  expect([undefined, 0, 2000].map(deadlineAfter)).toEqual([undefined, 5000, 7000])
})

test.each([undefined, DEADLINE])('results and errors pass through before the deadline %s', (deadline) => {
  const search = (executor: Executor) => [inTime(executor, () => 1), ...mapWith(executor, 0, [2, 3], Number)]
  expect(searchBefore(deadline, IN_ORDER, search)).toEqual([1, 2, 3])
  expect(() => searchBefore(deadline, IN_ORDER, () => JSON.parse('{'))).toThrow(SyntaxError)
})

test('an endless item or step is interrupted, and the earlier results are kept', () => {
  const first = () => setClock(DEADLINE - 1) && 'first'
  const search = (executor: Executor) => [
    ...mapWith(executor, 0, [first, forever], (item) => item()),
    inTime(executor, forever),
  ]
  expect(searchBefore(DEADLINE, IN_ORDER, search)).toEqual(['first', undefined])
})

test('no step starts at the deadline', () => {
  const search = (executor: Executor) => setClock(DEADLINE) && [inTime(executor, () => 1)]
  expect(searchBefore(DEADLINE, IN_ORDER, search)).toEqual([undefined])
})

test('endless loading is inconclusive', () => {
  setClock(DEADLINE + 1999)
  expect(() => searchBefore(DEADLINE, IN_ORDER, forever)).toThrow(InconclusiveError)
})
