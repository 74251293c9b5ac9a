import { expect, test } from 'vitest'
import { pod, readyStatus } from '../../fixtures.ts'
import { selectedWrites } from './selection.ts'

const write = (name: string, problem?: string) => ({
  object: pod(name),
  message: `${name} ${problem ?? 'changes'}`,
  problem,
})
const routine = (count: number) => Array.from({ length: count }, (_none, index) => write(`r${index}`))
const messagesOf = (writes: readonly object[], current = []) => [...selectedWrites(writes, current).values()]

test('a problem stays beside the latest writes, and stands for the same problem of other Pods', () => {
  const messages = messagesOf([write('a', 'crashes'), write('b', 'crashes'), write('c', 'crashes'), ...routine(9)])
  expect(messages).toEqual([
    'c crashes (similar for 2 more Pods)',
    ...[8, 7, 6, 5, 4, 3, 2].map((index) => `r${index} changes`),
  ])
})

test('a Pod that has not recovered is the example of its problem, and one that is shown is not counted', () => {
  const current = [pod('a', {}, readyStatus('False')), pod('b', {}, readyStatus('True'))]
  expect(messagesOf([write('a', 'crashes'), write('b', 'crashes')], current)).toEqual(['a crashes', 'b crashes'])
})

test('many kinds of problem leave room for the three latest other writes', () => {
  const problems = Array.from({ length: 9 }, (_none, index) => write('a', `problem${index}`))
  expect(messagesOf([...problems, ...routine(9)]).slice(7)).toEqual([
    'a problem1',
    'r8 changes',
    'r7 changes',
    'r6 changes',
  ])
})
