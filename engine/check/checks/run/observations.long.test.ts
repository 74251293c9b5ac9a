import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { checkWith, object, pod, worldWith } from '../fixtures.ts'
import { monitorOf } from './expectations.ts'
import { withImageChange } from './image-change.ts'
import { nextMeasurementOf, withMeasuredPeriod } from './measured-period.ts'
import { identityOfPod, workloadOfPod } from './pod-workload.ts'
import { reportUnknownEffects } from './unknown-effects.ts'

const controlledBy = (kind: string, name: string, metadata = {}) => ({
  ownerReferences: [{ kind, name, uid: name, controller: true }],
  ...metadata,
})
const INDEX = { annotations: { 'batch.kubernetes.io/job-completion-index': '2' } }

test.each([
  [{}, 'Pod default/a', 'Pod default/a'],
  [{ generateName: 'run-' }, 'Pod default/run-*', 'Pod default/run-*'],
  [controlledBy('StatefulSet', 'nightly-1'), 'StatefulSet default/nightly-1', 'Pod default/a'],
  [controlledBy('Job', 'once', INDEX), 'Job default/once', 'index 2 of Job default/once'],
  [controlledBy('Job', 'nightly-1'), 'CronJob default/nightly', 'CronJob default/nightly'],
])('a Pod with %j belongs to %s, and stands for %s', (metadata, workload, identity) => {
  const world = worldWith(object('Job', 'once'), object('Job', 'nightly-1', {}, controlledBy('CronJob', 'nightly')))
  const own = pod('a', {}, {}, metadata)
  expect([workloadOfPod(world, own), identityOfPod(world, own)]).toEqual([workload, identity])
})

test.each([
  [{ startup: 0 }, { startup: 0 }],
  [{ request: { cpu: 9 } }, { request: { cpu: 9, latency: 2 } }],
  [{ paths: { '/': { status: 500 }, '/b': {} } }, { paths: { '/': { cpu: 3, status: 500 }, '/a': {}, '/b': {} } }],
])('the step %j changes only its own fields of its own image rule', (change, changed) => {
  const rule = { match: 'web', startup: 5, request: { cpu: 1, latency: 2 }, paths: { '/': { cpu: 3 }, '/a': {} } }
  const { rules } = withImageChange({ rules: [rule, { match: 'db' }] }, { image: 'web', ...change })
  expect(rules).toEqual([{ ...rule, ...changed }, { match: 'db' }])
})

const TRAFFIC = "traffic: [{name: shop, url: 'http://web/', rate: 1/s}]"
const expectationOf = (fields: object) => checkWith(`${TRAFFIC}, expect: [${JSON.stringify(fields)}]`).expect[0]
const NO_ERRORS = "errorRate('shop', '7s') == 0"

test.each([
  [{ always: NO_ERRORS, after: 'lastFault' }, 3000, 9000, 3000, 10_000],
  [{ always: NO_ERRORS, after: 'lastFault' }, 3000, 10_000, 3000, 15_000],
  [{ always: NO_ERRORS, after: 'lastFault' }, undefined, 4000, 1000, 8000],
  [{ eventually: NO_ERRORS }, 3000, 4000, 1000, 8000],
  [{ always: "failedRequests('shop') == 0" }, 1000, 4000, 1000, 9000],
])(
  '%j, which applies from %s, counts at %i the requests from %i on, and is measured next at %i',
  (fields, openedAt, until, from, next) => {
    const monitor = { ...monitorOf(expectationOf(fields)), openedAt }
    const trafficPeriod = { from: 1000, until }
    expect(withMeasuredPeriod({ trafficPeriod }, monitor).trafficPeriod).toEqual({ from, until })
    expect(nextMeasurementOf([monitor], trafficPeriod)).toBe(next)
  },
)

test.each([
  ['ready', true, true],
  ['rolledOut()', true, true],
  ["answers('web:' + '80')", true, true],
  ["answers('web:80') || false", true, true],
  [NO_ERRORS, true, true],
  [NO_ERRORS, false, false],
  ['configmaps.size() > 0', true, false],
])('after an unknown effect, %s (reached: %s) is not modelled: %s', (always, isReached, expected) => {
  const monitor = { ...monitorOf(expectationOf({ always })), isReached }
  reportUnknownEffects([monitor], { first: { type: 'skipped-mutation' } })
  expect(monitor.unmodelled !== undefined).toBe(expected)
})
