import assert, { ok } from 'node:assert/strict'
import { expect, test } from 'vitest'
import {
  always,
  type ClusterView,
  cluster,
  defineController,
  eachWrite,
  eventually,
  explore,
  never,
  type Property,
  sometimes,
  verify,
} from '../../index.ts'

type Predicate = (view: ClusterView) => unknown

const base = cluster()
base.run('kubectl create deployment web --image=nginx')
base.settle()

const plan = [{ run: 'kubectl label deployment web tier=front' }]
const reasonOf = (property: Property) => verify(base, { invariants: [property], plan, observe: 0 }).reasons.it

test.each<[Predicate, RegExp]>([
  [({ runningPods }) => runningPods({ labelSelector: 'app=web' }), /an array/],
  [({ list }) => list('pods').filter((pod) => pod.spec.nodeName && pod.status.podIP), /an array/],
  [({ list }) => list('pods').map((pod) => pod.status.phase === 'Failed'), /an array/],
  [({ get, list }) => get('deployment', 'web') && list('pods').filter(() => false), /an array/],
  [({ list }) => new Set(list('pods')), /a collection/],
  [({ list }) => list('pods').values(), /a collection/],
  [({ list }) => ({ ok: list('pods').length > 9 }), /an object/],
  [({ list }) => list('pods').some, /a function/],
  [({ list }) => list('pods', { fieldSelector: 'status.phase=Runing' }).every(Boolean), /every.*empty/],
  [
    ({ list }) =>
      list('pods')
        .filter((pod) => pod.metadata.name === 'wbe')
        .map((pod) => pod.spec)
        .every((spec) => spec.nodeName),
    /every\(.*nodeName\).*empty/,
  ],
])('%s is noticed', (predicate, reason) => {
  expect(reasonOf(always('it', predicate))).toMatch(reason)
  expect(reasonOf(eventually('it', predicate))).toMatch(reason)
  expect(reasonOf(sometimes('it', predicate))).toMatch(reason)
})

test.each<Predicate>([
  ({ get }) => get('deployment', 'web'),
  ({ list }) =>
    list('pods')
      .flatMap(({ spec }) => spec.initContainers ?? [])
      .every(Boolean),
  ({ get }) => {
    const found = get('deployment', 'web')!.metadata.name.match(/w/)
    return found
  },
  ({ get }) => get('deployment', 'web')?.status.conditions,
  ({ get }) => get('deployment', 'web')?.status.readyReplicas,
  ({ get }) => get('deployment', 'web')?.metadata.name.match(/^w/),
  ({ get }) => Object.entries(get('deployment', 'web')!.metadata.labels!).find(([key]) => key === 'app'),
  ({ list }) => list('pods').find((pod) => pod.spec.nodeName),
  ({ list }) => list('pods').map(({ spec }) => ({ spec }))[0],
  ({ list }) => list('pods').length > 0 && list('pods'),
  ({ list }) =>
    list('deployments')
      .filter(({ metadata }) => metadata.labels?.tier)
      .every(({ spec }) => spec.replicas),
  ({ list }) =>
    list('namespaces').every(({ metadata }) =>
      list('pods')
        .filter((pod) => pod.metadata.namespace === metadata.name)
        .every((pod) => pod.spec.nodeName),
    ),
])('always %s can fail', (predicate) => expect(reasonOf(always('it', predicate))).toBeUndefined())

const podCount = ({ list }: ClusterView): number => list('pods').length
const hasPods = (view: ClusterView): void => ok(podCount(view))

test.each<Predicate>([
  ({ list }) => {
    list('pods').length > 0
  },
  ({ list }) => {
    list('pods').some((pod) => {
      return pod.metadata.name !== 'return 1'
    })
  },
  (view) => {
    const count = podCount(view)
    count > 0
  },
  // biome-ignore lint/suspicious/useIterableCallbackReturn: This is the mistake under test.
  ({ list }) => list('pods').forEach((pod) => pod.spec.hostNetwork),
])('never %s is noticed', (predicate) => expect(reasonOf(never('it', predicate))).toMatch(/returns nothing/))

test.each<Predicate>([
  ({ get }) => get('job', 'migrate'),
  ({ get }) => get('deployment', 'web')?.status.unavailableReplicas,
  ({ list }) => list('pods').find((pod) => pod.status.phase === 'Failed'),
  ({ list }) => {
    for (const pod of list('pods')) if (pod.status.phase === 'Failed') return pod
    return undefined
  },
  ({ list }) => {
    assert.deepEqual(
      list('pods').filter(() => false),
      [],
    )
  },
  ({ list }) => {
    expect(list('pods').slice(0, 0)).toStrictEqual([])
  },
  ({ list }) => {
    list('pods').forEach((pod) => {
      ok(pod.spec.nodeName)
    })
  },
  (view) => {
    assert(podCount(view))
  },
  (view) => {
    hasPods(view)
  },
  hasPods.bind(null),
])('never %s can fail', (predicate) => expect(reasonOf(never('it', predicate))).toBeUndefined())

test('the predicates about each object and each write are noticed too', () => {
  const of = 'deployments'
  expect(reasonOf(always('it', { of, holds: ({ spec }) => Object.keys(spec) }))).toMatch(/an array/)
  expect(
    reasonOf(
      never('it', {
        of,
        happens({ spec }) {
          spec.paused === true
        },
      }),
    ),
  ).toMatch(/nothing/)
  expect(reasonOf(eachWrite('it', { of, holds: (_write, { list }) => list('pods') }))).toMatch(/an array/)
  expect(reasonOf(eachWrite('it', { of, holds: (_write, { list }) => list('jobs').every(Boolean) }))).toMatch(/empty/)
  expect(reasonOf(eachWrite('it', { of, holds: ({ after }) => after }))).toBeUndefined()
})

test('explore says why such a predicate proves nothing', () => {
  const { invariants, text } = explore({
    controllers: [defineController({ name: 'idle', for: 'secrets', reconcile: () => {} })],
    steps: { create: ({ run }) => run('kubectl create secret generic key') },
    invariants: [
      always('state', ({ list }) => list('secrets')),
      eachWrite('write', { of: 'secrets', holds: () => [] }),
    ],
    randomRuns: 0,
  })
  expect(invariants.map(({ exercised }) => exercised)).toEqual([0, 0])
  expect(text).toContain('"state" proves nothing, because its predicate returns an array')
})

test('an answer on a port that a stand-in does not declare is a reason, and no violation', () => {
  const shop = cluster({ unknownImages: 'stand-in' })
  shop.run(
    'kubectl create service clusterip api --tcp=80:9090; kubectl create deployment api --image=acme/api --port=8080',
  )
  shop.settle()
  const { reasons } = verify(shop, { invariants: [always('it', ({ answers }) => answers('api:80'))] })
  expect(reasons.it).toMatch(/forwards to port 9090/)
})
