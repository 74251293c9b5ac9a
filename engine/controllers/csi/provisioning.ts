/**
 * Shared logic of external provisioners, which create a volume for each claim that names them and delete it once it is
 * Released. Claims stay Pending while the provisioner's Pod is not running.
 *
 * Upstream: sigs.k8s.io/sig-storage-lib-external-provisioner/controller
 * Left out: the instance ID in the Event source, and multiple replicas.
 */

import { keyOf } from '../../api/object.ts'
import type { PersistentVolume, PersistentVolumeClaim, Pod, StorageClass } from '../../api/types.generated.ts'
import {
  PROVISIONED_BY_ANNOTATION,
  SELECTED_NODE_ANNOTATION,
  STORAGE_PROVISIONER_ANNOTATION,
} from '../../api/well-known-names.ts'
import { wasRecordedWith } from '../../apiserver/session-upgrades.ts'
import type { Command, View } from '../../client/controller.ts'
import { storageClassNameOf } from '../../kinds/core/persistentvolume/storage-class.ts'
import { isPodReady } from '../../kinds/core/pod/pod-state.ts'
import { seconds } from '../../std/time.ts'
import { record } from '../requests.ts'

export const CLAIMS = 'persistentvolumeclaims'
export const VOLUMES = 'persistentvolumes'

/** The poll interval for an operation in progress. */
export const REQUEUE_SOON: Command = { kind: 'requeueAfter', after: seconds(1) }

/** The retry interval while the provisioner is not running. */
export const REQUEUE_LATER: Command = { kind: 'requeueAfter', after: seconds(5) }

/** Whether a Pod with this label is ready: `namespace/label=value`. */
export const isRunning = (view: View, label: string): boolean =>
  view.byIndex<Pod>('pods', 'label', label).some((pod) => isPodReady(pod))

export const volumeNameFor = ({ metadata }: PersistentVolumeClaim): string => `pvc-${metadata.uid}`

/**
 * Returns the claim's StorageClass if the claim is ready for this provisioner, including a selected node where one is
 * required.
 */
export function classToProvision(
  view: View,
  claim: PersistentVolumeClaim,
  provisioner: string,
): StorageClass | undefined {
  const { annotations = {} } = claim.metadata
  if (annotations[STORAGE_PROVISIONER_ANNOTATION] !== provisioner || claim.spec?.volumeName) return undefined
  const className = storageClassNameOf(claim, wasRecordedWith(view, 'ignored-beta-annotations', view.now))
  const found = view.get<StorageClass>('storageclasses.storage.k8s.io', className ?? '')
  if (found?.provisioner !== provisioner) return undefined
  return found.volumeBindingMode === 'WaitForFirstConsumer' && !annotations[SELECTED_NODE_ANNOTATION]
    ? undefined
    : found
}

/** Whether the volume belongs to this provisioner, is Released, and has reclaim policy Delete. */
export const shouldDelete = ({ metadata, spec, status }: PersistentVolume, provisioner: string): boolean =>
  metadata.annotations?.[PROVISIONED_BY_ANNOTATION] === provisioner &&
  spec?.persistentVolumeReclaimPolicy === 'Delete' &&
  status?.phase === 'Released'

export const recordProvisioning = (claim: PersistentVolumeClaim): Command =>
  record(claim, 'Normal', 'Provisioning', `External provisioner is provisioning volume for claim "${keyOf(claim)}"`)

export const recordProvisioned = (claim: PersistentVolumeClaim): Command =>
  record(claim, 'Normal', 'ProvisioningSucceeded', `Successfully provisioned volume ${volumeNameFor(claim)}`)

/** Records the failure and retries. */
export const provisioningFailed = (claim: PersistentVolumeClaim, reason: string): readonly Command[] => {
  const className = JSON.stringify(storageClassNameOf(claim) ?? '')
  const message = `failed to provision volume with StorageClass ${className}: ${reason}`
  return [record(claim, 'Warning', 'ProvisioningFailed', message), { kind: 'requeue' }]
}

type VolumeSpec = NonNullable<PersistentVolume['spec']>

/** A PersistentVolume before the API server has filled in its metadata. */
export type NewVolume = Omit<PersistentVolume, 'metadata'> & {
  readonly metadata: Partial<PersistentVolume['metadata']>
}

/** Builds a volume that is pre-bound to the claim. */
export function volumeFor(
  claim: PersistentVolumeClaim,
  { metadata, provisioner, reclaimPolicy = 'Delete', mountOptions }: StorageClass,
  annotations: Readonly<Record<string, string>>,
  spec: VolumeSpec,
): NewVolume {
  const { name, namespace = '', uid, resourceVersion } = claim.metadata
  const { accessModes, volumeMode } = claim.spec ?? {}
  const claimRef = { kind: 'PersistentVolumeClaim', namespace, name, uid, apiVersion: 'v1', resourceVersion }
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: volumeNameFor(claim), annotations: { ...annotations, [PROVISIONED_BY_ANNOTATION]: provisioner } },
    spec: {
      capacity: { storage: claim.spec?.resources?.requests?.storage ?? '0' },
      ...(accessModes && { accessModes }),
      claimRef,
      persistentVolumeReclaimPolicy: reclaimPolicy,
      storageClassName: metadata.name,
      ...(volumeMode && { volumeMode }),
      ...(mountOptions && { mountOptions }),
      ...spec,
    },
  }
}
