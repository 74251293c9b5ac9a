import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { traceOfCheck, workload } from '../../exhaustive-fixtures.ts'
import { analysisOf } from './next-faults.ts'
import { settledPeriodsOf, takeSeenPeriods } from './settled-states.ts'

const FOREVER = Number.POSITIVE_INFINITY
const WEB = workload('web', { replicas: 1 })

const periodsOf = (trace, earliest = 0, latest = FOREVER) =>
  settledPeriodsOf(trace, analysisOf(trace).symmetry, earliest, latest)
const boundsOf = (periods) => periods.map(({ from, until }) => [from, until])
const command = (run: string) => ({ steps: [{ after: '2s', run }] })

test('a settled period lasts until the next step, and only its part within the bounds counts', () => {
  const trace = traceOfCheck(command('kubectl label service web a=b'), WEB)
  const [before, after] = periodsOf(trace)
  expect([before.until, after.until]).toEqual([2000, FOREVER])
  expect(before.fingerprint).not.toBe(after.fingerprint)
  expect(boundsOf(periodsOf(trace, 1999, 1999))).toEqual([[1999, 2000]])
  expect(boundsOf(periodsOf(trace, 2000, 1999))).toEqual([])
  expect(boundsOf(periodsOf(trace, 2900))).toEqual([[2900, FOREVER]])
})

test.each([
  ['a model with state of its own', { overload: { cpuPercent: 99 } }, WEB],
  ['a condition on names', { expect: [{ always: "pods.all(p, p.metadata.name != '')" }] }, WEB],
  ['a command that reads a container', command('kubectl logs deployment/web'), WEB],
  ['a container with a command', {}, workload('web', { replicas: 1, container: { command: ['server'] } })],
  [
    'a Pod that stays Pending',
    command('kubectl scale statefulset/web --replicas 1'),
    workload('web', { kind: 'StatefulSet', replicas: 0, pod: { nodeSelector: { a: 'b' } } }),
  ],
  [
    'a Deployment that cannot create its Pod',
    command('kubectl create quota none --hard=pods=1; sleep 0.2; kubectl scale deployment/web --replicas 2'),
    WEB,
  ],
])('with %s, a run does not end in a settled state', (_title, spec, objects) => {
  expect(periodsOf(traceOfCheck(spec, objects), 2900)).toEqual([])
})

test('the time at which a Pod was replaced is not part of the state, but a restart is', () => {
  const spec = { nodes: [{ count: 1 }], duration: '40s' }
  const [target] = [...traceOfCheck(spec, WEB).instants[0].pods.keys()].filter((key) => key.startsWith('default/'))
  const fingerprintAfter = (fault: string, at: number) =>
    periodsOf(traceOfCheck(spec, WEB, [{ at, fault, target, duration: 0 }]), 35_000).at(-1).fingerprint
  const replaced = fingerprintAfter('PodDeletion', 1000)
  expect(fingerprintAfter('PodDeletion', 3000)).toBe(replaced)
  expect(fingerprintAfter('ContainerCrash', 1000)).not.toBe(replaced)
})

test('a state is explored again only from an earlier time', () => {
  const seen = new Map()
  const isExplored = (fingerprint: string, from: number) => takeSeenPeriods(seen, [{ fingerprint, from }]).length > 0
  const visits = [
    ['a', 5],
    ['a', 9],
    ['a', 5],
    ['b', 5],
    ['a', 4],
    ['a', 4],
  ]
  expect(visits.map(([fingerprint, from]) => isExplored(fingerprint, from))).toEqual([
    false,
    true,
    true,
    false,
    false,
    true,
  ])
})
