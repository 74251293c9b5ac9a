import { expect, test } from 'vitest'
import { planText, SEARCH_STRINGS, timeText } from './strings.ts'

const { en, 'zh-cn': zh } = SEARCH_STRINGS

const inBoth = (textOf) => [textOf(en), textOf(zh)]

test('a time is rounded to a tenth of a second, and whole minutes have no seconds', () => {
  expect([1249, 1250, 60_000, 90_000].map(timeText)).toEqual(['1.2s', '1.3s', '1m', '1m30s'])
})

test('a count has separators, and only one is singular', () => {
  expect([0, 1, 1200].map(en.runCount)).toEqual(['0 runs', '1 run', '1,200 runs'])
})

test('a violation names its run, if that is known', () => {
  expect(inBoth(({ broken }) => broken())).toEqual(['Broken', '不成立'])
  expect(inBoth(({ broken }) => broken(3))).toEqual(['Broken in run 3', '在第 3 次运行中被违反'])
})

test('shrinking is one sentence', () => {
  expect(inBoth(({ shrunk }) => shrunk(4, 2))).toEqual(['Shrunk from 4 faults to 2', '故障从 4 个收缩到 2 个'])
})

test('a counterexample has a number only among several', () => {
  expect(inBoth(({ counterexample }) => counterexample())).toEqual(['Play the counterexample', '回放反例'])
  expect(inBoth(({ counterexample }) => counterexample(2))).toEqual(['Counterexample 2', '反例 2'])
})

test.each([
  ['all-cases', 1, 'Holds in the only case with at most 2 faults'],
  ['all-cases', 5, 'Holds in all 5 cases with at most 2 faults'],
  ['tried-cases', 5, 'Holds in the 5 cases tried, with at most 2 faults'],
  ['random', 5, 'Held in 5 random runs with at most 2 faults'],
  ['steps', 5, 'Held in 5 runs'],
])('a verdict states its bound: %s, %d', (type, count, text) => {
  expect(en.held({ type, count, maxFaults: 2, kinds: [] })).toBe(text)
})

test('a plan lists its faults with their masked targets, and an instant fault has no duration', () => {
  const faults = [
    { fault: 'PodDeletion', target: 'secret', at: 1000, duration: 0 },
    { fault: 'NodeCrash', target: 'node-1', at: 2000, duration: 5000 },
  ]
  expect(
    inBoth((strings) => planText({ plan: { seed: 1, faults }, maskedTargets: ['***', 'node-1'] }, strings)),
  ).toEqual([
    'PodDeletion *** at 1s · NodeCrash node-1 at 2s for 5s',
    '第 1 秒对 *** 注入 PodDeletion · 第 2 秒对 node-1 注入 NodeCrash，持续 5 秒',
  ])
})

test('a plan without faults names its seed', () => {
  expect(planText({ plan: { seed: 7, faults: [] } }, en)).toBe('no added fault, seed 7')
})
