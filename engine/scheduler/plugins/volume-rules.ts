/** The registry of volume plugins, by name. */

import type { Place } from '../cache/places.ts'
import type { News } from '../event.ts'
import type { Incoming } from '../incoming.ts'
import type { Pod } from '../objects.ts'
import type { Cluster } from '../plugin.ts'
import type { Refusal } from '../refusal.ts'
import { nodeVolumeLimits } from './node-volume-limits.ts'
import { volumeBinding } from './volume-binding.ts'
import { volumeRestrictions } from './volume-restrictions.ts'
import { volumeZone } from './volume-zone.ts'

export interface VolumeRule {
  /** Returns a node filter, a status that rejects every node, or undefined to skip the plugin. */
  readonly prepare: (
    incoming: Incoming,
    cluster: Cluster,
  ) => Refusal | ((place: Place) => Refusal | undefined) | undefined
  readonly wakes: (event: News, pod: Pod) => boolean
}

export const VOLUME_RULES = {
  VolumeRestrictions: volumeRestrictions,
  NodeVolumeLimits: nodeVolumeLimits,
  VolumeBinding: volumeBinding,
  VolumeZone: volumeZone,
} as const satisfies Readonly<Record<string, VolumeRule>>

export type VolumeRules = Readonly<Record<keyof typeof VOLUME_RULES, VolumeRule>>
