/** Operators of large clusters let the endpoint controllers gather changes of Pods for a while. */
import { expect, test } from 'vitest'
import { newCluster, nodes } from '../../engine/cluster/presets/cluster.ts'
import { settle } from '../../engine/cluster/run.ts'
import { storeOf } from '../../engine/cluster/world.ts'
import type { EndpointSlice } from '../../engine/controllers/endpointslice/endpointslice.ts'
import { listObjects } from '../../engine/etcd/store.ts'
import { minutes } from '../../engine/std/time.ts'
import { create, deployment, service } from '../bench/scene.ts'

/** The one slice of a Service, after its ten Pods came up. */
function sliceAfter(endpointBatch: number): EndpointSlice {
  const controllerSettings = { rate: { perSecond: 20, burst: 30 }, endpointBatch }
  const empty = settle(newCluster({ machines: nodes(3), controllerSettings }), minutes(5))
  const served = create(empty, 'services', 'default', service('web'))
  const world = settle(create(served, 'deployments.apps', 'default', deployment('web', 10)), served.now + minutes(5))
  const slices = listObjects(storeOf(world), 'endpointslices.discovery.k8s.io', 'default') as readonly EndpointSlice[]
  const [slice] = slices.filter(({ metadata }) => metadata.name.startsWith('web-'))
  return slice!
}

test('gathered changes of Pods are written in fewer steps, and come to the same', () => {
  const [atOnce, gathered] = [sliceAfter(0), sliceAfter(500)]
  expect(gathered.metadata.generation).toBeLessThan(atOnce.metadata.generation!)
  expect(gathered.endpoints?.filter(({ conditions }) => conditions?.ready)).toHaveLength(10)
})
