/**
 * What the volumes of a Pod ask of a node. Most Pods have none that do.
 */

import type { Volume } from '../../api/types.generated.ts'
import type { Pod } from '../objects.ts'
import type { Plugin } from '../plugin.ts'
import type { VolumeRules } from './volume-rules.ts'
import { VOLUME_RULES } from './volume-rules.ts'

const minds = ({
  persistentVolumeClaim,
  ephemeral,
  gcePersistentDisk,
  awsElasticBlockStore,
  iscsi,
  rbd,
}: Volume): boolean =>
  (persistentVolumeClaim ?? ephemeral ?? gcePersistentDisk ?? awsElasticBlockStore ?? iscsi ?? rbd) !== undefined

/** Whether the Pod has a volume that constrains scheduling. */
export function hasVolumes({ spec }: Pod): boolean {
  for (const volume of (spec.volumes ?? []) as unknown as readonly Volume[]) if (minds(volume)) return true
  return false
}

const volumePlugin = (name: keyof VolumeRules): Plugin<ReturnType<VolumeRules[typeof name]['prepare']> & object> => ({
  name,
  looksAt: 'cluster',
  prepare: (incoming, cluster) =>
    hasVolumes(incoming.pod) ? VOLUME_RULES[name].prepare(incoming, cluster) : undefined,
  filter: (_, place, judge) => ('reasons' in judge ? judge : judge(place)),
  wakes: (event, pod) => VOLUME_RULES[name].wakes(event, pod),
  wakesFor: (event, pod) => VOLUME_RULES[name].wakes(event, pod),
  // A new object disables caching for Pods with volumes.
  goesBy: ({ pod }) => (hasVolumes(pod) ? {} : undefined),
})

export const volumeRestrictions = volumePlugin('VolumeRestrictions')
export const nodeVolumeLimits = volumePlugin('NodeVolumeLimits')
export const volumeBinding = volumePlugin('VolumeBinding')
export const volumeZone = volumePlugin('VolumeZone')
