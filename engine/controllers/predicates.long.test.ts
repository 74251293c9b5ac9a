/** Checks that watch predicates filter out only events that would have enqueued nothing. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import type { KubeObject } from '../api/object.ts'
import { indexRules } from '../apiserver/indexes.ts'
import { changeMaskOf } from '../client/change-mask.ts'
import { matchesPredicate } from '../client/informer.ts'
import { viewOf } from '../client/view.ts'
import type { LoggedChange } from '../etcd/store.ts'
import { emptyStore, put, type Store } from '../etcd/store.ts'
import { controllers } from './index.ts'

const metadata = { name: 'a', namespace: 'demo', uid: 'a', creationTimestamp: '00:00', resourceVersion: '1' }

const OWNERS = ['ReplicaSet', 'Job', 'StatefulSet', 'DaemonSet', 'ReplicationController'].map((kind) => [
  { apiVersion: kind === 'ReplicationController' ? 'v1' : 'apps/v1', kind, name: 'owner', uid: kind, controller: true },
])

const rollOut = (status: string, time: string) => ({ type: 'Ready', status, lastTransitionTime: time })

/** Each version of a field is one shared object, as in the store. */
const FIELDS = {
  labels: [{ app: 'web' }, { app: 'other' }],
  ownerReferences: [undefined, ...OWNERS],
  deletionTimestamp: [undefined, undefined, '01:00'],
  finalizers: [undefined, undefined, ['kept']],
  spec: [{ containers: [] }, { containers: [], nodeName: 'node' }, { containers: [], nodeName: 'lost' }],
  phase: ['Pending', 'Running', 'Running', 'Succeeded'],
  podIPs: [undefined, [{ ip: '10.0.0.1' }], [{ ip: '10.0.0.2' }]],
  conditions: [
    undefined,
    [rollOut('False', '1')],
    [rollOut('True', '2')],
    [rollOut('True', '3')],
    [rollOut('False', '4')],
  ],
} as const

type Versions = Readonly<Record<keyof typeof FIELDS, number>>

const present = (fields: object): object =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined))

function pod(versions: Versions): KubeObject {
  const field = (name: keyof typeof FIELDS) => FIELDS[name][versions[name] % FIELDS[name].length]
  const labels = field('labels')
  const ownerReferences = field('ownerReferences')
  const ending = { deletionTimestamp: field('deletionTimestamp'), finalizers: field('finalizers') }
  const status = { phase: field('phase'), podIPs: field('podIPs'), conditions: field('conditions') }
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...metadata, ...present({ labels, ownerReferences, ...ending }) },
    spec: field('spec'),
    status: present(status),
  } as KubeObject
}

const versions = fc.record<Versions>({
  labels: fc.nat(1),
  ownerReferences: fc.nat(5),
  deletionTimestamp: fc.nat(2),
  finalizers: fc.nat(2),
  spec: fc.nat(2),
  phase: fc.nat(3),
  podIPs: fc.nat(2),
  conditions: fc.nat(4),
})

const selecting = (kind: string, selector: object): KubeObject =>
  ({ apiVersion: 'v1', kind, metadata: { ...metadata, name: 'owner', uid: kind }, spec: { selector } }) as KubeObject

const write = (store: Store, resource: string, key: string, object: KubeObject): Store =>
  put(store, indexRules, resource, key, object)[0]

const app = { matchLabels: { app: 'web' } }
const withService = write(emptyStore(), 'services', 'demo/owner', selecting('Service', { app: 'web' }))
const owned = write(withService, 'replicasets.apps', 'demo/owner', selecting('ReplicaSet', app))
const stateful = write(owned, 'statefulsets.apps', 'demo/owner', selecting('StatefulSet', app))
const node = { apiVersion: 'v1', kind: 'Node', metadata: { ...metadata, name: 'node' } }
const view = viewOf(write(stateful, 'nodes', 'node', node), { now: 0, draw: () => 0 })

test('an event that fails the predicate of a controller maps to no keys', () => {
  let skipped = 0
  fc.assert(
    fc.property(
      versions,
      versions,
      fc.subarray(Object.keys(FIELDS) as (keyof typeof FIELDS)[]),
      (old, other, changed) => {
        const now = { ...old, ...Object.fromEntries(changed.map((name) => [name, other[name]])) }
        const change: LoggedChange = { revision: 1, resource: 'pods', key: 'demo/a', before: pod(old), after: pod(now) }
        for (const controller of controllers) {
          const keysOf = controller.watches.pods
          if (!keysOf || matchesPredicate(controller, 'pods', changeMaskOf(change))) continue
          skipped++
          expect([controller.name, keysOf(change, view)]).toEqual([controller.name, []])
        }
      },
    ),
    { numRuns: 2000 },
  )
  expect(skipped).toBeGreaterThan(1000)
})
