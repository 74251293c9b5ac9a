import { expect, test } from 'vitest'
import { worldReadNow } from '../../../tests/diagnosis/dumps.ts'
import { ago, condition, object } from '../../../tests/diagnosis/observed-objects.ts'
import { beginningOfRefusals, beginningOfStart, isPassingError } from './passing-errors.ts'

const SETTINGS = object('v1', 'ConfigMap', 'settings', 9000, {})
const world = worldReadNow([SETTINGS])

test.each([
  ['pull QPS exceeded', ago(179), true],
  ['pull QPS exceeded', ago(180), false],
  ['pull QPS exceeded', undefined, false],
  ['toomanyrequests: Rate exceeded', ago(10), true],
  ['toomanyrequests: You have reached your pull rate limit', ago(10), false],
])('%j since %s is expected to pass: %s', (message, since, expected) => {
  expect(isPassingError(world, message, since)).toBe(expected)
})

test('a start begins with the latest step of the Pod, or else with its creation', () => {
  const podWith = (...conditions) => object('v1', 'Pod', 'web', 900, { status: { conditions } })
  const steps = [condition('PodScheduled', 'True', 800), condition('Initialized', 'True', 40)]
  expect(beginningOfStart(world, podWith(...steps, condition('Ready', 'False', 800)))).toBe(ago(40))
  expect(beginningOfStart(world, podWith(condition('DisruptionTarget', 'True', 5)))).toBe(ago(900))
})

test.each([
  [['FailedCreate', 'FailedCreate', 'FailedCreate'], ago(300)],
  [['FailedCreate', 'SuccessfulCreate', 'FailedCreate'], ago(100)],
  [['FailedCreate', 'FailedCreate', 'SuccessfulCreate'], ago(200)],
  [['SuccessfulCreate'], undefined],
])('after the Events %j, the refusals began at %s', (reasons, expected) => {
  const events = reasons.map((reason, index) => {
    const age = 300 - 100 * index
    const body = { involvedObject: { uid: 'web' }, reason, firstTimestamp: ago(age) }
    return object('v1', 'Event', `event-${index}`, age, body, { resourceVersion: String(index + 1) })
  })
  const creator = object('apps/v1', 'ReplicaSet', 'web', 9000, {})
  expect(beginningOfRefusals(worldReadNow(events), creator)).toBe(expected)
})
