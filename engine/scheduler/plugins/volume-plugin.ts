/** The interface of the volume plugins, which are loaded only when a Pod has volumes. */

import type { Pod } from '../../api/types.generated.ts'
import type { NodeState } from '../cache/node-list.ts'
import type { ClusterEvent } from '../cluster-event.ts'
import type { Cluster } from '../plugin.ts'
import type { PodInfo } from '../pod-info.ts'
import type { FilterFailure } from '../status.ts'

export interface VolumePlugin {
  /** Returns a node filter, a status that rejects every node, or undefined to skip the plugin. */
  readonly preFilter: (
    podInfo: PodInfo,
    cluster: Cluster,
  ) => FilterFailure | ((nodeState: NodeState) => FilterFailure | undefined) | undefined
  readonly queueingHint: (event: ClusterEvent, pod: Pod) => boolean
}
