import { expect, test } from 'vitest'
import { timesPerYearOf } from '../../model/risks/risk-operations.ts'
import { outage } from '../fixtures.ts'
import { weightOf } from './weight.ts'

const weight = (operation, harm, { isNeeded = true, ...more } = {}) =>
  weightOf({ operation, timesPerYear: timesPerYearOf({ operation }), ...more }, harm, isNeeded)

test.each([
  [outage(0.5, 20), 30],
  [{ type: 'outage', duration: 20_000 }, 60],
  [{ type: 'minor' }, 3],
  [{ type: 'stuck', share: 0.5, duration: 1000 }, 3 * 4 * 3600],
  [{ type: 'data-loss' }, 3 * 30 * 24 * 3600],
])('%j, three times a year, weighs %d', (harm, expected) => {
  expect(weight('restart', harm, { timesPerYear: 3 })).toBe(expected)
})

test.each([
  ['a race', outage(1, 100, { mayFail: true }), {}, 10],
  ['a workload that no request needs', outage(1, 100), { isNeeded: false }, 10],
  ['a condition', outage(1, 100), { condition: { clause: 'x', evidence: 'y' } }, 10],
  ['a condition without evidence', outage(1, 100), { condition: { clause: 'x' } }, 1],
])('%s weighs less', (_, harm, more, expected) => {
  expect(weight('restart', harm, { timesPerYear: 1, ...more })).toBe(expected)
})

test.each([
  ['restart', { type: 'data-loss' }, 1],
  ['drain', { type: 'stuck' }, 1],
  ['rollout', { type: 'stuck' }, 10],
  ['drain', outage(1, 10), 10],
])('in a %s, being needed multiplies the weight of %j by %d', (operation, harm, factor) => {
  expect(weight(operation, harm)).toBe(factor * weight(operation, harm, { isNeeded: false }))
})

test('typical risks are in the order in which an owner would fix them', () => {
  const weights = [
    weight('restart', { type: 'data-loss' }),
    weight('rollout', { type: 'stuck' }),
    weight('drain', { type: 'stuck' }, { isNeeded: false }),
    weight('rollout', outage(1, 20)),
    weight('node-loss', outage(1, 400)),
    weight('rollout', outage(1, 2, { mayFail: true })),
    weight('zone-loss', outage(0.5, 400)),
  ]
  expect(weights).toEqual([...new Set(weights)].sort((one, other) => other - one))
})
