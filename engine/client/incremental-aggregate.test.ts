import fc from 'fast-check'
import { expect, test } from 'vitest'
import type { KubeObject } from '../api/object.ts'
import { indexRules } from '../apiserver/indexes.ts'
import { emptyStore, put, remove, type Store } from '../etcd/store.ts'
import { incrementalAggregate } from './incremental-aggregate.ts'
import { viewOf } from './view.ts'

interface Counted extends KubeObject {
  readonly spec: { readonly cpus: number }
}

const object = (name: string, app: string, cpus: number): Counted => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'demo', uid: name, resourceVersion: '', creationTimestamp: '', labels: { app } },
  spec: { cpus },
})

const changes = fc.array(fc.record({ number: fc.nat(200), app: fc.constantFrom('a', 'b'), cpus: fc.nat(9) }), {
  maxLength: 150,
})

/** Zero CPUs deletes the object. */
const changed = (store: Store, { number, app, cpus }: { number: number; app: string; cpus: number }): Store =>
  cpus === 0
    ? remove(store, indexRules, 'pods', `demo/pod-${number}`)
    : put(store, indexRules, 'pods', `demo/pod-${number}`, object(`pod-${number}`, app, cpus))[0]

const newSum = () =>
  incrementalAggregate<Counted, Counted, { cpus: number }>({
    resource: 'pods',
    indexQuery: () => ['label', 'demo/app=a'],
    belongsTo: (_, { metadata }) => metadata.labels?.app === 'a',
    initialize: (_, __, objects) => ({ cpus: objects.reduce((sum, { spec }) => sum + spec.cpus, 0) }),
    update: (_, sum, before, after) => {
      sum.cpus += (after?.spec.cpus ?? 0) - (before?.spec.cpus ?? 0)
    },
  })

test('an incremental aggregate equals a full recomputation, even for an older store', () => {
  fc.assert(
    fc.property(fc.array(changes, { minLength: 1, maxLength: 5 }), fc.array(fc.nat(4)), (rounds, reads) => {
      const sumOf = newSum()
      const owner = object('subject', 'none', 1)
      const stores = [emptyStore()]
      for (const round of rounds) stores.push(round.reduce(changed, stores.at(-1)!))
      for (const index of [...stores.keys(), ...reads]) {
        const view = viewOf(stores[index % stores.length]!, { now: 0, draw: () => 0 })
        expect(sumOf(view, owner)).toEqual(newSum()(view, owner))
      }
    }),
  )
})
