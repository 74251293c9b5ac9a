import { expect, test } from 'vitest'
import { mainStepsOf, shrinkStepsOf } from './shrink-steps.ts'
import type { ShownRun } from './state.ts'

const runWith = (...faults: (readonly [at: number, duration: number])[]): ShownRun => ({
  result: 'failed',
  plan: { seed: 1, faults: faults.map(([at, duration]) => ({ at, duration, fault: 'NodeCrash', target: 'node-1' })) },
})

test('each attempt is compared with the smallest plan so far, and a bisection is one main step', () => {
  const found = runWith([5, 9], [20, 9])
  const steps = shrinkStepsOf(found, [
    { run: found, isKept: true },
    { run: runWith([5, 9]), isKept: false },
    { run: runWith([20, 9]), isKept: true },
    { run: runWith([0, 9]), isKept: true },
    { run: runWith([0, 5]), isKept: true },
    { run: runWith([0, 3]), isKept: false },
    { run: runWith([0, 4]), isKept: true },
  ])
  expect(steps.map(({ change }) => `${change.type} ${change.time}`).join(', ')).toBe(
    'removed 20, removed 5, earlier 0, shorter 5, shorter 3, shorter 4',
  )
  expect(mainStepsOf(steps).map(({ attempt }) => attempt)).toEqual([2, 3, 6])
})
