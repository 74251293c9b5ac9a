import { expect, test } from 'vitest'
import type { SnapshotNode, WorkloadUsage } from '../../model/applications/cluster-snapshot.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { manifest, podSpec } from '../fixtures.ts'
import { snapshotWith } from './fixtures.ts'
import { chooseNodes } from './nodes.ts'

const node = (name: string, more: Partial<SnapshotNode> = {}): SnapshotNode => ({
  name,
  labels: { 'kubernetes.io/hostname': name },
  taints: [],
  allocatable: { cpu: 1000, pods: 100 },
  acceptsPods: true,
  requested: [],
  ...more,
})

const pod = (spec = ''): Manifest => manifest('Pod', podSpec('resources: {limits: {cpu: 100m}}', spec))

const choose = (nodes: readonly SnapshotNode[], known: readonly Manifest[], replaced: readonly WorkloadUsage[] = []) =>
  chooseNodes(snapshotWith({ nodes }), indexManifests(known), replaced, ({ port }) => port === 80)

const using = (cpu: number, priority = 0) => ({ priority, requests: { cpu } })

const priorityClass = (fields: string): Manifest => manifest('PriorityClass high', `value: 10, ${fields}`)

test.each([
  ['has no priority', [pod(), priorityClass('')], 700],
  ['has a higher priority', [pod('priorityClassName: high'), priorityClass('')], 1000],
  ['gets a higher priority by default', [pod(), priorityClass('globalDefault: true')], 1000],
  ['never preempts', [pod('priorityClassName: high'), priorityClass('preemptionPolicy: Never')], 700],
  ['has a priority of the system', [pod('priorityClassName: system-node-critical')], 1000],
])('the room beside the Pods of others, for an application that %s', (_name, known, cpu) =>
  expect(choose([node('a', { requested: [using(300)] })], known)).toMatchObject({
    nodes: [{ free: { cpu } }],
    mayPreempt: cpu === 1000,
  }),
)

test("the application's own Pods take no room, and a node that accepts no Pods is left out", () => {
  const own = { kind: 'Pod', namespace: 'default', name: 'web', onNodes: [{ node: 'a', ...using(100) }], inQuotas: {} }
  const nodes = [
    node('a', { requested: [using(300)] }),
    node('b', { requested: [using(1200)] }),
    node('c', { acceptsPods: false }),
  ]
  expect(choose(nodes, [pod()], [own])).toMatchObject({
    nodes: [{ free: { cpu: 800 } }, { free: { cpu: 0 } }],
    available: 2,
    isCutShort: false,
  })
})

test('a node holds only the host ports that matter, and whose Pods are not preempted', () => {
  const held = (port: number, priority: number) => ({ ip: '', protocol: 'TCP', port, priority })
  const { nodes } = choose([node('a', { hostPorts: [held(80, 0), held(81, 0), held(80, -1)] })], [pod()])
  expect(nodes[0]!.heldPorts.map(({ port }) => port)).toEqual([80])
})

/** The first one has the least room. */
const many = (count: number, labels = {}): readonly SnapshotNode[] =>
  Array.from({ length: count }, (_, at) =>
    node(`n${at}`, {
      requested: [using(900 - at)],
      labels: { 'kubernetes.io/hostname': `n${at}`, ...(at === 0 && labels) },
    }),
  )

test('a small cluster is simulated whole', () => expect(choose(many(20), [pod()]).nodes).toHaveLength(20))

test.each([
  ['nothing tells them apart', {}, '', []],
  ['one has a label that nothing names', { disk: 'ssd' }, '', []],
  ['one has a label that the Pod names', { disk: 'ssd' }, 'nodeSelector: {disk: ssd}', ['n0']],
  ['one is in another zone', { 'topology.kubernetes.io/zone': 'b' }, '', ['n0']],
  ['the Pod names one', {}, 'nodeName: n0', ['n0']],
])('a large cluster gives one Pod its three roomiest nodes of each sort, if %s', (_name, labels, spec, others) => {
  const { nodes } = choose(many(21, labels), [pod(spec)])
  expect(nodes.map(({ name }) => name)).toEqual([...others, 'n20', 'n19', 'n18'])
})
