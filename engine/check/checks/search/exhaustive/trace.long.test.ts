import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { BOOT_TIME } from '../../../../cluster/faults/machine-faults.ts'
import { imageOf, readyPodCount, traceOfCheck, workload } from '../../exhaustive-fixtures.ts'
import { criticalMomentsOf, landmarksOf, stepTimesOf } from './landmarks.ts'
import { MESSAGE_TIME, momentsOf, worldsBetweenSteps } from './trace.ts'

const WEB = workload('web', {
  kind: 'StatefulSet',
  replicas: 1,
  container: { readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 } },
})
const SCALE_UP = { name: 'up', after: '1s', run: 'kubectl scale statefulset/web --replicas 2' }
const SLOW_START = { images: [{ match: imageOf('web'), startup: '3s' }], steps: [SCALE_UP], duration: '9s' }

const changesOf = ({ instants }, type: string) =>
  instants.flatMap(({ at, changes }) =>
    changes.filter((change) => change.type === type).map((change) => ({ at, ...change })),
  )
const timesOf = (trace, type: string) => [...new Set(changesOf(trace, type).map(({ at }) => at))]

test('a scale-up changes the cluster once, and then only its new Pod, the controllers and the routes', () => {
  const trace = traceOfCheck(SLOW_START, WEB)
  const ofPods = changesOf(trace, 'pod')
  expect([timesOf(trace, 'step'), timesOf(trace, 'cluster'), timesOf(trace, 'monitor')]).toEqual([[1000], [1000], []])
  expect(new Set(ofPods.map(({ pod, workload }) => `${pod} of ${workload}`))).toEqual(
    new Set(['default/web-1 of StatefulSet default/web']),
  )
  // It is created, scheduled, started, reported as Running, begins to listen, and becomes Ready.
  expect(ofPods.map(({ changesAvailability }) => changesAvailability)).toEqual([true, false, true, false, true, true])
  expect(timesOf(trace, 'routes').at(-1)).toBeGreaterThan(ofPods.at(-1).at)
  const writers = changesOf(trace, 'write').map(({ client }) => client)
  expect(writers).toEqual(expect.arrayContaining(['statefulset-controller', 'kube-scheduler']))
  expect(writers).not.toContain('kube-proxies')
})

test('a fault and its repair are steps, and a Pod that is gone has changed', () => {
  const steps = [
    { after: '1s', fault: 'DnsOutage', duration: '2s' },
    { after: '1s', run: 'kubectl delete statefulset/web --wait=false' },
  ]
  const trace = traceOfCheck({ steps, duration: '40s' }, WEB)
  expect(stepTimesOf(trace)).toEqual([1000, 2000, 3000])
  expect(worldsBetweenSteps(trace)).toHaveLength(5)
  const gone = trace.instants.find(({ pods }) => !pods.has('default/web-0'))
  expect(gone.changes).toContainEqual(expect.objectContaining({ pod: 'default/web-0', changesAvailability: true }))
})

const BOTH_READY = `${readyPodCount('web')} == 2`

test.each([
  [{ eventually: BOTH_READY, after: 'up' }, [100, 2000, 4000, 8000, 16_000, 32_000, 64_000]],
  // biome-ignore lint/suspicious/noThenProperty: it is a field of the file format
  [{ when: `${readyPodCount('web')} < 2`, then: BOTH_READY, after: 'up' }, [100, 2000, 4000]],
  [{ eventually: BOTH_READY, after: 'lastFault' }, []],
  [{ always: `${readyPodCount('web')} > 0`, after: 'up' }, []],
])('for %j, faults are tried %j ms before the second Pod is ready', (expectation, expected) => {
  const trace = traceOfCheck({ ...SLOW_START, expect: [expectation] }, WEB)
  const readyAt = timesOf(trace, 'pod').at(-1)
  expect(criticalMomentsOf(trace).map(({ at }) => readyAt - at)).toEqual(expected)
})

test('faults are tried shortly before the end of a period in which a condition must stay true', () => {
  const trace = traceOfCheck({ steps: [SCALE_UP], expect: [{ stable: 'true', after: 'up', for: '5s' }] }, WEB)
  expect(
    criticalMomentsOf(trace)
      .slice(0, 3)
      .map(({ at }) => at),
  ).toEqual([5999, 5900, 4000])
})

test('only a node that crashes is timed to be back just after a Pod has become ready', () => {
  const traceWith = (kind: string) =>
    traceOfCheck({ ...SLOW_START, faults: { search: 'exhaustive', kinds: [kind], durations: ['1s'] } }, WEB)
  const trace = traceWith('NodeCrash')
  const changes = changesOf(trace, 'pod').filter(({ changesAvailability }) => changesAvailability)
  expect(landmarksOf(trace)).toEqual(changes.map(({ at }) => at + MESSAGE_TIME - 1000 - BOOT_TIME))
  expect(landmarksOf(traceWith('KubeletCrash'))).toEqual([])
})

test.each([
  [0, 30, [], '0@0 9@0 10@1 11@2 30@2'],
  [5, 10, [], '5@0 9@0 10@1'],
  [11, 30, [40, 20, 15, 11, 30, 3], '11@2 15@2 20@2 30@2'],
  [31, 30, [], ''],
])(
  'from %i to %i ms with the landmarks %j, the moments and their instants are %s',
  (earliest, latest, landmarks, expected) => {
    const moments = momentsOf({ instants: [{ at: 0 }, { at: 10 }, { at: 11 }] }, earliest, latest, landmarks)
    expect(moments.map(({ at, instant }) => `${at}@${instant}`).join(' ')).toBe(expected)
  },
)
