import { expect, test } from 'vitest'
import { setting } from '../../load/charts/fixtures.ts'
import { isFixedBy } from './failure-case.ts'

const failure = (key, severity = 'error', object = 'Pod a') => ({ key, finding: { severity, object, cause: {} } })

test.each([
  ['no failure', true, []],
  ['the same failure', false, [failure('first')]],
  ['another earlier error', true, [failure('second')]],
  ['a new error in the object', false, [failure('new')]],
  ['a new warning', true, [failure('new', 'warning')]],
  ['a new error in another object', true, [failure('new', 'error', 'Pod b')]],
])('a change that leaves %s is a fix: %s', (_, expected, remaining) => {
  const candidate = setting({})
  const before = [failure('first'), failure('second')]
  const failuresOf = (tried) => (tried === candidate ? before : remaining)
  expect(
    isFixedBy({ candidate, failure: before[0], failuresOf, render: () => ({ hasFailed: false }) }, setting({ a: 1 })),
  ).toBe(expected)
})
