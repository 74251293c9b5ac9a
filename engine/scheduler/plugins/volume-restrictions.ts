/**
 * The VolumeRestrictions plugin: some disks can be used by only one Pod per node, and a ReadWriteOncePod claim by only
 * one Pod in the cluster.
 *
 * Upstream: pkg/scheduler/framework/plugins/volumerestrictions
 */

import type { Volume } from '../../api/types.generated.ts'
import { sortedValues } from '../../std/sorted.ts'
import type { Place } from '../cache/places.ts'
import type { News } from '../event.ts'
import type { Pod } from '../objects.ts'
import type { Cluster } from '../plugin.ts'
import { refused, unresolvable } from '../refusal.ts'
import { claimsOf, isOfClaim, volumesOf } from './claims.ts'
import type { VolumeRule } from './volume-rules.ts'

const DISK_IN_USE = refused('node(s) had no available disk')
const CLAIM_IN_USE = refused(
  'node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod',
)

interface Disk {
  readonly readOnly?: boolean
}

const bothRead = (one: Disk, other: Disk): boolean => one.readOnly === true && other.readOnly === true

/** Whether two volumes use the same disk and at least one is writable. */
function clash(one: Volume, other: Volume): boolean {
  const [a, b] = [one.gcePersistentDisk, other.gcePersistentDisk]
  if (a && b && a.pdName === b.pdName) return !bothRead(a, b)
  if (one.awsElasticBlockStore && one.awsElasticBlockStore.volumeID === other.awsElasticBlockStore?.volumeID)
    return true
  const [c, d] = [one.iscsi, other.iscsi]
  if (c && d && c.iqn === d.iqn) return !bothRead(c, d)
  const [e, f] = [one.rbd, other.rbd]
  if (!e || !f || e.pool !== f.pool || e.image !== f.image) return false
  return e.monitors.some((monitor) => f.monitors.includes(monitor)) && !bothRead(e, f)
}

const disksClash = (one: Pod, other: Pod): boolean =>
  volumesOf(one).some((volume) => volumesOf(other).some((taken) => clash(volume, taken)))

const podsOn = ({ usage }: Pick<Place, 'usage'>, { view }: Cluster): readonly Pod[] =>
  usage.pods.flatMap((key) => view.get<Pod>('pods', key) ?? [])

const makesClaim = (pod: Pod, names: ReadonlySet<string>): boolean =>
  volumesOf(pod).some(({ persistentVolumeClaim }) => names.has(persistentVolumeClaim?.claimName ?? ''))

/** Whether an assigned Pod uses one of these claims. */
function isTaken(names: ReadonlySet<string>, namespace: string | undefined, cluster: Cluster): boolean {
  if (names.size === 0) return false
  return sortedValues(cluster.snapshot.usage).some((usage) =>
    podsOn({ usage }, cluster).some((pod) => pod.metadata.namespace === namespace && makesClaim(pod, names)),
  )
}

const claimNames = (pod: Pod): ReadonlySet<string> =>
  new Set(volumesOf(pod).flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? []))

function setsFree({ of, change, before }: News, pod: Pod): boolean {
  if (of !== 'AssignedPod' || change !== 'Delete') return false
  const gone = before as Pod
  if (gone.metadata.namespace !== pod.metadata.namespace) return false
  return disksClash(pod, gone) || makesClaim(gone, claimNames(pod))
}

export const volumeRestrictions: VolumeRule = {
  prepare({ pod }, cluster) {
    const claims = claimsOf(pod, cluster.view).filter(({ isEphemeral }) => !isEphemeral)
    const lost = claims.find(({ claim }) => !claim)
    if (lost) return unresolvable(`persistentvolumeclaim ${JSON.stringify(lost.name)} not found`)
    const single = claims.filter(({ claim }) => claim?.spec?.accessModes?.includes('ReadWriteOncePod'))
    const taken = isTaken(new Set(single.map(({ name }) => name)), pod.metadata.namespace, cluster)
    return (place) => {
      if (podsOn(place, cluster).some((other) => disksClash(pod, other))) return DISK_IN_USE
      return taken ? CLAIM_IN_USE : undefined
    }
  },
  wakes: (event, pod) =>
    (event.of === 'Node' && event.change === 'Add') ||
    setsFree(event, pod) ||
    (event.change === 'Add' && isOfClaim(event, pod, true)),
}
