import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { checkWith, pod, snapshotWith, worldWith } from '../fixtures.ts'
import { monitorOf, observeExpectation } from './expectations.ts'
import { satisfiesExpectation } from './satisfaction.ts'

/** Observes a cluster once a second, with the given numbers of Pods. Returns the first violation. */
function violationOf(expectation: string, podCounts: readonly number[]) {
  const monitor = {
    ...monitorOf(checkWith(`steps: [{name: go, run: date}], expect: [{${expectation}}]`).expect[0]),
    openedAt: 1000,
  }
  const explanations = podCounts.map((count, index) => {
    const world = worldWith(...Array.from({ length: count }, (_, ordinal) => pod(`web-${ordinal}`)))
    return observeExpectation(monitor, { world: { ...world, now: 1000 * (index + 1) }, applied: [] }, true)
  })
  return explanations.find(Boolean)?.message
}

const EVENTUALLY = 'eventually: pods.size() > 0, within: 1s'
const WHEN = 'when: pods.size() == 1, then: pods.size() == 3, within: 1s'

test.each([
  ['always: pods.size() > 0', [1, 0], 'pods.size() is 0'],
  ['never: pods.size() > 1', [1, 2], 'pods.size() is 2'],
  ['never: "true"', [0], 'true is true'],
  ['never: 1 / pods.size() > 1', [0], 'the condition cannot be evaluated: division by zero'],
  [EVENTUALLY, [0, 0], '1s after the end of the steps, faults and duration, pods.size() is 0'],
  [`${EVENTUALLY}, after: start`, [0, 0], '1s after the start, pods.size() is 0'],
  [`${EVENTUALLY}, after: lastFault`, [0, 0], '1s after the last fault, pods.size() is 0'],
  [`${EVENTUALLY}, after: go`, [0, 0], '1s after the step "go", pods.size() is 0'],
  [WHEN, [0, 0, 1, 2], '1s after the "when" condition became true, pods.size() is 2'],
  ['steady: pods.size()', [1, 2, 2, 3, 2], 'the value oscillates: 1, 3, 2'],
  ['steady: pods.size(), maxReversals: 1', [3, 2, 1, 2, 0], 'the value oscillates: 3, 1, 2, 0'],
  ['steady: 1 / pods.size()', [1, 0], '1 / pods.size() cannot be evaluated: division by zero'],
  ['converges: true, within: 1500ms, after: start', [0, 1, 2], '2s after the start, Pod web-1 is still changing'],
])('{%s} is violated by %j Pods', (expectation, counts, message) => {
  expect(violationOf(expectation, counts)).toBe(message)
})

test.each([
  ['sometimes: pods.size() > 0', [0]],
  [EVENTUALLY, [0, 1, 0]],
  [WHEN, [1, 3, 0, 0]],
  ['steady: pods.size()', [1, 1, 2, 3]],
  ['converges: true, within: 1500ms', [0, 1, 1, 1]],
])('{%s} allows %j Pods', (expectation, counts) => {
  expect(violationOf(expectation, counts)).toBeUndefined()
})

test.each([
  ['always', false],
  ['never', false],
  ['sometimes', true],
])('a connection that succeeds with only some endpoints satisfies "%s": %s', (is, expected) => {
  const condition = { evaluate: () => ({ mustHold: false, mayHold: true }) }
  expect(satisfiesExpectation({ is, condition }, snapshotWith())).toBe(expected)
})
