import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { sortedFrom } from '../../../std/sorted.ts'
import { startCluster } from '../../deploy/apply/start.ts'
import { nextOverloadTime, takeOverloadEvent, trackOverload } from './overload.ts'

const fault = { fault: 'NodeCrash', target: 'node-1', duration: 50 }

test('an overloaded node crashes when the time is up, and boots after its downtime', () => {
  const events = new Map([['node-1', { at: 10, is: 'crash', fault }]])
  expect([9, 10, 59, 60, 61].map((now) => [takeOverloadEvent(events, now)?.is, nextOverloadTime(events)])).toEqual([
    [undefined, 10],
    ['crash', 60],
    [undefined, 60],
    ['boot', Infinity],
    [undefined, Infinity],
  ])
})

test.each([
  ['reaching the limit schedules a crash', 0, [], undefined, 130],
  ['a lasting overload does not postpone the crash', 0, [], 'crash', 110],
  ['relief cancels the crash', 90, [], 'crash', Infinity],
  ['a node that is down still boots', 0, [['node-1', true]], 'boot', 110],
])('%s', (_, cpuPercent, down, pending, next) => {
  const events = new Map(pending && [['node-1', { at: 110, is: pending, fault }]])
  trackOverload(
    events,
    { cpuPercent, for: 30, downtime: 50 },
    { ...startCluster('one-node', 1).world, now: 100, faults: { down: sortedFrom(down) } },
  )
  expect(nextOverloadTime(events)).toBe(next)
})
