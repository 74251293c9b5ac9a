/** One sync of a claim or of a PersistentVolume, which binds, releases or reclaims it. */

import { type KubeObject, keyFor, keyOf } from '../../../api/object.ts'
import type { PersistentVolume, PersistentVolumeClaim, Pod, StorageClass } from '../../../api/types.generated.ts'
import {
  BIND_COMPLETED_ANNOTATION,
  BOUND_BY_CONTROLLER_ANNOTATION,
  PROVISIONED_BY_ANNOTATION,
  SELECTED_NODE_ANNOTATION,
  STORAGE_PROVISIONER_ANNOTATION,
} from '../../../api/well-known-names.ts'
import { wasRecordedWith } from '../../../apiserver/session-upgrades.ts'
import type { Command, View } from '../../../client/controller.ts'
import {
  bindVolumeToClaim,
  checkVolumeSatisfiesClaim,
  findAvailableVolumes,
  findBestMatch,
  findPreBoundVolume,
  isVolumeBoundToClaim,
  withMissingAnnotations,
} from '../../../kinds/core/persistentvolume/match.ts'
import { storageClassNameOf } from '../../../kinds/core/persistentvolume/storage-class.ts'
import { isPodTerminal } from '../../../kinds/core/pod/pod-state.ts'
import { isDefaultStorageClass, newestClass } from '../../../kinds/storage/storageclass/default-class.ts'
import { record, update, updateStatus } from '../../requests.ts'
import { writeAndRequeue } from '../../steps.ts'
import { CLAIMS, isResync, untilResync, updateVolumePhase, VOLUMES } from './controller-base.ts'
import { reclaimVolume, unbindVolume } from './reclaim.ts'

const CLASSES = 'storageclasses.storage.k8s.io'

const PROVISIONER = ['volume.beta.kubernetes.io/storage-provisioner', STORAGE_PROVISIONER_ANNOTATION]
const PRE_RESIZE_CAPACITY = 'volume.alpha.kubernetes.io/pre-resize-capacity'

/** The volume's claim is bound to a different volume. */
function handleClaimBoundElsewhere(view: View, volume: PersistentVolume, savedState: unknown): readonly Command[] {
  const { persistentVolumeReclaimPolicy: policy } = volume.spec ?? {}
  const isProvisioned = volume.metadata.annotations?.[PROVISIONED_BY_ANNOTATION] !== undefined
  return isProvisioned && policy === 'Delete'
    ? reclaimVolume(view, volume, savedState)
    : writeAndRequeue(update(VOLUMES, unbindVolume(volume)))
}

/** If a bound claim still names the volume, the next resync restores the `claimRef`. */
function syncUnboundVolume(view: View, volume: PersistentVolume): readonly Command[] {
  const phaseUpdate = updateVolumePhase(volume, 'Available')
  if (phaseUpdate.length > 0 || volume.spec?.claimRef || wasRecordedWith(view, 'unrestored-claim-references', view.now))
    return phaseUpdate
  const claim = view
    .list<PersistentVolumeClaim>(CLAIMS)
    .find(
      ({ metadata, spec }) =>
        spec?.volumeName === volume.metadata.name && metadata.annotations?.[BIND_COMPLETED_ANNOTATION],
    )
  if (!claim) return []
  return isResync(view) ? bind(volume, claim) : [{ kind: 'requeueAfter', after: untilResync(view) }]
}

export function syncVolume(view: View, volume: PersistentVolume, savedState: unknown): readonly Command[] {
  const { claimRef, volumeMode = 'Filesystem' } = volume.spec ?? {}
  const { name } = volume.metadata
  if (!claimRef?.uid) return syncUnboundVolume(view, volume)
  const claim = view.get<PersistentVolumeClaim>(CLAIMS, keyFor(claimRef.namespace, claimRef.name ?? ''))
  if (claim?.metadata.uid !== claimRef.uid) return reclaimVolume(view, volume, savedState)
  const { volumeName, volumeMode: requestedMode = 'Filesystem' } = claim.spec ?? {}
  if (volumeName)
    return volumeName === name
      ? updateVolumePhase(volume, 'Bound')
      : handleClaimBoundElsewhere(view, volume, savedState)
  if (requestedMode === volumeMode) return []
  const cause = 'due to incompatible volumeMode.'
  return [
    record(
      volume,
      'Warning',
      'VolumeMismatch',
      `Cannot bind PersistentVolume to requested PersistentVolumeClaim ${JSON.stringify(claimRef.name)} ${cause}`,
    ),
    record(
      claim,
      'Warning',
      'VolumeMismatch',
      `Cannot bind PersistentVolume ${JSON.stringify(name)} to requested PersistentVolumeClaim ${cause}`,
    ),
  ]
}

function withVolume(claim: PersistentVolumeClaim, { metadata }: PersistentVolume): PersistentVolumeClaim {
  if (claim.spec?.volumeName) return withMissingAnnotations(claim, [BIND_COMPLETED_ANNOTATION])
  const named = { ...claim, spec: { ...claim.spec, volumeName: metadata.name } } as PersistentVolumeClaim
  return withMissingAnnotations(named, [BIND_COMPLETED_ANNOTATION, BOUND_BY_CONTROLLER_ANNOTATION])
}

/** Performs the next of the four writes: volume spec, volume status, claim spec, claim status. */
function bind(volume: PersistentVolume, claim: PersistentVolumeClaim): readonly Command[] {
  const boundVolume = bindVolumeToClaim(volume, claim)
  if (boundVolume !== volume) return writeAndRequeue(update(VOLUMES, boundVolume))
  const result = updateVolumePhase(volume, 'Bound')
  if (result.length > 0) return result
  const boundClaim = withVolume(claim, volume)
  if (boundClaim !== claim) return writeAndRequeue(update(CLAIMS, boundClaim))
  return claim.status?.phase === 'Bound' ? [] : [updateStatus(CLAIMS, withBoundStatus(claim, volume))]
}

function withBoundStatus(claim: PersistentVolumeClaim, { metadata, spec }: PersistentVolume): PersistentVolumeClaim {
  const { accessModes, capacity, volumeAttributesClassName } = spec ?? {}
  const before = metadata.annotations?.[PRE_RESIZE_CAPACITY]
  const status = {
    ...claim.status,
    phase: 'Bound',
    accessModes,
    capacity: before === undefined ? capacity : { storage: before },
    ...(volumeAttributesClassName && { currentVolumeAttributesClassName: volumeAttributesClassName }),
  }
  return { ...claim, status } as PersistentVolumeClaim
}

function markClaimLost(claim: PersistentVolumeClaim, reason: string, message: string): readonly Command[] {
  if (claim.status?.phase === 'Lost') return []
  const { accessModes: _, capacity: __, ...status } = claim.status ?? {}
  const lost = { ...claim, status: { ...status, phase: 'Lost' } } as PersistentVolumeClaim
  return [updateStatus(CLAIMS, lost), record(claim, 'Warning', reason, message)]
}

function syncBoundClaim(view: View, claim: PersistentVolumeClaim): readonly Command[] {
  const { volumeName } = claim.spec ?? {}
  if (!volumeName)
    return markClaimLost(
      claim,
      'ClaimLost',
      'Bound claim has lost reference to PersistentVolume. Data on the volume is lost!',
    )
  const volume = view.get<PersistentVolume>(VOLUMES, volumeName)
  if (!volume)
    return markClaimLost(claim, 'ClaimLost', 'Bound claim has lost its PersistentVolume. Data on the volume is lost!')
  if (!volume.spec?.claimRef || isVolumeBoundToClaim(volume, claim)) return bind(volume, claim)
  return markClaimLost(claim, 'ClaimMisbound', 'Two claims are bound to the same volume, this one is bound incorrectly')
}

function bindRequestedVolume(view: View, claim: PersistentVolumeClaim, name: string): readonly Command[] {
  const volume = view.get<PersistentVolume>(VOLUMES, name)
  if (!volume) return []
  if (isVolumeBoundToClaim(volume, claim)) return bind(volume, claim)
  if (volume.spec?.claimRef)
    return [record(claim, 'Warning', 'FailedBinding', `volume "${name}" already bound to a different claim.`)]
  const cause = checkVolumeSatisfiesClaim(volume, claim, wasRecordedWith(view, 'ignored-beta-annotations', view.now))
  if (cause === undefined) return bind(volume, claim)
  return [record(claim, 'Warning', 'VolumeMismatch', `Cannot bind to requested volume "${name}": ${cause}`)]
}

/** Annotates the claim with the name of the external provisioner. */
function provisionExternally(claim: PersistentVolumeClaim, provisioner: string): readonly Command[] {
  const annotatedClaim = withMissingAnnotations(claim, PROVISIONER, provisioner)
  if (annotatedClaim !== claim) return writeAndRequeue(update(CLAIMS, annotatedClaim))
  const who = `either by the external provisioner '${provisioner}' or manually by the system administrator`
  const hint = 'If volume creation is delayed, please verify that the provisioner is running and correctly registered.'
  const result = `Waiting for a volume to be created ${who}. ${hint}`
  return [record(claim, 'Normal', 'ExternalProvisioning', result)]
}

function provision(view: View, claim: PersistentVolumeClaim, className: string): readonly Command[] {
  const storageClass = view.get<StorageClass>(CLASSES, className)
  const failed = (cause: string) => [record(claim, 'Warning', 'ProvisioningFailed', cause)]
  if (!storageClass) return failed(`storageclass.storage.k8s.io ${JSON.stringify(className)} not found`)
  const { provisioner } = storageClass
  return provisioner.startsWith('kubernetes.io/')
    ? failed(`no volume plugin matched name: ${provisioner}`)
    : provisionExternally(claim, provisioner)
}

const defaultClass = (view: View): KubeObject | undefined =>
  newestClass(view.list(CLASSES).filter(isDefaultStorageClass))

/** A claim without a class is assigned the default StorageClass retroactively. */
function handleNoMatch(view: View, claim: PersistentVolumeClaim): readonly Command[] {
  const storageClassName = storageClassNameOf(claim, wasRecordedWith(view, 'ignored-beta-annotations', view.now))
  if (storageClassName) return provision(view, claim, storageClassName)
  const standard = storageClassName === undefined ? defaultClass(view) : undefined
  if (standard) {
    const spec = { ...claim.spec, storageClassName: standard.metadata.name }
    return writeAndRequeue(update(CLAIMS, { ...claim, spec } as PersistentVolumeClaim))
  }
  const result = 'no persistent volumes available for this claim and no storage class is set'
  return [record(claim, 'Normal', 'FailedBinding', result)]
}

/** Records which consumer a WaitForFirstConsumer claim is waiting for. */
function recordDelayedBinding(view: View, claim: PersistentVolumeClaim, isNew: boolean): readonly Command[] {
  // A new claim is synced at once, before a Pod that is created right after it can be seen.
  const isSeen = (pod: Pod): boolean =>
    !isNew || Number(pod.metadata.resourceVersion) < Number(claim.metadata.resourceVersion)
  const waiting = view
    .byIndex<Pod>('pods', 'uses', `${CLAIMS}/${keyOf(claim)}`)
    .filter((pod) => !isPodTerminal(pod) && !pod.spec.nodeName && isSeen(pod))
    .map(({ metadata }) => metadata.name)
  if (waiting.length === 0)
    return [record(claim, 'Normal', 'WaitForFirstConsumer', 'waiting for first consumer to be created before binding')]
  const pods = `pod${waiting.length > 1 ? 's' : ''} ${waiting.join(',')}`
  return [record(claim, 'Normal', 'WaitForPodScheduled', `waiting for ${pods} to be scheduled`)]
}

function findVolume(view: View, claim: PersistentVolumeClaim, isNew: boolean): readonly Command[] {
  const { annotations } = claim.metadata
  const ignoresBetaAnnotations = wasRecordedWith(view, 'ignored-beta-annotations', view.now)
  const mode = view.get<StorageClass>(
    CLASSES,
    storageClassNameOf(claim, ignoresBetaAnnotations) ?? '',
  )?.volumeBindingMode
  const waits = mode === 'WaitForFirstConsumer'
  const volumes = view.list<PersistentVolume>(VOLUMES)
  const volume =
    findPreBoundVolume(volumes, claim) ??
    (waits ? undefined : findBestMatch(findAvailableVolumes(volumes, claim, ignoresBetaAnnotations)))
  if (volume) return bind(volume, claim)
  return waits && annotations?.[SELECTED_NODE_ANNOTATION] === undefined
    ? recordDelayedBinding(view, claim, isNew)
    : handleNoMatch(view, claim)
}

export function syncClaim(view: View, claim: PersistentVolumeClaim, waitingUid: unknown): readonly Command[] {
  if (claim.metadata.annotations?.[BIND_COMPLETED_ANNOTATION] !== undefined) return syncBoundClaim(view, claim)
  const { volumeName } = claim.spec ?? {}
  const plan = volumeName
    ? bindRequestedVolume(view, claim, volumeName)
    : findVolume(view, claim, waitingUid !== claim.metadata.uid)
  const isWaiting = plan.every((command) => command.kind === 'record')
  return isWaiting
    ? [...plan, { kind: 'saveState', value: claim.metadata.uid }, { kind: 'requeueAfter', after: untilResync(view) }]
    : plan
}
