/**
 * Finds other nodes that the scheduler could have chosen for some Pods. In a real cluster, the load of other applications outweighs
 * its default preferences, so only the filters and the preferences that a Pod states itself decide here.
 */
import { controllerOf, keyFor, keyOf } from '../../../../api/object.ts'
import type { PersistentVolumeClaim, Pod } from '../../../../api/types.generated.ts'
import { ZONE_LABEL } from '../../../../api/well-known-names.ts'
import { explainPodScheduling, type NodeResult } from '../../../../cluster/scheduling-explanation.ts'
import { storeOf, type World } from '../../../../cluster/world.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { nextPodOf } from '../../../../diagnosis/requests/policies/in-cluster.ts'
import { getObject } from '../../../../etcd/store.ts'
import { confirmPod, removePod } from '../../../../scheduler/cache/snapshot.ts'
import { nodeLabelsOf } from '../../../../search/faults/targets.ts'
import { sum } from '../../../../std/lists.ts'

export const zoneOfNode = (world: World, node: string): string | undefined => nodeLabelsOf(world, node)[ZONE_LABEL]

export const isPlacedByScheduler = (world: World, pod: Pod): boolean =>
  ['ReplicaSet', 'StatefulSet', 'Job'].includes(controllerOf(pod)?.kind ?? '') &&
  pod.spec.nodeName !== undefined &&
  !nextPodOf(topWorkloadOf(world, pod)).spec?.nodeName

/** A volume that was provisioned for a Pod is where that Pod happened to be. */
function withoutProvisionedVolumes(world: World, pod: Pod): Pod {
  const volumes = (pod.spec.volumes ?? []).filter(({ persistentVolumeClaim }) => {
    const key = keyFor(pod.metadata.namespace, persistentVolumeClaim?.claimName ?? '')
    const claim = getObject(storeOf(world), 'persistentvolumeclaims', key) as PersistentVolumeClaim | undefined
    return !claim || claim.spec?.volumeName !== `pvc-${claim.metadata.uid}`
  })
  return { ...pod, spec: { ...pod.spec, volumes } }
}

const STATED_PREFERENCES = ['InterPodAffinity', 'NodeAffinity', 'TaintToleration']

function possibleNodesOf(world: World, pod: Pod, followsPreferences: boolean): readonly string[] {
  const { nodes = [], scorers = [] } = explainPodScheduling(world, withoutProvisionedVolumes(world, pod)) ?? {}
  const stated = pod.spec.topologySpreadConstraints?.length
    ? [...STATED_PREFERENCES, 'PodTopologySpread']
    : STATED_PREFERENCES
  const scoreOf = ({ scores }: NodeResult): number =>
    followsPreferences ? sum(scores.filter((_score, index) => stated.includes(scorers[index]!.name))) : 0
  const feasible = nodes.filter(({ rejection }) => !rejection)
  const best = Math.max(...feasible.map(scoreOf))
  return feasible.filter((node) => scoreOf(node) === best).map(({ name }) => name)
}

/** The API server copies the zone of the node to the Pod. */
function boundTo(world: World, pod: Pod, nodeName: string): Pod {
  const zone = zoneOfNode(world, nodeName)
  const labels = { ...pod.metadata.labels, ...(zone && { [ZONE_LABEL]: zone }) }
  return { ...pod, metadata: { ...pod.metadata, labels }, spec: { ...pod.spec, nodeName } }
}

/** Schedules the Pods again, each on its target node if it may run there, or else in that node's zone. Undefined if one then fits nowhere. */
export function placedNear(
  world: World,
  pods: readonly Pod[],
  targetOf: (pod: Pod) => string,
  followsPreferences: boolean,
): readonly Pod[] | undefined {
  let { snapshot } = world.scheduler
  for (const pod of pods) snapshot = removePod(snapshot, keyOf(pod), pod.spec.nodeName!)
  const followsOthers = ({ spec }: Pod): boolean => spec.affinity?.podAffinity !== undefined
  const placed: Pod[] = []
  for (const pod of [...pods.filter((one) => !followsOthers(one)), ...pods.filter(followsOthers)]) {
    const target = targetOf(pod)
    const nodes = possibleNodesOf({ ...world, scheduler: { ...world.scheduler, snapshot } }, pod, followsPreferences)
    const inZone = nodes.find((node) => zoneOfNode(world, node) === zoneOfNode(world, target))
    const node = nodes.includes(target) ? target : (inZone ?? nodes[0])
    if (node === undefined) return undefined
    const bound = boundTo(world, pod, node)
    snapshot = confirmPod(snapshot, keyOf(pod), bound)
    placed.push(bound)
  }
  return placed
}
