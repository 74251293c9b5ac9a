/** The plugins that judge nodes by volumes, by name. */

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
  /** What is said of a node; a Refusal if the Pod can go nowhere, undefined if it can go anywhere. */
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
