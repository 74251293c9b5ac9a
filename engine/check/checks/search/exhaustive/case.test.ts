import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { checkWith, HOLDS } from '../../fixtures.ts'
import { durationsOf, earliestAfter, mayBeFollowed } from './case.ts'

test.each([
  ['maxDuration: 9s', 'NodeCrash', [1000, 9000]],
  ['maxDuration: 500ms', 'NodeCrash', [500]],
  ['durations: [10s, 2s, 10s]', 'NodeCrash', [2000, 10_000]],
  ['durations: [10s]', 'PodDeletion', [0]],
])('with {%s}, %s lasts for %j ms', (fields, kind, expected) => {
  expect(durationsOf(checkWith(`faults: {search: exhaustive, ${fields}}, ${HOLDS}`).faults, kind)).toEqual(expected)
})

test.each([
  ['duration: 8s', true],
  ['duration: 7999ms', false],
  ['duration: 1s, steps: [{wait: ready}]', true],
  ['duration: 1s, steps: [{run: date}]', false],
])('a fault that allows the next at 8s may be followed in a run with {%s}: %s', (fields, expected) => {
  const check = checkWith(`faults: {minInterval: 5s}, ${fields}, ${HOLDS}`)
  const faults = [{ at: 1000, fault: 'NodeCrash', target: 'node-1', duration: 2000 }]
  expect([earliestAfter(check, []), earliestAfter(check, faults)]).toEqual([0, 8000])
  expect(mayBeFollowed(check, faults)).toBe(expected)
})
