import { expect, test } from 'vitest'
import { simulationContextOf } from '../../cluster/world.ts'
import { collectionOf, listObjects } from '../../etcd/store.ts'
import { cluster } from '../../index.ts'
import { CLUSTER_ROLES } from '../rbac.ts'
import { serverForReading } from './for-reading.ts'
import { RBAC_RESOURCES } from './materialize.ts'
import { ensureRbacBootstrapped } from './on-demand.ts'

const USER = { name: 'ada', groups: [] }

const contentsOf = ({ bootstrap, store }) => [
  bootstrap,
  ...[...RBAC_RESOURCES, 'nodes'].map((one) => listObjects(store, one)),
]

test('reads share the default policy, and see later writes', () => {
  const { run, world } = cluster({ nodes: 1 })
  const rolesAfter = (line) => {
    expect(run(line).code).toBe(0)
    const [shared, created] = [serverForReading, ensureRbacBootstrapped].map((prepare) =>
      prepare(world().server, USER, simulationContextOf(world())),
    )
    expect(contentsOf(shared)).toEqual(contentsOf(created))
    return collectionOf(shared.store, CLUSTER_ROLES)
  }
  const first = rolesAfter('kubectl label node node-1 a=1')
  expect(collectionOf(world().server.store, CLUSTER_ROLES).objects.size).toBe(0)
  expect(rolesAfter('kubectl label node node-1 b=1')).toBe(first)
  expect(rolesAfter('kubectl delete clusterrole view').objects.size).toBe(first.objects.size - 1)
})
