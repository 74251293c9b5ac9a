/**
 * Propagates ConfigMap and Secret changes to volumes, after the kubelet's sync period and cache delay. Environment
 * variables and subPath mounts are never updated.
 *
 * Upstream: pkg/kubelet/volumemanager, pkg/kubelet/util/manager
 */

import { nameOf, namespaceOf } from '../../api/object.ts'
import type { Volume } from '../../api/types.generated.ts'
import type { Change } from '../../client/controller.ts'
import { visitSorted } from '../../std/sorted.ts'
import { type Millis, seconds } from '../../std/time.ts'
import { after, type Turn } from '../turn.ts'
import { heldParts } from './held-parts.ts'
import { isRendered, renderVolume } from './mount-volumes.ts'
import type { PodRecord } from './pod-record.ts'
import { wakeProbes } from './probe-schedule.ts'
import { type KeptPod, recordIn } from './resting-pod.ts'

const LEAST: Millis = seconds(60)
const SPREAD: Millis = seconds(30)

function uses(volume: Volume, resource: string, name: string): boolean {
  const { configMap, secret, projected } = volume
  if (resource === 'configmaps' && configMap?.name === name) return true
  if (resource === 'secrets' && secret?.secretName === name) return true
  return (projected?.sources ?? []).some(
    (source) => (resource === 'configmaps' ? source.configMap?.name : source.secret?.name) === name,
  )
}

const usesAny = ({ pod }: KeptPod, resource: string, namespace: string | undefined, name: string): boolean =>
  pod.metadata.namespace === namespace && (pod.spec.volumes ?? []).some((volume) => uses(volume, resource, name))

/** Schedules a refresh for each Pod that mounts the changed object. */
export function refreshVolumes(turn: Turn, { resource, key }: Change): void {
  const namespace = namespaceOf(key)
  const name = nameOf(key)
  visitSorted(turn.machine.pods, (kept, uid) => {
    if (usesAny(kept, resource, namespace, name) && recordIn(turn.machine, uid)?.mounted) {
      const delay = LEAST + Math.floor(turn.at.draw('volumes', uid, turn.at.now) * SPREAD)
      after(turn, delay, { type: 'volumes/refreshed', pod: uid })
    }
    return true
  })
}

const follows = (volume: Volume): boolean => isRendered(volume) && !volume.name.startsWith('kube-api-access-')

export function onVolumesRefreshed(turn: Turn, record: PodRecord): PodRecord {
  const following = (record.pod.spec.volumes ?? []).filter(follows)
  const volumes = { ...record.volumes, ...heldParts(record, new Set(following.map(({ name }) => name))) }
  for (const volume of following) {
    const files = renderVolume(turn, record, volume)
    if (files) volumes[volume.name] = files
  }
  return wakeProbes(turn, { ...record, volumes })
}
