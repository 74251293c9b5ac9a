import { expect, test } from 'vitest'
import { emptyStore, put, remove } from '#engine/etcd/store.ts'
import { cluster } from '#engine/index.ts'
import { activityOf } from './activity.ts'

test("every entry is in the reader's language, and an Event keeps its message", () => {
  const { run, advance, world } = cluster({ nodes: 1 })
  const from = world().server.store.revision
  for (const line of ['create deployment web --image=nginx', 'scale deployment web --replicas=0', 'cordon node-1']) {
    run(`kubectl ${line}`)
    advance('20s')
  }
  const chinese = activityOf(world(), from, 'zh-cn').map(({ change }) => change)
  expect(chinese.filter((text) => !/\p{sc=Han}/u.test(text))).toEqual([])
  expect(chinese).toContain('Deployment web 的副本数从 1 改为 0')
  expect(chinese).toContainEqual(expect.stringContaining('正在拉取镜像：Pulling image "nginx"'))
  expect(activityOf(world(), from).map(({ change }) => change)).toContain('Deployment web is scaled from 1 to 0')
})

const noIndexes = () => []

/** The entries of successive versions of one object. Undefined deletes it. */
function entriesOf(resource, kind, versions, key = 'default/a') {
  const write = (store, version) =>
    version
      ? put(store, noIndexes, resource, key, { kind, ...version, metadata: { name: 'a', ...version.metadata } })[0]
      : remove(store, noIndexes, resource, key)
  return activityOf({ server: { store: versions.reduce(write, emptyStore()) } }, 0)
}

const textsOf = (...args) => entriesOf(...args).map(({ change }) => change)

test('any object is shown when it is created, marked for deletion and gone, but a Lease never', () => {
  const marked = { metadata: { deletionTimestamp: '2026-01-01T00:00:00Z' } }
  expect(
    textsOf('secrets', 'Secret', [{}, { data: {} }, marked, { ...marked, data: {} }, undefined], 'shop/a'),
  ).toEqual(['Secret shop/a is created', 'Secret shop/a is being deleted', 'Secret shop/a is gone'])
  expect(textsOf('leases.coordination.k8s.io', 'Lease', [{}, undefined])).toEqual([])
})

test('the scheduler binds a Pod, and its later changes of status and readiness are shown', () => {
  const pod = (nodeName, phase, ready) => ({
    metadata: { managedFields: [{ manager: nodeName ? 'kubelet' : 'kubectl' }] },
    spec: { nodeName, containers: [{ name: 'a' }] },
    status: {
      phase,
      ...(ready !== undefined && {
        containerStatuses: [{ name: 'a', ready, restartCount: 0, state: { running: {} } }],
      }),
    },
  })
  const pending = pod(undefined, 'Pending')
  const ready = pod('n', 'Running', true)
  const entries = entriesOf('pods', 'Pod', [
    pending,
    pending,
    pod('n', 'Pending'),
    pod('n', 'Running', false),
    ready,
    ready,
  ])
  expect(entries.map(({ actor, change }) => `${actor}: ${change}`)).toEqual([
    'kubectl: Pod a is created',
    'kube-scheduler: Pod a is bound to n',
    'kubelet: Pod a Pending → Running',
    'kubelet: Pod a 1/1 ready',
  ])
})

test('a Deployment is shown when its replicas, their readiness or its template change', () => {
  const version = (generation, replicas, readyReplicas) => ({
    metadata: { generation },
    spec: { replicas },
    status: { readyReplicas },
  })
  const versions = [version(1, 1), version(1, 1, 0), version(2, 2), version(2, 2, 1), version(3, 2, 1)]
  expect(textsOf('deployments.apps', 'Deployment', versions).slice(1)).toEqual([
    'Deployment a is scaled from 1 to 2',
    'Deployment a 1 of 2 ready',
    'Deployment a has a new template',
  ])
})

test('a Node is shown when its readiness changes or it is cordoned, but not for a heartbeat', () => {
  const node = (status, unschedulable) => ({
    spec: { unschedulable },
    status: {
      conditions: [
        { type: 'DiskPressure', status: 'False' },
        { type: 'Ready', status },
      ],
    },
  })
  const versions = [node('True'), node('True'), node('True', true), node('True'), node('Unknown')]
  expect(textsOf('nodes', 'Node', versions, 'a').slice(1)).toEqual([
    'Node a is cordoned',
    'Node a is uncordoned',
    'Node a is NotReady',
  ])
})

test.each([
  ['Pod', 'Pulled', 2],
  ['Pod', 'BackOff', 1],
  ['Pod', 'Scheduled', 0],
  ['Node', 'Pulled', 0],
])('an Event about a %s with the reason %s that repeats and expires has %i entries', (kind, reason, count) => {
  const event = { involvedObject: { kind, namespace: 'default', name: 'web' }, reason, message: 'text' }
  expect(textsOf('events', 'Event', [event, { ...event, count: 2 }, undefined])).toEqual(
    Array(count).fill('Pod web: text'),
  )
})

test('an entry has the manager that wrote last, and times never decrease', () => {
  const version = (replicas, ...times) => ({
    spec: { replicas },
    metadata: { managedFields: times.map((time, at) => ({ manager: `m${at}`, time: `2099-01-01T00:00:0${time}Z` })) },
  })
  const entries = entriesOf('replicasets.apps', 'ReplicaSet', [version(1, 1, 1), version(2, 5, 1), version(3, 2)])
  expect(entries.map(({ actor, at }) => `${actor} ${at - entries[0].at}`)).toEqual(['m1 0', 'm0 4000', 'm0 4000'])
})

test('only the latest 200 entries are kept', () => {
  const entries = entriesOf(
    'replicasets.apps',
    'ReplicaSet',
    Array.from({ length: 201 }, (_, replicas) => ({ spec: { replicas } })),
  )
  expect([entries.length, entries[0].revision]).toEqual([200, 2])
})
