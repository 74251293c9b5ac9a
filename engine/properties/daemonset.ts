/** Liveness properties of DaemonSets. */
import type { DaemonSet } from '../api/types.generated.ts'
import { storeOf, type World } from '../cluster/world.ts'
import { nodeShouldRunDaemonPod, targetNodeName } from '../controllers/daemon/daemon-pod.ts'
import { listObjects, objectsByIndex } from '../etcd/store.ts'
import { isPodActive } from '../kinds/core/pod/pod-state.ts'
import { eventually, type Property, type Violation } from '../search/property.ts'
import { minutes } from '../std/time.ts'
import { changesOwnedCount, hasNodes } from './preconditions.ts'

function findViolations(world: World, set: DaemonSet): readonly Violation[] {
  const pods = objectsByIndex(storeOf(world), 'pods', 'owner', set.metadata.uid)
  const active = pods.filter(isPodActive)
  return listObjects(storeOf(world), 'nodes').flatMap((node) => {
    const { name } = node.metadata
    const count = active.filter((pod) => targetNodeName(pod) === name).length
    const { shouldRun, shouldContinueRunning } = nodeShouldRunDaemonPod(set, node)
    const desired = shouldRun ? 1 : shouldContinueRunning ? count : 0
    const object = `DaemonSet ${set.metadata.namespace}/${set.metadata.name}`
    return count === desired ? [] : [{ object, message: `it has ${count} Pods on ${name}, instead of ${desired}` }]
  })
}

export const daemonSetProperties: readonly Property[] = [
  eventually('every DaemonSet has one Pod on each eligible node, and none elsewhere', {
    because: 'every node needs its daemons, such as a log collector or a network plugin',
    appliesTo: hasNodes,
    within: minutes(8),
    of: 'pods',
    exercised: (change) => changesOwnedCount('DaemonSet', change),
    check: (world) =>
      listObjects(storeOf(world), 'daemonsets.apps')
        .filter(({ metadata }) => metadata.deletionTimestamp === undefined)
        .flatMap((set) => findViolations(world, set)),
  }),
]
