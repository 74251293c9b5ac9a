import { expect, test } from 'vitest'
import { faultOn, partitionLinks, targetBoxes } from './drawn-faults.ts'
import { faultAt, READY, runWith, track } from './fixtures.ts'

const at = (frame, ...markers) => ({
  run: runWith({ pods: [track('web', { 0: READY })] }, { markers }),
  frame,
  language: 'en',
})

test.each([
  [0, {}, [1, 2, 3, 4]],
  [10_000, { until: 20_000 }, [2, 3]],
  [0, { effect: 'off' }, []],
])('a fault at %i ms with %j is active in the frames %j', (time, more, frames) => {
  const fault = faultAt(time, 'NodeDrain', 'node-1', more)
  expect([0, 1, 2, 3, 4].filter((frame) => faultOn(at(frame, fault), 'node-1'))).toEqual(frames)
  expect(faultOn(at(2, fault), 'node-2')).toBeUndefined()
})

test('a partition is a link that is cut while it lasts, and only other targets than Pods and nodes get a box', () => {
  const faults = [
    faultAt(5000, 'NetworkPartition', 'node-1 node-2'),
    faultAt(5000, 'DnsOutage', 'dns'),
    faultAt(5000, 'NodeUpgrade', 'pool'),
    faultAt(5000, 'NodeDrain', 'node-1'),
    faultAt(5000, 'NetworkDelay', 'default/web'),
  ]
  expect(partitionLinks(at(0, ...faults))).toMatchObject([{ from: 'node-1', to: 'node-2', type: 'open' }])
  expect(partitionLinks(at(1, ...faults))).toMatchObject([{ type: 'blocked', label: 'cut' }])
  expect(targetBoxes(at(0, ...faults))).toMatchObject([{ name: 'Cluster DNS', status: 'works', tone: undefined }])
  expect(targetBoxes(at(1, ...faults))).toMatchObject([{ status: 'down', tone: 'changed' }])
})
