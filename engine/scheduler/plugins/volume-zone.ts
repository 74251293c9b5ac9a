/**
 * The VolumeZone plugin matches the zone and region labels of a PersistentVolume against the node's. A node without
 * topology labels passes.
 *
 * Upstream: pkg/scheduler/framework/plugins/volumezone
 */
import type { PersistentVolume } from '../../api/types.generated.ts'
import { unresolvable } from '../refusal.ts'
import { claimsOf, isOfClaim, nodeMayHelp, volumeOf } from './claims.ts'
import type { VolumeRule } from './volume-rules.ts'

const ELSEWHERE = unresolvable('node(s) had no available volume zone')

/** Maps the deprecated beta labels to the current ones. */
const LABELS: Readonly<Record<string, string>> = {
  'failure-domain.beta.kubernetes.io/zone': 'topology.kubernetes.io/zone',
  'failure-domain.beta.kubernetes.io/region': 'topology.kubernetes.io/region',
  'topology.kubernetes.io/zone': 'topology.kubernetes.io/zone',
  'topology.kubernetes.io/region': 'topology.kubernetes.io/region',
}

interface Area {
  readonly label: string
  readonly values: readonly string[]
}

const areasOf = ({ metadata }: PersistentVolume): readonly Area[] =>
  Object.keys(LABELS).flatMap((label) => {
    const value = metadata.labels?.[label]
    return value === undefined ? [] : [{ label, values: value.split('__') }]
  })

export const volumeZone: VolumeRule = {
  prepare({ pod }, { view }) {
    const claims = claimsOf(pod, view).filter(({ isEphemeral }) => !isEphemeral)
    const areas = claims.flatMap(({ claim }) => {
      const volume = claim && volumeOf(view, claim)
      return volume ? areasOf(volume) : []
    })
    if (areas.length === 0) return undefined
    return ({ facts: { labels } }) => {
      if (!Object.keys(LABELS).some((label) => label in labels)) return undefined
      const isThere = ({ label, values }: Area) => values.includes(labels[label] ?? labels[LABELS[label]!] ?? '')
      return areas.every(isThere) ? undefined : ELSEWHERE
    }
  },
  wakes: (event, pod) =>
    nodeMayHelp(event) ||
    isOfClaim(event, pod, true) ||
    (event.of === 'StorageClass' && event.change === 'Add') ||
    (event.of === 'PersistentVolume' && event.change !== 'Delete'),
}
