/** Computes, without a simulation, where the scheduler could have put some Pods instead, such as all replicas on node-1. */
import { controllerOf, keyFor, keyOf } from '../../../../api/object.ts'
import type { PersistentVolumeClaim, Pod } from '../../../../api/types.generated.ts'
import { ZONE_LABEL } from '../../../../api/well-known-names.ts'
import { possibleNodesOf } from '../../../../cluster/steered-scheduler.ts'
import { storeOf, type World } from '../../../../cluster/world.ts'
import { isVisible, type Snapshot } from '../../../../conditions/functions/objects.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { nextPodOf } from '../../../../diagnosis/requests/policies/in-cluster.ts'
import { getObject } from '../../../../etcd/store.ts'
import { confirmPod, removePod } from '../../../../scheduler/cache/snapshot.ts'
import { nodeLabelsOf } from '../../../../search/faults/targets.ts'
import type { Expectation } from '../../file/check-file.ts'
import { podsOfWorkloadsIn } from '../../run/involved-pods.ts'

export const zoneOfNode = (world: World, node: string): string | undefined => nodeLabelsOf(world, node)[ZONE_LABEL]

/**
 * Whether the scheduler chose the Pod's node. It did if a ReplicaSet, StatefulSet or Job owns the Pod, and the template
 * has no `nodeName`.
 */
export const isPlacedByScheduler = (world: World, pod: Pod): boolean =>
  ['ReplicaSet', 'StatefulSet', 'Job'].includes(controllerOf(pod)?.kind ?? '') &&
  pod.spec.nodeName !== undefined &&
  !nextPodOf(topWorkloadOf(world, pod)).spec?.nodeName

/** The user's own Pods that the expectation is about, and that another node could have got. `final` is the end of a run. */
export const movablePodsOf = (expectation: Expectation, state: Snapshot, final: World): readonly Pod[] =>
  podsOfWorkloadsIn(expectation, state, final).filter(
    (pod) => isVisible(state, pod) && isPlacedByScheduler(state.world, pod),
  )

/**
 * Drops the volumes that were provisioned for the Pod. They are wherever it happened to be, and so must not tie it to
 * that node.
 */
function withoutProvisionedVolumes(world: World, pod: Pod): Pod {
  const volumes = (pod.spec.volumes ?? []).filter(({ persistentVolumeClaim }) => {
    const key = keyFor(pod.metadata.namespace, persistentVolumeClaim?.claimName ?? '')
    const claim = getObject(storeOf(world), 'persistentvolumeclaims', key) as PersistentVolumeClaim | undefined
    return !claim || claim.spec?.volumeName !== `pvc-${claim.metadata.uid}`
  })
  return { ...pod, spec: { ...pod.spec, volumes } }
}

/** Returns the Pod as it would be on that node. The API server copies the zone of the node to its labels. */
function boundTo(world: World, pod: Pod, nodeName: string): Pod {
  const zone = zoneOfNode(world, nodeName)
  const labels = { ...pod.metadata.labels, ...(zone && { [ZONE_LABEL]: zone }) }
  return { ...pod, metadata: { ...pod.metadata, labels }, spec: { ...pod.spec, nodeName } }
}

/**
 * Schedules the Pods again, each on the first of its favoured nodes that may take it, or else anywhere. Undefined if
 * one then fits nowhere.
 * @param followsPreferences Whether soft rules, such as a preferred anti-affinity, also limit the choice of nodes.
 */
export function placedOn(
  world: World,
  pods: readonly Pod[],
  favouredNodesOf: (pod: Pod) => readonly string[],
  followsPreferences: boolean,
): readonly Pod[] | undefined {
  let { snapshot } = world.scheduler
  for (const pod of pods) snapshot = removePod(snapshot, keyOf(pod), pod.spec.nodeName!)
  // A Pod with a podAffinity needs the others to be in place, so it is scheduled last.
  const followsOthers = ({ spec }: Pod): boolean => spec.affinity?.podAffinity !== undefined
  const placed: Pod[] = []
  for (const pod of [...pods.filter((one) => !followsOthers(one)), ...pods.filter(followsOthers)]) {
    const state = { ...world, scheduler: { ...world.scheduler, snapshot } }
    const nodes = possibleNodesOf(state, withoutProvisionedVolumes(world, pod), followsPreferences)
    const node = favouredNodesOf(pod).find((favoured) => nodes.includes(favoured)) ?? nodes[0]
    if (node === undefined) return undefined
    const bound = boundTo(world, pod, node)
    snapshot = confirmPod(snapshot, keyOf(pod), bound)
    placed.push(bound)
  }
  return placed
}
