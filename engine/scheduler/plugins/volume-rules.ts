/** The registry of volume plugins, by name. */

import type { NodeState } from '../cache/node-list.ts'
import type { ClusterEvent } from '../cluster-event.ts'
import type { Pod } from '../objects.ts'
import type { Cluster } from '../plugin.ts'
import type { PodInfo } from '../pod-info.ts'
import type { FilterFailure } from '../status.ts'
import { nodeVolumeLimits } from './node-volume-limits.ts'
import { volumeBinding } from './volume-binding.ts'
import { volumeRestrictions } from './volume-restrictions.ts'
import { volumeZone } from './volume-zone.ts'

export interface VolumePlugin {
  /** Returns a node filter, a status that rejects every node, or undefined to skip the plugin. */
  readonly preFilter: (
    podInfo: PodInfo,
    cluster: Cluster,
  ) => FilterFailure | ((nodeState: NodeState) => FilterFailure | undefined) | undefined
  readonly queueingHint: (event: ClusterEvent, pod: Pod) => boolean
}

export const VOLUME_RULES = {
  VolumeRestrictions: volumeRestrictions,
  NodeVolumeLimits: nodeVolumeLimits,
  VolumeBinding: volumeBinding,
  VolumeZone: volumeZone,
} as const satisfies Readonly<Record<string, VolumePlugin>>

export type VolumePlugins = Readonly<Record<keyof typeof VOLUME_RULES, VolumePlugin>>
