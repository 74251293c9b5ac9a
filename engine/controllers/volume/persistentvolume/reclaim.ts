/**
 * Applies a released volume's reclaim policy: Retain, Delete, or Recycle with a recycler Pod.
 *
 * Upstream: pkg/controller/volume/persistentvolume/pv_controller.go (reclaimVolume), pkg/volume/util/recyclerclient
 * Left out: removing a deleted hostPath volume's files from the control plane's disk.
 */

import { type Draft, isDeleting, type Key, keyFor, keyOf } from '../../../api/object.ts'
import type { PersistentVolume, Pod } from '../../../api/types.generated.ts'
import { BOUND_BY_CONTROLLER_ANNOTATION, PROVISIONED_BY_ANNOTATION } from '../../../api/well-known-names.ts'
import type { Command, View } from '../../../client/controller.ts'
import { withoutAnnotation } from '../../../kinds/core/persistentvolume/match.ts'
import { isPodTerminal } from '../../../kinds/core/pod/pod-state.ts'
import { quantityOf, valueOfQuantity } from '../../../std/quantity.ts'
import { type Millis, seconds } from '../../../std/time.ts'
import { create, record, remove, update } from '../../requests.ts'
import { writeAndRequeue } from '../../steps.ts'
import { failVolume, untilResync, updateVolumePhase, VOLUMES } from './controller-base.ts'

/** Clears the binding. A volume that a user pre-bound keeps its `claimRef`, without the uid. */
export function unbindVolume(volume: PersistentVolume): PersistentVolume {
  const { claimRef, ...spec } = volume.spec ?? {}
  if (volume.metadata.annotations?.[BOUND_BY_CONTROLLER_ANNOTATION] !== undefined)
    return withoutAnnotation({ ...volume, spec } as PersistentVolume, BOUND_BY_CONTROLLER_ANNOTATION)
  const { uid: _, ...preBinding } = claimRef ?? {}
  return { ...volume, spec: { ...spec, claimRef: preBinding } } as PersistentVolume
}

const DELETABLE = /^\/tmp\/.+/

/** Whether an external provisioner is responsible for deleting the volume. */
const isExternallyProvisioned = ({ metadata, spec }: PersistentVolume): boolean =>
  spec?.csi !== undefined ||
  !(metadata.annotations?.[PROVISIONED_BY_ANNOTATION] ?? 'kubernetes.io/').startsWith('kubernetes.io/')

function deleteVolume(volume: PersistentVolume): readonly Command[] {
  if (isExternallyProvisioned(volume) || isDeleting(volume)) return []
  const path = volume.spec?.hostPath?.path
  const none = `error getting deleter volume plugin for volume ${JSON.stringify(volume.metadata.name)}: no volume plugin matched`
  if (path === undefined) return failVolume(volume, 'VolumeFailedDelete', none)
  return DELETABLE.test(path)
    ? [remove(VOLUMES, volume)]
    : failVolume(volume, 'VolumeFailedDelete', `host_path deleter only supports /tmp/.+ but received provided ${path}`)
}

const NAMESPACE = 'default'
const SCRUB = 'test -e /scrub && find /scrub -mindepth 1 -delete && test -z "$(ls -A /scrub)" || exit 1'

/** The recycler's timeout: 30 seconds per GiB, with a minimum. */
function recycleTimeoutSeconds({ spec }: PersistentVolume): number {
  const gibibytes = Math.floor(valueOfQuantity(quantityOf(spec?.capacity?.storage ?? '0')) / 2 ** 30)
  return Math.max(spec?.nfs ? 300 : 60, 30 * gibibytes)
}

const recyclerName = ({ metadata }: PersistentVolume): string => `recycler-for-${metadata.name}`

function buildRecyclerPod(volume: PersistentVolume): Draft {
  const { hostPath, nfs } = volume.spec ?? {}
  const container = {
    name: 'pv-recycler',
    image: 'registry.k8s.io/build-image/debian-base:bookworm-v1.0.6',
    command: ['/bin/sh'],
    args: ['-c', SCRUB],
    volumeMounts: [{ name: 'vol', mountPath: '/scrub' }],
  }
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: recyclerName(volume), namespace: NAMESPACE },
    spec: {
      activeDeadlineSeconds: recycleTimeoutSeconds(volume),
      restartPolicy: 'Never',
      volumes: [{ name: 'vol', ...(hostPath ? { hostPath } : { nfs }) }],
      containers: [container],
    },
  }
}

/** The poll interval for the recycler Pod. */
const POLL_INTERVAL: Millis = seconds(0.5)

type EventCommand = Command & { readonly kind: 'record' }

interface PodEvent {
  readonly involvedObject: { readonly kind: string; readonly name: string }
  readonly type: 'Normal' | 'Warning'
  readonly message: string
}

/** Forwards the Events of the recycler Pod, and of earlier Pods with its name, to the volume. */
const forwardedEvents = (view: View, volume: PersistentVolume, pod: Pod): readonly EventCommand[] =>
  view
    .list<never>('events', NAMESPACE)
    .filter(
      ({ involvedObject }: PodEvent) => involvedObject.kind === 'Pod' && involvedObject.name === pod.metadata.name,
    )
    .map(
      ({ type, message }: PodEvent) => record(volume, type, 'RecyclerPod', `Recycler pod: ${message}`) as EventCommand,
    )

/** The Event messages already forwarded, or the time of the next retry. */
type SavedState = readonly string[] | Millis | undefined

const saveState = (value: SavedState): Command => ({ kind: 'saveState', value })

function watchRecycler(view: View, volume: PersistentVolume, pod: Pod, savedState: SavedState): readonly Command[] {
  const events = forwardedEvents(view, volume, pod)
  const newEvents = events.filter(({ message }) => !(Array.isArray(savedState) && savedState.includes(message)))
  if (!isPodTerminal(pod))
    return [
      ...newEvents,
      saveState(events.map(({ message }) => message)),
      { kind: 'requeueAfter', after: POLL_INTERVAL },
    ]
  const cleanup = [...newEvents, remove('pods', pod)]
  if (pod.status?.phase === 'Succeeded') {
    const unbinding = writeAndRequeue(update(VOLUMES, unbindVolume(volume)))
    return [
      ...cleanup,
      saveState(undefined),
      record(volume, 'Normal', 'VolumeRecycled', 'Volume recycled'),
      ...unbinding,
    ]
  }
  const cause = pod.status?.message ?? 'pod failed, pod.Status.Message unknown'
  const failure = failVolume(volume, 'VolumeFailedRecycle', `Recycle failed: failed to recycle volume: ${cause}`)
  return [...cleanup, saveState(view.now + untilResync(view)), ...failure]
}

const usersOf = (view: View, { spec }: PersistentVolume): readonly Key[] =>
  view
    .byIndex<Pod>(
      'pods',
      'uses',
      `persistentvolumeclaims/${keyFor(spec?.claimRef?.namespace, spec?.claimRef?.name ?? '')}`,
    )
    .filter((pod) => !isPodTerminal(pod))
    .map(keyOf)

function recycleVolume(view: View, volume: PersistentVolume, savedState: SavedState): readonly Command[] {
  const { hostPath, nfs } = volume.spec ?? {}
  if (!hostPath && !nfs) return failVolume(volume, 'VolumeFailedRecycle', 'No recycler plugin found for the volume!')
  if (typeof savedState === 'number' && savedState > view.now)
    return [{ kind: 'requeueAfter', after: savedState - view.now }]
  const users = usersOf(view, volume)
  if (users.length > 0)
    return [record(volume, 'Normal', 'VolumeFailedRecycle', `Volume is used by pods: ${[...users].sort().join(',')}`)]
  const recyclerPod = view.get<Pod>('pods', keyFor(NAMESPACE, recyclerName(volume)))
  return recyclerPod
    ? watchRecycler(view, volume, recyclerPod, savedState)
    : [create('pods', NAMESPACE, buildRecyclerPod(volume)), { kind: 'requeueAfter', after: POLL_INTERVAL }]
}

/** Marks the volume Released, and then applies its reclaim policy. */
export function reclaimVolume(view: View, volume: PersistentVolume, savedState: unknown): readonly Command[] {
  const { phase } = volume.status ?? {}
  if (phase !== 'Released' && phase !== 'Failed') return updateVolumePhase(volume, 'Released')
  const policy = volume.spec?.persistentVolumeReclaimPolicy
  if (policy === 'Delete') return deleteVolume(volume)
  return policy === 'Recycle' ? recycleVolume(view, volume, savedState as SavedState) : []
}
