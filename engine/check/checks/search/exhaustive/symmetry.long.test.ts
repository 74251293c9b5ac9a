import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { groupBy } from '../../../../std/group-by.ts'
import { manifest, traceOfCheck, workload } from '../../exhaustive-fixtures.ts'
import { analysisOf } from './next-faults.ts'

const NODES = ['node-1', 'node-2', 'node-3']
const REMOVE_DNS = { after: '0s', run: 'kubectl delete deployment/coredns -n kube-system' }
const EMPTY_NODES = { nodes: [{ count: 3 }], steps: [REMOVE_DNS], duration: '40s' }
const ONE_NODE = { nodes: [{ count: 1 }] }
const NO_PODS = workload('web', { replicas: 0 })

const ownPodsAt = ({ pods }) => [...pods.keys()].filter((key) => key.startsWith('default/'))

/** The targets of each class at the end of the run. */
function classesOf(trace, targets) {
  const { symmetry } = analysisOf(trace)
  return [...groupBy(targets, (target) => symmetry.classOf(trace.instants.at(-1), target)).values()]
}

const pinned = (fields: object) => workload('db', { replicas: 0, pod: fields })

test.each([
  ['nothing', {}, [], [NODES]],
  [
    'a ConfigMap',
    {},
    [manifest('v1', 'ConfigMap', 'a', { data: { a: 'node-2' } })],
    [['node-1', 'node-3'], ['node-2']],
  ],
  [
    'a workload without Pods',
    {},
    pinned({ nodeSelector: { 'kubernetes.io/hostname': 'node-3' } }),
    [['node-1', 'node-2'], ['node-3']],
  ],
  [
    'a step',
    { steps: [REMOVE_DNS, { after: '1s', run: 'kubectl get node node-1' }] },
    [],
    [['node-1'], ['node-2', 'node-3']],
  ],
  ['a zone', { nodes: [{ count: 3, zones: ['a', 'b'] }] }, [], [['node-1', 'node-3'], ['node-2']]],
  ['a position in a condition', { expect: [{ always: 'ready(nodes[0])' }] }, [], NODES.map((node) => [node])],
])('%s sets nodes apart', (_title, spec, objects, expected) => {
  const trace = traceOfCheck({ ...EMPTY_NODES, ...spec }, [...NO_PODS, ...objects])
  expect(classesOf(trace, NODES)).toEqual(expected)
})

const SCRIPT = { image: 'busybox:1.36', command: ['sh', '-c', 'sleep 1000'] }
const STICKY = { traffic: [{ name: 'a', url: 'http://web/', rate: '1/s', keepAlive: { connections: 1 } }] }

test.each([
  ['replicas', {}, {}, 1],
  ['ordinals', { kind: 'StatefulSet' }, {}, 2],
  ['scripts', { container: SCRIPT }, {}, 2],
  ['servers with open connections', {}, STICKY, 2],
  [
    'replicas of which one has restarted',
    {},
    { steps: [{ after: '0s', fault: 'ContainerCrash', target: 'app=web' }] },
    2,
  ],
])('two %s on a node form so many classes (case %#)', (_title, fields, spec, count) => {
  const trace = traceOfCheck({ ...ONE_NODE, ...spec }, workload('web', fields))
  expect(classesOf(trace, ownPodsAt(trace.instants.at(-1)))).toHaveLength(count)
})

test('of equal Pods, the one that a later step removes changes first', () => {
  const steps = [{ after: '1s', run: 'kubectl scale deployment/web --replicas 1' }]
  const trace = traceOfCheck({ ...ONE_NODE, steps }, workload('web'))
  const [start] = trace.instants
  const { symmetry } = analysisOf(trace)
  const times = ownPodsAt(start).map((pod) => symmetry.nextChangeOf(start, pod))
  expect(times.map((time) => Math.floor(time / 1000)).sort()).toEqual([1, Number.POSITIVE_INFINITY])
  expect(symmetry.placementOf(start)).not.toBe(symmetry.placementOf(trace.instants.at(-1)))
})

test('pairs of equal nodes are equal in either order, and other targets are only equal to themselves', () => {
  const trace = traceOfCheck({ ...EMPTY_NODES, nodes: [{ count: 3, zones: ['a', 'b'] }] }, NO_PODS)
  expect(classesOf(trace, ['node-1 node-2', 'node-2 node-3', 'node-1 node-3', 'a.example', 'b.example'])).toEqual([
    ['node-1 node-2', 'node-2 node-3'],
    ['node-1 node-3'],
    ['a.example'],
    ['b.example'],
  ])
})
