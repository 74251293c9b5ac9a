/**
 * What all provisioners have in common: they wait for claims that ask for them by name, make a volume for each, and delete it when nobody has it
 * any more. A provisioner is a program in a Pod: while that does not run, claims wait.
 *
 * Upstream: sigs.k8s.io/sig-storage-lib-external-provisioner/controller
 * Left out: the number of the program's run in the source of its Events; several that share the work.
 */
import { keyOf } from '../../api/object.ts'
import type { PersistentVolume, PersistentVolumeClaim, StorageClass } from '../../api/types.generated.ts'
import type { Command, View } from '../../client/controller.ts'
import { isPodReady, type Pod } from '../../kinds/core/pod/pod-state.ts'
import { seconds } from '../../std/time.ts'
import { record } from '../ask.ts'

export const CLAIMS = 'persistentvolumeclaims'
export const VOLUMES = 'persistentvolumes'

export const ASKED = 'volume.kubernetes.io/storage-provisioner'
export const MADE_BY = 'pv.kubernetes.io/provisioned-by'
export const SELECTED_NODE = 'volume.kubernetes.io/selected-node'

/** How soon it is looked whether something that was begun is done. */
export const LOOK_SOON: Command = { do: 'lookAgain', after: seconds(1) }

/** Nobody is there to do it: somebody may come. */
export const LOOK_LATER: Command = { do: 'lookAgain', after: seconds(5) }

/** Whether a Pod with this label is ready: `namespace/label=value`. */
export const isRunning = (view: View, label: string): boolean =>
  view.by<Pod>('pods', 'label', label).some((pod) => isPodReady(pod))

export const volumeNameFor = ({ metadata }: PersistentVolumeClaim): string => `pvc-${metadata.uid}`

/** The class of a claim that waits for this provisioner, and knows its node if it has to. */
export function classToServe(view: View, claim: PersistentVolumeClaim, provisioner: string): StorageClass | undefined {
  const { annotations = {} } = claim.metadata
  if (annotations[ASKED] !== provisioner || claim.spec?.volumeName) return undefined
  const found = view.get<StorageClass>('storageclasses.storage.k8s.io', claim.spec?.storageClassName ?? '')
  if (found?.provisioner !== provisioner) return undefined
  return found.volumeBindingMode === 'WaitForFirstConsumer' && !annotations[SELECTED_NODE] ? undefined : found
}

/** Whether the provisioner made it, and nobody has it any more. */
export const isToBeDeleted = ({ metadata, spec, status }: PersistentVolume, provisioner: string): boolean =>
  metadata.annotations?.[MADE_BY] === provisioner &&
  spec?.persistentVolumeReclaimPolicy === 'Delete' &&
  status?.phase === 'Released'

// ---- what the claim is told ----

export const begun = (claim: PersistentVolumeClaim): Command =>
  record(claim, 'Normal', 'Provisioning', `External provisioner is provisioning volume for claim "${keyOf(claim)}"`)

export const succeeded = (claim: PersistentVolumeClaim): Command =>
  record(claim, 'Normal', 'ProvisioningSucceeded', `Successfully provisioned volume ${volumeNameFor(claim)}`)

/** It is tried again. */
export const failed = (claim: PersistentVolumeClaim, why: string): readonly Command[] => {
  const className = JSON.stringify(claim.spec?.storageClassName ?? '')
  const says = `failed to provision volume with StorageClass ${className}: ${why}`
  return [record(claim, 'Warning', 'ProvisioningFailed', says), { do: 'retry' }]
}

// ---- the volume ----

type Specification = NonNullable<PersistentVolume['spec']>

/** A volume that is the claim's from the beginning. */
export function volumeFor(
  claim: PersistentVolumeClaim,
  { metadata, provisioner, reclaimPolicy = 'Delete', mountOptions }: StorageClass,
  annotations: Readonly<Record<string, string>>,
  spec: Specification,
): PersistentVolume {
  const { name, namespace, uid, resourceVersion } = claim.metadata
  const claimRef = { kind: 'PersistentVolumeClaim', namespace, name, uid, apiVersion: 'v1', resourceVersion }
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: volumeNameFor(claim), annotations: { ...annotations, [MADE_BY]: provisioner } },
    spec: {
      capacity: { storage: claim.spec?.resources?.requests?.storage ?? '0' },
      accessModes: claim.spec?.accessModes,
      claimRef,
      persistentVolumeReclaimPolicy: reclaimPolicy,
      storageClassName: metadata.name,
      volumeMode: claim.spec?.volumeMode,
      ...(mountOptions && { mountOptions }),
      ...spec,
    },
  } as unknown as PersistentVolume
}
