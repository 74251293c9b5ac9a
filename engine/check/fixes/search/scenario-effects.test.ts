import { expect, test } from 'vitest'
import { effectsOf } from './scenario-effects.ts'

const resultOf = (staysAvailable, finishes) => ({
  scenarios: [{ scenario: 'rollout', workloads: [{ workload: 'db', staysAvailable, finishes }] }],
})

test.each([
  ['has no remedy and still fails', [], false, 0],
  ['has no remedy and now passes', [], true, 1],
  ['has a remedy and still fails', [{ workload: 'db' }], false, 1],
])('the effects on a workload that %s', (_title, remedies, finishes, count) => {
  expect(effectsOf(resultOf(false, false), resultOf(true, finishes), [], remedies)).toHaveLength(count)
})

test.each([
  [[false, true], [true, true], 1],
  [[true, false], [true, true], 1],
  [[true, true], [true, true], 0],
  [[false, false], [false, false], 0],
  [[false, true], [undefined, true], 0],
  [[undefined, undefined], [true, true], 0],
])('from staysAvailable and finishes %j to %j, a remedy has %d effects', (before, after, count) => {
  expect(effectsOf(resultOf(...before), resultOf(...after), [], [{ workload: 'db' }])).toHaveLength(count)
})
