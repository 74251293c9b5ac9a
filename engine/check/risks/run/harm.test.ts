import { expect, test } from 'vitest'
import { isBriefRace } from './harm.ts'

test.each([
  ['one short race', 'race', 1000, 1, true],
  ['a short race for each of five Pods', 'race', 5000, 5, true],
  ['a long race', 'race', 5000, 1, false],
  ['kept connections', 'connections', 1000, 1, false],
  ['a certain failure', undefined, 1000, 1, false],
] as const)('whether %s is a brief race', (_title, mayFail, duration, periods, expected) => {
  const failures = { from: 0, until: 60_000, periods, duration, errorRate: 0.5, hasEnded: true }
  const result = { name: 'users', sent: 600, failed: 5, peakRate: 10, failures, ...(mayFail && { mayFail }) }
  expect(isBriefRace(result)).toBe(expected)
})
