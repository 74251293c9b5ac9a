/** Liveness properties of StatefulSets. */
import type { Pod, StatefulSet } from '../../api/types.generated.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { isOrdinalInRange, ordinalOf } from '../../controllers/statefulset/identity.ts'
import { isAvailablePod } from '../../controllers/statefulset/sync-state.ts'
import { listObjects, objectsByIndex } from '../../etcd/store.ts'
import { minutes } from '../../std/time.ts'
import { changesOwnedCount } from './preconditions.ts'
import { eventually, type Property, type Violation } from './property.ts'

/** An unready Pod blocks the creation of later ones, so the check applies only when all Pods are available. */
function findViolations(world: World, set: StatefulSet): readonly Violation[] {
  const pods = objectsByIndex(storeOf(world), 'pods', 'owner', set.metadata.uid)
  const wanted = set.spec.replicas ?? 1
  const hasDesiredOrdinal = (pod: Pod): boolean => isOrdinalInRange(set, ordinalOf(set, pod) ?? -1)
  if (
    (pods.length === wanted && pods.every(hasDesiredOrdinal)) ||
    !pods.every((pod) => isAvailablePod(set, pod, world.now))
  )
    return []
  const names = pods.map(({ metadata }) => metadata.name).join(', ') || 'none'
  const object = `StatefulSet ${set.metadata.namespace}/${set.metadata.name}`
  return [{ object, says: `${wanted} replicas are desired and no Pod is unavailable, but its Pods are: ${names}` }]
}

export const statefulSetProperties: readonly Property[] = [
  eventually('every StatefulSet whose Pods are available has exactly its desired ordinals', {
    because: 'a missing or extra member can cost a clustered application its quorum',
    within: minutes(8),
    of: 'pods',
    exercised: (change) => changesOwnedCount('StatefulSet', change),
    broken: (world) =>
      listObjects(storeOf(world), 'statefulsets.apps')
        .filter(({ metadata }) => metadata.deletionTimestamp === undefined)
        .flatMap((set) => findViolations(world, set)),
  }),
]
