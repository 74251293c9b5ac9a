/** Every fault of the catalogue can be injected through every front end. */
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { OPERATIONS } from '../../cli/serve/control/operations.ts'
import { liveWorld } from '../../cli/simulation/live-world.ts'
import { runUntil } from '../../engine/cluster/run.ts'
import type { World } from '../../engine/cluster/world.ts'
import { scheduleIncidents } from '../../engine/grading/background-activity.ts'
import { type Exercise, readExercise } from '../../engine/grading/exercise.ts'
import { type Cluster, check, cluster, clusterFrom, defineController, explore, faults } from '../../engine/index.ts'
import { targetTypeOf, totalDurationOf } from '../../engine/search/faults/catalogue.ts'
import { FAULT_DEFINITIONS } from '../../engine/search/faults/definitions.ts'
import { FAULT_KINDS, type FaultKind, hasDuration } from '../../engine/search/faults/kinds.ts'
import { getSorted, hasSorted } from '../../engine/std/sorted.ts'

const WEB = `{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {nodeName: node-2, containers: [{name: web, image: "nginx:1.27"}]}}`
const CONTROLLER = 'replicaset-controller'

const plain = cluster({ nodes: 2 })
plain.apply(WEB)
plain.advance('20s')
const inCloud = cluster({ nodes: 1, cloud: true })
const withControlPlane = cluster({ nodes: 1, controlPlanes: 2 })

const TARGETS = {
  node: [plain, 'node-1'],
  'set of managed nodes': [plain, 'all'],
  'pair of nodes': [plain, 'node-1 node-2'],
  Pod: [plain, 'default/web'],
  controller: [plain, CONTROLLER],
  'control plane component': [withControlPlane, 'kube-scheduler'],
  'cloud provider': [inCloud, 'cloud'],
  'cloud instance': [inCloud, 'node-1'],
  'Pod or node': [plain, 'node-2'],
  'cluster DNS': [plain, 'dns'],
  registry: [plain, 'docker.io'],
  'worker node': [plain, 'node-1'],
} as const

const web = (world: World) => clusterFrom(world).get('pod', 'web')
const isStalled = ({ faults }: World) => hasSorted(faults.stalledWatches, CONTROLLER)
const lossOf = ({ faults }: World) => JSON.stringify(getSorted(faults.pendingLosses, CONTROLLER) ?? '')

/** What is true while the fault is in effect, and not before. */
const EFFECTS: Record<FaultKind, (world: World) => unknown> = {
  NodeCrash: ({ faults }) => hasSorted(faults.down, 'node-1'),
  NodeDrain: (world) => clusterFrom(world).get('node', 'node-1')!.spec.unschedulable,
  NodeUpgrade: ({ machines }) => hasSorted(machines, 'node-3'),
  PodDeletion: (world) => !web(world) || web(world)!.metadata.deletionTimestamp,
  ContainerCrash: (world) => web(world)!.status.containerStatuses![0]!.restartCount,
  NetworkPartition: ({ faults }) => faults.cutLinks.size,
  ControllerCrash: ({ faults }) => hasSorted(faults.down, CONTROLLER),
  KubeletCrash: ({ machines }) => !getSorted(machines, 'node-1')!.kubelet.running,
  NodeIsolation: ({ machines }) => getSorted(machines, 'node-1')!.kubelet.disconnected,
  WatchDelay: isStalled,
  StaleKubeletRestart: ({ faults }) => faults.staleLists?.size,
  WatchDrop: isStalled,
  RequestLoss: (world) => lossOf(world).includes('false'),
  ResponseLoss: (world) => lossOf(world).includes('true'),
  StaleControllerRestart: isStalled,
  LeaderCrash: (world) =>
    clusterFrom(world)
      .list('pods', { labelSelector: 'component=kube-scheduler' })
      .some(({ status }) => status.containerStatuses?.[0]?.restartCount),
  LeaderPartition: ({ faults }) => faults.cutLinks.size,
  CloudApiOutage: ({ cloud }) => cloud!.failure,
  LoadBalancerDelay: ({ cloud }) => cloud!.provisioningTime === 20_000,
  InstanceDeletion: ({ cloud }) => cloud!.machines.size === 0,
  ContainerHang: ({ faults }) => faults.hangs,
  NetworkDelay: ({ faults }) => faults.networkDelays,
  DnsOutage: ({ faults }) => faults.dnsDownUntil,
  RegistryOutage: ({ faults }) => faults.registryOutages,
  SpotReclaim: (world) =>
    clusterFrom(world)
      .list('nodes')
      .filter(({ spec }) => !spec.unschedulable).length < 2,
}

const durationOf = <Duration>(fault: FaultKind, duration: Duration) => (hasDuration(fault) ? { duration } : {})

function callCtl(base: Cluster, query: Record<string, string>) {
  const live = liveWorld(base.world(), 0)
  const call = { query: new URLSearchParams(query), body: '', isCancelled: () => false }
  const error = OPERATIONS.get('inject')!.run({ live, speed: 0, closeStreams: () => {} }, call)
  const world = live.now()
  live.stop()
  return { error, world }
}

const FRONT_ENDS: Record<string, (base: Cluster, fault: FaultKind, target: string) => World> = {
  'the library': (base, fault, target) => {
    const [generated] = fc.sample(faults({ kinds: [fault] }), { seed: 1, numRuns: 1 })
    const { inject, world } = base.fork()
    inject({ ...generated!, target, ...durationOf(fault, '20s') })
    return world()
  },
  'an exercise': (base, fault, target) => {
    const incidents = JSON.stringify([{ at: 1, fault, target, ...durationOf(fault, 20) }])
    const exercise = readExercise(
      `id: a/b\nscene: {traffic: {url: "http://web", minutes: 1, everySeconds: 1}, incidents: ${incidents}}\ntasks: {a: {check: {availability: 100}}}`,
    )
    expect(exercise).toHaveProperty('incidents')
    return scheduleIncidents(base.world(), (exercise as Exercise).incidents)
  },
  'kubefold ctl': (base, fault, target) => {
    const { error, world } = callCtl(base, { fault, target, ...durationOf(fault, '20s') })
    expect(error).toBeUndefined()
    return world
  },
}

describe.each(Object.entries(FRONT_ENDS))('%s', (_name, inject) => {
  test('cuts a selected node off from all others', () => {
    const injected = inject(cluster({ nodes: 3 }), 'NetworkPartition', 'kubernetes.io/hostname=node-1')
    const during = runUntil(injected, ({ faults }) => faults.cutLinks.size === 2, injected.now + 90_000)
    expect(during.faults.cutLinks.size).toBe(2)
  })

  test.each(FAULT_KINDS)('injects %s, and ends it if it lasts', (fault) => {
    const [base, target] = TARGETS[targetTypeOf(fault)]
    const isActive = (world: World) => Boolean(EFFECTS[fault](world))
    expect(isActive(base.world())).toBe(false)
    const injected = inject(base, fault, target)
    const during = runUntil(injected, isActive, injected.now + 90_000)
    expect(isActive(during)).toBe(true)
    const after = clusterFrom(during)
    if (hasDuration(fault)) after.advance(totalDurationOf({ fault, duration: 21_000 }))
    expect(isActive(after.world())).toBe(!hasDuration(fault))
  })
})

function checkReport(clusterFields: object, steps: readonly object[]) {
  const spec = {
    lints: { all: 'off' },
    ...clusterFields,
    steps,
    expect: [{ never: 'namespaces.exists(n, n.metadata.name == "end")' }],
  }
  const file = JSON.stringify({ apiVersion: 'kubefold/v1', kind: 'Check', metadata: { name: 'a' }, spec })
  return JSON.stringify(check(`${file}\n---\n${'nodes' in clusterFields ? WEB : ''}`))
}

test.each([
  [{ nodes: [{ count: 2 }] }, plain],
  [{ cluster: 'cloud' }, inCloud],
  [{ cluster: 'control-plane' }, withControlPlane],
])('a Check with %j injects every fault that needs such a cluster', (clusterFields, base) => {
  const steps = FAULT_KINDS.filter((fault) => TARGETS[targetTypeOf(fault)][0] === base)
    .sort((one, other) => Number(one === 'PodDeletion') - Number(other === 'PodDeletion'))
    .map((fault) => ({ fault, target: TARGETS[targetTypeOf(fault)][1] }))
  const report = checkReport(clusterFields, [...steps, { after: '2m', run: 'kubectl create namespace end' }])
  for (const { fault, target } of steps) expect(report).toContain(`${fault} on ${target}`)
})

test.each([
  ['CloudApiOutage', 'cloud'],
  ['LeaderCrash', 'etcd'],
  ['RequestLoss', 'kube-proxies'],
] as const)('a Check says that %s has no target "%s"', (fault, target) =>
  expect(checkReport({ nodes: [{ count: 2 }] }, [{ fault, target }])).toContain(
    `${fault} cannot be injected: there is no ${targetTypeOf(fault)}`,
  ),
)

test('explore shares maxRuns among all the faults that it is given', () => {
  const idle = defineController({ name: 'idle', for: 'secrets', reconcile: () => {} })
  const create = ({ apply }: Cluster) => apply('{apiVersion: v1, kind: Secret, metadata: {name: a}}')
  const faultTypes = ['NodeCrash', 'KubeletCrash'] as const
  const report = explore({ controllers: [idle], cluster: { nodes: 2 }, steps: { create }, faultTypes, maxRuns: 2 })
  expect(report.faults).toMatchObject(faultTypes.map((type) => ({ type, points: 2, fired: 1 })))
})

test('explore injects every fault', () => {
  const marker = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', namespace: 'default' } }
  const writer = defineController({
    name: 'writer',
    for: 'secrets',
    reconcile: ({ name }, { client }) => void (name === 'a' && client.patch(marker, marker, 'apply')),
  })
  const create = ({ apply }: Cluster) => apply(`${WEB}\n---\n{apiVersion: v1, kind: Secret, metadata: {name: a}}`)
  const clusters = new Map([
    [plain, { nodes: 2 }],
    [inCloud, { nodes: 2, cloud: true }],
    [withControlPlane, { nodes: 2, controlPlanes: 1 }],
  ])
  for (const [base, options] of clusters) {
    const faultTypes = FAULT_KINDS.filter((kind) => TARGETS[targetTypeOf(kind)][0] === base)
    const report = explore({ controllers: [writer], cluster: options, steps: { create }, faultTypes })
    const fired = report.faults.filter((count) => count.fired > 0).map(({ type }) => type)
    expect(fired.sort(), report.text).toEqual(
      faultTypes.flatMap((kind) => FAULT_DEFINITIONS[kind].explorePoints ?? kind).sort(),
    )
  }
})

test('a built-in controller that restarts on a stale cache acts on the old state, and recovers', () => {
  const { run, inject, advance, list } = plain.fork()
  run('kubectl create deployment api --image=nginx:1.27')
  advance('20s')
  inject({ fault: 'StaleControllerRestart', target: CONTROLLER, duration: '10s' })
  advance('5s')
  expect(list('pods', { labelSelector: 'app=api' })).toHaveLength(2)
  advance('1m')
  expect(list('pods', { labelSelector: 'app=api' })).toHaveLength(1)
})

test.each([
  [{ fault: 'NodeCrush', target: 'node-1' }, /Did you mean "NodeCrash"/],
  [{ fault: 'NodeCrash', target: 'node1' }, /Did you mean "node-1"/],
  [{ fault: 'NodeCrash', target: 'node-1', duration: '5' }, /invalid duration "5"/],
  [{ fault: 'PodDeletion', target: 'web', duration: '5s' }, /PodDeletion happens once/],
  [{ fault: 'CloudApiOutage', target: 'cloud' }, /the cluster has no cloud provider/],
])('kubefold ctl rejects %j', (query, message) =>
  expect(callCtl(plain, query).error).toMatchObject({ message: expect.stringMatching(message) }),
)
