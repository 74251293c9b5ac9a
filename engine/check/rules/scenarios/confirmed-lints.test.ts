import { expect, test } from 'vitest'
import { lintsPredicting, withoutConfirmed } from './confirmed-lints.ts'

const at = (line) => ({ file: 'app.yaml', line, column: 1 })
const CONFIRMED = [{ lint: 'blocked-drain', object: 'web', place: at(1) }]

test.each([
  ['a surge without room', { type: 'unschedulable-pod', surge: { pods: 0 } }, ['stuck-rollout']],
  ['a replacement without room', { type: 'unschedulable-pod' }, []],
  ['confined replicas', { type: 'confined-replicas' }, ['one-node', 'no-spreading']],
])('the lints that predict %s', (_title, input, expected) => {
  expect(lintsPredicting(input)).toEqual(expected)
})

test.each([
  ['the same object', { rule: 'blocked-drain', object: 'web', place: at(2) }, true],
  ['the same field', { rule: 'blocked-drain', object: 'budget', place: at(1) }, true],
  ['another object and field', { rule: 'blocked-drain', object: 'budget', place: at(2) }, false],
  ['another lint', { rule: 'one-node', object: 'web', place: at(1) }, false],
])('whether a scenario replaces the finding of %s', (_title, input, expected) => {
  expect(withoutConfirmed([input], CONFIRMED).length === 0).toEqual(expected)
})
