/** Some of the cluster's parts write objects as they are stored, and nobody looks whether anything is missing in them. */
import { expect, test } from 'vitest'
import { complete } from '../../engine/api/normalize.ts'
import { resourceNamed } from '../../engine/apiserver/resources.ts'
import { reduce } from '../../engine/cluster/reduce.ts'
import { storeOf } from '../../engine/cluster/world.ts'
import { listObjects } from '../../engine/etcd/store.ts'
import { sortedKeys } from '../../engine/std/sorted.ts'
import { busyBeginning, positionsFrom } from './busy-scenario.ts'

test('what is stored is complete', () => {
  const beginning = busyBeginning(7)
  const store = storeOf(positionsFrom({ world: beginning, done: 0 }, beginning.now, reduce).at(-1)!.world)
  const counts: Record<string, number> = {}
  for (const name of sortedKeys(store.collections)) {
    const resource = resourceNamed(name)!
    const objects = listObjects(store, name)
    counts[name] = objects.length
    for (const object of objects) expect(complete(object, undefined, resource.stored.type)).toEqual(object)
  }
  for (const name of ['pods', 'endpoints', 'endpointslices.discovery.k8s.io']) expect(counts[name]).toBeGreaterThan(1)
})
