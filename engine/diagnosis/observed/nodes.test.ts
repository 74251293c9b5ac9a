import { expect, test } from 'vitest'
import { typesOf, worldReadNow } from '../../../tests/diagnosis/dumps.ts'
import { condition, object } from '../../../tests/diagnosis/observed-objects.ts'
import { observedNodeChains } from './nodes.ts'

const notReady = (age, message = 'PLEG is not healthy') => condition('Ready', 'False', age, 'KubeletNotReady', message)

test.each([
  ['is ready', 9000, [condition('Ready', 'True', 9000)], []],
  ['has not been ready since it joined a moment ago', 179, [notReady(179)], ['node-starting']],
  ['has not been ready for three minutes', 180, [notReady(180)], ['reported']],
  ['is new, but has been ready before', 100, [notReady(20)], ['reported']],
  ['is new, but has stopped reporting', 100, [condition('Ready', 'Unknown', 100)], ['node-stopped-reporting']],
  ['is new and has no status yet', 10, [], ['node-starting']],
  ['has never had a status', 9000, [], ['node-stopped-reporting']],
  ['has no CNI plugin', 9000, [notReady(9000, 'cni plugin not initialized')], ['no-network-add-on']],
])('a node that %s', (_, age, conditions, expected) => {
  const node = object('v1', 'Node', 'node-1', age, { status: { conditions } }, { namespace: undefined })
  expect(typesOf(observedNodeChains({ world: worldReadNow([node]) }, node))).toEqual(expected)
})
