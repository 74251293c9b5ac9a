import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { object, ownedBy, pod, withObjects, worldWith } from '../fixtures.ts'
import { changedObject } from './convergence.ts'

test.each([
  ['a Secret', true, object('Secret', 'a')],
  ['a Lease', false, object('Lease', 'a')],
  ['a Secret in kube-system', false, object('Secret', 'kube-system/a')],
  ['the status of a Node', false, object('Node', 'a', { status: {} })],
  ['the spec of a Node', true, object('Node', 'a', { spec: { unschedulable: true } })],
  ['a Pod of a CronJob', false, pod('a', {}, {}, ownedBy('Job', 'nightly-1'))],
  ['a Pod of a deleted Job', false, pod('a', {}, {}, ownedBy('Job', 'gone'))],
  ['a Pod of a Job', true, pod('a', {}, {}, ownedBy('Job', 'migrate'))],
  ['a Pod of a ReplicaSet', true, pod('a', {}, {}, ownedBy('ReplicaSet', 'web'))],
])('a write of %s shows that the cluster has not converged: %s', (_, counts, written) => {
  const world = worldWith(
    object('Node', 'a'),
    object('Job', 'migrate'),
    object('Job', 'nightly-1', {}, ownedBy('CronJob', 'nightly')),
  )
  expect(changedObject({ world: withObjects(world, written) }, world.server.store.revision) !== undefined).toBe(counts)
})
