/**
 * The node affinity of the simulated CSI driver's volumes.
 *
 * Upstream: github.com/kubernetes-csi/external-provisioner/pkg/controller/topology.go
 * Left out: the failure of immediate provisioning when no node is in `allowedTopologies`.
 */

import type { KubeObject } from '../../api/object.ts'
import type {
  NodeSelectorTerm,
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
  VolumeAttachment,
} from '../../api/types.generated.ts'
import { SELECTED_NODE_ANNOTATION, ZONE_LABEL } from '../../api/well-known-names.ts'
import { wasRecordedWith } from '../../apiserver/session-upgrades.ts'
import type { Command, View } from '../../client/controller.ts'
import { getOwn } from '../../std/own.ts'
import { update } from '../requests.ts'
import { VOLUMES } from './provisioning.ts'

/** An annotation of a StorageClass of the stand-in driver: the node label to whose value each volume is tied. */
export const TOPOLOGY_KEY = 'kubefold/topology-key'

type VolumeAffinity = NonNullable<PersistentVolume['spec']>['nodeAffinity']

function affinityTo(key: string, value: string | undefined): VolumeAffinity {
  if (value === undefined) return undefined
  return { required: { nodeSelectorTerms: [{ matchExpressions: [{ key, operator: 'In', values: [value] }] }] } }
}

const nodeLabel = (node: KubeObject | undefined, key: string): string | undefined => getOwn(node?.metadata.labels, key)

/** A provisioner that serves many nodes with one volume has been set up to share it. */
export const isShared = (accessModes: readonly string[] = []): boolean =>
  accessModes.some((mode) => mode.endsWith('Many'))

/** The terms of `allowedTopologies`, in the form of a node selector. */
export const allowedTopologyTerms = ({ allowedTopologies = [] }: StorageClass): readonly NodeSelectorTerm[] =>
  allowedTopologies.map(({ matchLabelExpressions = [] }) => ({
    matchExpressions: matchLabelExpressions.map((expression) => ({ ...expression, operator: 'In' as const })),
  }))

/** Empty if the class has no `allowedTopologies`. */
const nodesInAllowedTopologies = (view: View, { allowedTopologies = [] }: StorageClass): readonly KubeObject[] =>
  view
    .list<KubeObject>('nodes')
    .filter((node) =>
      allowedTopologies.some(({ matchLabelExpressions = [] }) =>
        matchLabelExpressions.every(({ key, values }) => values.includes(nodeLabel(node, key) ?? '')),
      ),
    )

/** The zone of the selected node, or else a random zone that the class allows. */
export function diskAffinity(
  view: View,
  { metadata }: PersistentVolumeClaim,
  storageClass: StorageClass,
): VolumeAffinity {
  const selected = metadata.annotations?.[SELECTED_NODE_ANNOTATION]
  if (selected) return affinityTo(ZONE_LABEL, nodeLabel(view.get('nodes', selected), ZONE_LABEL))
  const ignoresTopologies = wasRecordedWith(view, 'ignored-allowed-topologies', view.now)
  const allowed = ignoresTopologies ? [] : nodesInAllowedTopologies(view, storageClass)
  const candidates = allowed.length > 0 ? allowed : view.list<KubeObject>('nodes')
  const zonesOfNodes = candidates.flatMap((node) => nodeLabel(node, ZONE_LABEL) ?? [])
  const zones = [...new Set(zonesOfNodes)].sort()
  return affinityTo(ZONE_LABEL, zones[Math.floor(view.draw('disk zone', metadata.uid) * zones.length)])
}

/**
 * With immediate binding, a real driver picks a zone without knowing the Pod. The stand-in must not fail by chance, so it allows all of
 * `allowedTopologies`, or else leaves the choice to `tieToFirstNode`.
 */
export function standInAffinity(
  view: View,
  { metadata, spec }: PersistentVolumeClaim,
  storageClass: StorageClass,
): VolumeAffinity {
  const key = storageClass.metadata.annotations?.[TOPOLOGY_KEY]
  if (!key || isShared(spec?.accessModes)) return undefined
  const selected = metadata.annotations?.[SELECTED_NODE_ANNOTATION]
  if (selected) return affinityTo(key, nodeLabel(view.get('nodes', selected), key))
  if (nodesInAllowedTopologies(view, storageClass).length === 0) return undefined
  return { required: { nodeSelectorTerms: allowedTopologyTerms(storageClass) } }
}

/** Ties a volume of the stand-in driver that has no location yet to that of the node to which it is attached. */
export function tieToFirstNode(view: View, { spec }: VolumeAttachment): readonly Command[] {
  const volume = view.get<PersistentVolume>(VOLUMES, spec.source.persistentVolumeName ?? '')
  if (!volume || volume.spec?.nodeAffinity || isShared(volume.spec?.accessModes)) return []
  const storageClass = view.get<StorageClass>('storageclasses.storage.k8s.io', volume.spec?.storageClassName ?? '')
  const key = storageClass?.metadata.annotations?.[TOPOLOGY_KEY]
  const nodeAffinity = key && affinityTo(key, nodeLabel(view.get('nodes', spec.nodeName), key))
  if (!nodeAffinity) return []
  return [update(VOLUMES, { ...volume, spec: { ...volume.spec, nodeAffinity } } as PersistentVolume)]
}
