import { expect, test } from 'vitest'
import { autoscalerLimitDuring } from './autoscaler-limits.ts'

const WEB = 'Deployment default/web'
const OVERLOAD = { at: 100_000, until: 160_000, cause: { subject: WEB }, load: { rate: 2, capacity: 1 } }

const utilization = (name: string, side: string, averageUtilization?: number) => ({
  resource: { name, [side]: { averageUtilization } },
})

function version(at: number, status = {}, target = 'web') {
  const metrics = [
    utilization('cpu', 'target', 60),
    utilization('memory', 'target'),
    utilization('gpu', 'target', 9),
    { pods: {} },
  ]
  const spec = { scaleTargetRef: { kind: 'Deployment', name: target }, maxReplicas: 3, metrics }
  return { at, autoscaler: { metadata: { namespace: 'default', name: 'a' }, spec, status } }
}

const AT_MAXIMUM = { desiredReplicas: 3 }
const inactive = (status: string) => ({ conditions: [{ type: 'ScalingActive', status, reason: 'NoMetric' }] })
const reading = (cpu: number) => ({
  currentMetrics: [utilization('cpu', 'current', cpu), utilization('memory', 'current', 99)],
})
const scaled = (at: number, fields = {}) => ({ at, workload: WEB, change: { type: 'scaled-up' }, ...fields })

function limitOf({ stage = {}, history = [version(0)], events = [], points = [{ at: 100_000, ready: 3 }] }) {
  const limit = autoscalerLimitDuring({ ...OVERLOAD, ...stage }, history, events, points)
  return limit && { at: limit.at, ...limit.change }
}

test.each([
  ['was at its maximum before', { history: [version(0, AT_MAXIMUM)] }, { type: 'autoscaler-at-maximum', at: 100_000 }],
  [
    'reaches its maximum',
    { history: [version(0), version(160_000, AT_MAXIMUM)] },
    { type: 'autoscaler-at-maximum', at: 160_000 },
  ],
  ['has left its maximum', { history: [version(0, AT_MAXIMUM), version(100_000)] }, { type: 'autoscaler-idle' }],
  ['has no metric', { history: [version(0, inactive('False'))] }, { type: 'autoscaler-inactive', reason: 'NoMetric' }],
  ['is active', { history: [version(0, inactive('True'))] }, { type: 'autoscaler-idle', utilizations: [] }],
  [
    'sees little load',
    { history: [version(0, reading(20)), version(110_000, reading(10))] },
    { utilizations: [{ resource: 'cpu', highest: 20, target: 60 }] },
  ],
  [
    'is within its tolerance',
    { history: [version(0, reading(65))] },
    { utilizations: [{ highest: 65, tolerance: 10 }] },
  ],
  ['scaled up long before', { events: [scaled(39_999)] }, { type: 'autoscaler-idle' }],
  [
    'scaled down, or another workload up',
    { events: [scaled(100_000, { change: { type: 'scaled-down' } }), scaled(100_000, { workload: 'a' })] },
    { type: 'autoscaler-idle' },
  ],
])('an autoscaler that %s limits the workload', (_title, fields, expected) => {
  expect(limitOf(fields)).toMatchObject(expected)
})

test.each([
  ['it scales another workload', { history: [version(0, {}, 'api')] }],
  ['it is created after the overload', { history: [version(160_001)] }],
  ['the failures are no overload', { stage: { load: undefined } }],
  ['the load is within the capacity', { stage: { load: { rate: 1, capacity: 1 } } }],
  ['the overload is too short for its metrics', { stage: { until: 159_999 } }],
  ['it has just scaled up', { events: [scaled(40_000)] }],
  [
    'its last Pods are not yet Ready',
    {
      history: [version(0, AT_MAXIMUM)],
      points: [
        { at: 0, ready: 2 },
        { at: 100_001, ready: 3 },
      ],
    },
  ],
  ['no Pod existed a minute before the end', { history: [version(0, AT_MAXIMUM)], points: [] }],
])('an autoscaler is not blamed if %s', (_title, fields) => {
  expect(limitOf(fields)).toBeUndefined()
})
