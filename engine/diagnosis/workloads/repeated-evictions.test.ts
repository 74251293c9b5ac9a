import { expect, test } from 'vitest'
import { worldReadNow } from '../../../tests/diagnosis/dumps.ts'
import { condition, object } from '../../../tests/diagnosis/observed-objects.ts'
import { repeatedEvictionChains } from './repeated-evictions.ts'

const SET = object('apps/v1', 'StatefulSet', 'db', 9000, {
  spec: { template: { spec: { containers: [{ name: 'db', image: 'db:1' }] } } },
})

const evictedPod = (name, createdAgo, evictedAgo) =>
  object('v1', 'Pod', name, createdAgo, {
    spec: SET.spec.template.spec,
    status: { phase: 'Failed', reason: 'Evicted', conditions: [condition('Ready', 'False', evictedAgo)] },
  })

test.each([
  ['replaces an evicted Pod', 400, 400, 100, true],
  ['was evicted together with the other', 101, 400, 100, false],
  ['was created long after the other was evicted', 1000, 400, 100, false],
  ['was evicted two lifetimes ago', 900, 900, 600, true],
  ['was evicted more than two lifetimes ago', 901, 901, 601, false],
  ['lived briefly, and was evicted three minutes ago', 190, 190, 180, true],
  ['lived briefly, and was evicted more than three minutes ago', 191, 191, 181, false],
  ['lived long, but was evicted more than an hour ago', 7000, 7000, 3601, false],
])('a loop, if the latest evicted Pod %s', (_, otherEvictedAgo, createdAgo, evictedAgo, isLoop) => {
  const pods = [evictedPod('db-0', 8000, otherEvictedAgo), evictedPod('db-1', createdAgo, evictedAgo)]
  expect(repeatedEvictionChains(worldReadNow([SET, ...pods]), SET, pods)).toHaveLength(isLoop ? 1 : 0)
})

test.each([
  ['db-0', 1],
  ['db-backup', 0],
  ['cache-0', 0],
])('the Event of the deleted Pod %s counts for the StatefulSet db: %d', (name, count) => {
  const event = object('v1', 'Event', 'eviction', 400, { involvedObject: { name, uid: 'gone' }, reason: 'Evicted' })
  const pod = evictedPod('db-1', 400, 100)
  expect(repeatedEvictionChains(worldReadNow([SET, pod, event]), SET, [pod])).toHaveLength(count)
})
