import { expect, test } from 'vitest'
import { stableMessage, withoutValues } from './stable-text.ts'

test.each([
  ['not-ready', 'N Pods of "web1" on node after N, see values.yaml'],
  ['scenario-drain', 'N Pods of "web1" on node after N, see values.yaml'],
  ['invalid-manifest', '2 Pods of "web1" on node "a" after N, see values.yaml'],
])('only simulated findings lose their numbers and node names (case %#)', (rule, expected) => {
  expect(
    stableMessage({ rule, message: '2 Pods of "web1" on node "a" after 1m30s, see charts/values.yaml:3:1' }),
  ).toEqual(expected)
})

test.each([
  ['container "web" has "abc"', 'container "web" has "…"'],
  ['spec: Invalid value: 3', 'spec: Invalid value'],
])('names stay and values go (case %#)', (text, expected) => {
  expect(withoutValues(text)).toEqual(expected)
})
