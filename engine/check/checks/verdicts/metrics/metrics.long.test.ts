import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { heldTrafficLines, userImpactLines } from '../../../findings/checks/traffic-results.ts'
import { SERIES_LIMITS } from '../../../model/runs/run-metrics.ts'
import { imageOf, runBriefly, workload } from '../../exhaustive-fixtures.ts'
import { intervalsOf } from './intervals.ts'
import { countSeriesOf } from './replica-counts.ts'
import { worstTrafficResults } from './traffic-measurements.ts'

const WEB = workload('web', { kind: 'StatefulSet', replicas: 1 })
const source = (rate: unknown, name = 'shop') => ({ name, url: 'http://web/', rate })
const change = (after: string, fields: object) => ({ after, image: imageOf('web'), paths: { '/': fields } })
const fail = (after: string) => change(after, { status: 500 })
const recover = (after: string) => change(after, { status: 200 })

const runWith = (steps: readonly object[], spec = {}, objects = WEB) =>
  runBriefly(
    {
      images: [{ match: imageOf('web'), request: { latency: '10ms' } }],
      traffic: [source('10/s')],
      steps,
      duration: '10s',
      ...spec,
    },
    objects,
  )

test.each([
  ['no failure', [], undefined],
  [
    'one outage',
    [fail('2s'), recover('3s')],
    { from: 2000, until: 5000, periods: 1, duration: 3000, errorRate: 1, hasEnded: true },
  ],
  ['an outage to the end', [fail('8s')], { from: 8000, until: 10_000, hasEnded: false }],
  [
    'an outage until the source stops',
    [fail('2s'), { after: '1s', traffic: 'shop', rate: 0 }],
    { until: 3000, hasEnded: false },
  ],
  [
    'a pause like the earlier one',
    [fail('1s'), recover('1s'), fail('2s'), recover('2s')],
    { periods: 2, duration: 3000, hasEnded: false, isRecurring: true },
  ],
  [
    'a pause of more than twice the earlier one',
    [fail('1s'), recover('1s'), fail('2s'), recover('1s')],
    { periods: 2, hasEnded: true },
  ],
])('the failures of a run with %s', (_title, steps, expected) => {
  const [{ failures }] = runWith(steps).traffic
  expect(failures).toEqual(expected && expect.objectContaining(expected))
})

test('the sentences about a source fit what happened to its requests', async () => {
  const results = [
    runWith([], {
      traffic: [source('12345/s'), source(0, 'idle')],
      images: [{ match: imageOf('web'), request: { cpu: '0.01ms' } }],
    }),
    runWith([change('2s', { latency: '2s' }), change('3s', { latency: '50ms' })]),
    runWith([fail('2s'), recover('300ms')], { traffic: [source('1/s')] }),
    runWith([change('1s', { latency: '500ms' }), fail('7s')]),
    runWith([fail('1s'), recover('1s'), fail('2s'), recover('2s')]),
  ]
  const texts = results.map((result) =>
    [...heldTrafficLines(result), ...result.traffic.flatMap(userImpactLines), ''].join('\n'),
  )
  await expect(texts.join('\n')).toMatchFileSnapshot('testdata/traffic-results.txt')
})

test('the chart has the requests, the Pods, the nodes and the steps of a run', () => {
  const steps = [
    { after: '1s', run: 'kubectl scale statefulset/db --replicas 2' },
    { after: '1s', traffic: 'shop', rate: '20/s' },
    { after: '0s', fault: 'RegistryOutage', target: 'registry.example.com', duration: '1s' },
    { after: '1s', fault: 'PodDeletion', target: 'db-1' },
  ]
  const objects = [...workload('api', { replicas: 1 }), ...workload('db', { kind: 'StatefulSet', replicas: 1 }), ...WEB]
  const { series } = runWith(steps, { duration: '4s' }, objects)
  expect(series).toMatchObject({
    duration: 4000,
    interval: 1000,
    traffic: [{ name: 'shop', rate: [10, 10, 20, 20], errorRate: [0, 0, 0, 0] }],
    workloads: [
      { workload: 'StatefulSet default/web', ready: [1, 1, 1, 1] },
      { workload: 'StatefulSet default/db', ready: [1, 1, 2, 1], total: [1, 2, 2, 2] },
      { workload: 'Deployment default/api' },
    ],
    nodes: { ready: [1, 1, 1, 1], total: [1, 1, 1, 1] },
    omitted: { traffic: 0, workloads: 0, markers: 0 },
  })
  expect(series.markers.map(({ type, at, until }) => [type, at, until])).toEqual([
    ['step', 1000, undefined],
    ['step', 2000, undefined],
    ['fault', 2000, 3000],
    ['fault', 3000, undefined],
  ])
})

test('the chart of a violation marks it, and shows a node that is lost', () => {
  const steps = [{ after: '1s', fault: 'NodeCrash', target: 'node-1', duration: '1m' }]
  const { series, counterexample } = runWith(steps, { expect: [{ always: 'nodes.all(n, ready(n))' }] })
  expect(series.markers).toMatchObject([
    { type: 'fault', until: 61_000 },
    { type: 'violation', at: counterexample.at },
  ])
  expect([new Set(series.nodes.ready), new Set(series.nodes.total)]).toEqual([new Set([0, 1]), new Set([1])])
})

test('what does not fit into a chart is counted, and a run without time has none', () => {
  const many = (limit: number) => Array.from({ length: limit + 1 }, (_none, index) => `a${index}`)
  const traffic = many(SERIES_LIMITS.traffic).map((name) => source('1/s', name))
  const steps = many(SERIES_LIMITS.markers).map(() => ({ after: '0s', run: 'true' }))
  const objects = [
    ...WEB,
    ...many(SERIES_LIMITS.workloads)
      .slice(1)
      .map((name) => workload(name, { replicas: 1 })[0]),
  ]
  expect(runWith(steps, { traffic, duration: '1s' }, objects).series.omitted).toEqual({
    traffic: 1,
    workloads: 1,
    markers: 1,
  })
  expect(runWith([], { duration: '0s' })).not.toHaveProperty('series')
})

test.each([
  [2500, 3, 500],
  [240_000, 240, 1000],
  [240_001, 121, 1],
])('a run of %i ms has %i intervals, and the last takes %i ms', (duration, count, last) => {
  const intervals = intervalsOf({ from: 7, until: 7 + duration })
  expect([intervals.length, intervals.at(-1).until - intervals.at(-1).from]).toEqual([count, last])
})

test('an interval has the fewest ready Pods and the most Pods, from its start until just before its end', () => {
  const points = [
    { at: 5, ready: 2, total: 2 },
    { at: 10, ready: 3, total: 3 },
    { at: 15, ready: 1, total: 4 },
    { at: 20, ready: 0, total: 9 },
  ]
  const intervals = [
    { from: 0, until: 10 },
    { from: 10, until: 15 },
    { from: 15, until: 20 },
  ]
  expect(countSeriesOf(points, intervals)).toEqual({ ready: [0, 3, 1], total: [2, 3, 4] })
})

test.each([
  [{ failed: 2, latency: { worst: 4, run: 2 } }, [2, 1]],
  [{ failed: 1, latency: { worst: 6, run: 2 } }, [1, 2]],
  [{ failed: 1, latency: { worst: 5, run: 2 } }, [1, 1]],
  [{ failed: 2 }, [2, 1]],
])(
  'after one failure and a latency of 5, a second run with %j gives the failures and the latency of the runs %j',
  (second, expected) => {
    const [worst] = worstTrafficResults([{ run: 1, failed: 1, latency: { worst: 5, run: 1 } }], [{ run: 2, ...second }])
    expect([worst.run, worst.latency.run]).toEqual(expected)
  },
)
