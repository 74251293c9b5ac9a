/** Reads Nodes, volumes and Events from a cluster: where the Pods of a workload may run, and what they mount. */

import { type KubeObject, keyFor } from '../../api/object.ts'
import type { Event, Node, PersistentVolume, PersistentVolumeClaim, Pod } from '../../api/types.generated.ts'
import { ZONE_LABEL } from '../../api/well-known-names.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { getObject, listObjects } from '../../etcd/store.ts'
import { isForOneNode } from '../../kinds/core/persistentvolume/access-modes.ts'
import { matchesRequiredNodeAffinity, selectsNode } from '../../scheduler/node-selector.ts'
import { tolerates } from '../../scheduler/tolerations.ts'
import { hasSorted } from '../../std/sorted.ts'

export const clusterNodes = (world: World): readonly Node[] => listObjects(storeOf(world), 'nodes') as readonly Node[]

export const isNodeUp = ({ faults }: World, node: string): boolean => !hasSorted(faults.down, node)

export const zoneOf = ({ metadata }: KubeObject): string | undefined => metadata.labels?.[ZONE_LABEL]

const nameAndLabelsOf = ({ metadata }: Node) => ({ name: metadata.name, labels: metadata.labels ?? {} })

const toleratesNode = (workload: Pick<Pod, 'spec'>, { spec }: Node): boolean =>
  (spec?.taints ?? []).every(
    (taint) =>
      taint.effect === 'PreferNoSchedule' ||
      (workload.spec.tolerations ?? []).some((toleration) => tolerates(toleration, taint)),
  )

/** The nodes that the workload's nodeName, nodeSelector, node affinity and tolerations allow. */
export const eligibleNodes = (world: World, workload: Pick<Pod, 'spec'>): readonly Node[] =>
  clusterNodes(world).filter((node) =>
    workload.spec.nodeName
      ? node.metadata.name === workload.spec.nodeName
      : matchesRequiredNodeAffinity({ spec: workload.spec }, nameAndLabelsOf(node)) && toleratesNode(workload, node),
  )

/** A PersistentVolumeClaim that a Pod mounts. */
export interface MountedClaim {
  /** The name of the volume in the Pod. */
  readonly name: string
  readonly claim: PersistentVolumeClaim
  readonly volume: PersistentVolume | undefined
}

export function mountedClaimsOf(world: World, { metadata, spec }: Pod): readonly MountedClaim[] {
  const store = storeOf(world)
  return (spec.volumes ?? []).flatMap(({ name, persistentVolumeClaim }) => {
    const key = keyFor(metadata.namespace, persistentVolumeClaim?.claimName ?? '')
    const claim = getObject(store, 'persistentvolumeclaims', key) as PersistentVolumeClaim | undefined
    if (!claim) return []
    const volume = getObject(store, 'persistentvolumes', claim.spec?.volumeName ?? '') as PersistentVolume | undefined
    return [{ name, claim, volume }]
  })
}

/** Whether only one node at a time can use the volume. */
export const isExclusive = ({ claim, volume }: MountedClaim): boolean =>
  isForOneNode((volume ?? claim).spec?.accessModes)

export function isReachableFrom({ volume }: MountedClaim, node: Node): boolean {
  const required = volume?.spec?.nodeAffinity?.required
  return required === undefined || selectsNode(required, nameAndLabelsOf(node))
}

/** The Events about the objects that have these uids. */
export function eventsAbout(world: World, namespace: string, uids: ReadonlySet<string>): readonly Event[] {
  const events = listObjects(storeOf(world), 'events', namespace) as readonly Event[]
  return events.filter(({ involvedObject }) => uids.has(involvedObject.uid ?? ''))
}
