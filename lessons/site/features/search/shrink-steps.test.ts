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

const keptSteps = (found: ShownRun, ...runs: readonly ShownRun[]) =>
  shrinkStepsOf(
    found,
    runs.map((run) => ({ run, isKept: true })),
  )

test('each removal is a main step, and so is the same change of another fault', () => {
  const found = runWith([1, 9], [2, 9], [3, 9], [4, 9])
  const runs = [
    runWith([2, 9], [3, 9], [4, 9]),
    runWith([3, 9], [4, 9]),
    runWith([3, 5], [4, 9]),
    runWith([3, 5], [4, 5]),
  ]
  expect(mainStepsOf(keptSteps(found, ...runs)).map(({ change }) => `${change.type} ${change.index}`)).toEqual([
    'removed 0',
    'removed 0',
    'shorter 0',
    'shorter 1',
  ])
})

test('a changed start-up time names its image, and each image has a main step', () => {
  const startingIn = (web: number, db: number): ShownRun => ({
    result: 'failed',
    plan: { seed: 1, faults: [], startups: { web, db } },
  })
  const steps = keptSteps(startingIn(9, 9), startingIn(5, 9), startingIn(3, 9), startingIn(3, 4))
  expect(mainStepsOf(steps).map(({ change }) => change)).toEqual([
    { type: 'startup', index: -1, subject: 'web', time: 3 },
    { type: 'startup', index: -1, subject: 'db', time: 4 },
  ])
})
