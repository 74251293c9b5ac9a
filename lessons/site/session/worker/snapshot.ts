/** What a condition sees of a learner's cluster, which has no manifests. */
import { keyOf } from '#engine/api/object.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import {
  type ClusterView,
  type Snapshot,
  visibleObjects,
  WORKLOAD_RESOURCES,
} from '#engine/conditions/functions/objects.ts'
import { listObjects } from '#engine/etcd/store.ts'
import { isSystemNamespace } from '../../ui/cluster/system-namespaces.ts'

/** Leaves out what the Map hides. */
export function learnerView(world: World): ClusterView {
  const namespaces = listObjects(storeOf(world), 'namespaces').map(({ metadata }) => metadata.name)
  return { world, added: { namespaces: namespaces.filter(isSystemNamespace), versions: new Map() } }
}

/** The variable `ready` covers the workloads. */
export function learnerSnapshot(world: World): Snapshot {
  const view = learnerView(world)
  const applied = WORKLOAD_RESOURCES.flatMap((resource) =>
    visibleObjects(view, resource).map((object) => ({ resource, key: keyOf(object) })),
  )
  return { ...view, applied, objectWithUnknownReadiness: undefined }
}
