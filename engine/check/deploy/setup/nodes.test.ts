import { expect, test } from 'vitest'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { core, manifestOf } from '../fixtures.ts'
import { DEFAULT_POOL } from './infer-nodes.ts'
import { describedPools, machinesOf, nodeAssumptions } from './nodes.ts'
import '../../../parts/index.ts'

const machinesFrom = (node) => machinesOf(describedPools({ config: DEFAULT_CONFIG, existing: [manifestOf(node)] }))
const BIG = {
  name: 'big',
  address: expect.any(String),
  labels: { 'kubernetes.io/hostname': 'big' },
  isStandIn: true,
  hasKnownSize: true,
}

test('a dumped Node keeps its allocatable resources and its lasting taints', () => {
  const allocatable = { cpu: '3', memory: '1Ki', pods: '9', 'ephemeral-storage': '2Ki', 'nvidia.com/gpu': '1' }
  const taints = [
    { key: 'gpu', effect: 'NoSchedule' },
    { key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' },
  ]
  expect(machinesFrom(core('Node', 'big', { spec: { taints }, status: { allocatable } }))).toEqual([
    {
      ...BIG,
      milliCpu: 3000,
      memoryBytes: 1024,
      pods: 9,
      ephemeralBytes: 2048,
      extendedResources: { 'nvidia.com/gpu': '1' },
      taints: [taints[0]],
    },
  ])
})

test('a Node without a status has the default size', () => {
  expect(machinesFrom(core('Node', 'big'))).toStrictEqual([
    { ...BIG, milliCpu: 2000, memoryBytes: 4 * 1024 ** 3, taints: [] },
  ])
})

test('inferred nodes take the zones in turn, and their size is not known', () => {
  const machines = machinesOf([{ ...DEFAULT_POOL, zones: ['a', 'b'] }])
  expect(machines.map(({ labels }) => labels['topology.kubernetes.io/zone'])).toEqual(['a', 'b', 'a'])
  expect(machines[0].hasKnownSize).toBeUndefined()
})

test.each([
  [{}, false, []],
  [{}, true, ['3 nodes with 2 CPUs and 4Gi in 3 zones']],
  [
    { count: 1, names: ['big'], labels: { disk: 'ssd' }, resources: { gpu: '1' } },
    false,
    ['node big with 2 CPUs, 1 gpu and 4Gi in zone zone-a, labelled disk=ssd'],
  ],
])('the assumption for a pool with %j, if results depend on nodes: %s', (pool, dependsOnNodes, expected) => {
  expect(
    nodeAssumptions([{ ...DEFAULT_POOL, ...pool }], undefined, dependsOnNodes).map(({ subject }) => subject),
  ).toEqual(expected)
})
