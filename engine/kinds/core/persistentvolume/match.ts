/**
 * Matches PersistentVolumes to claims. The best match has the fewest access modes, then the smallest sufficient
 * capacity.
 *
 * Upstream: staging/src/k8s.io/component-helpers/storage/volume/pv_helpers.go,
 * pkg/controller/volume/persistentvolume/index.go
 */

import { isDeleting, type KubeObject } from '../../../api/object.ts'
import { matchesSelector } from '../../../api/selector.ts'
import type { PersistentVolume, PersistentVolumeClaim } from '../../../api/types.generated.ts'
import { BOUND_BY_CONTROLLER_ANNOTATION } from '../../../api/well-known-names.ts'
import { getOwn } from '../../../std/own.ts'
import { compareQuantities, quantityOf } from '../../../std/quantity.ts'
import { storageClassNameOf } from './storage-class.ts'

const sizeOf = ({ spec }: PersistentVolume) => quantityOf(spec?.capacity?.storage ?? '0')

const requestedSizeOf = ({ spec }: PersistentVolumeClaim) => quantityOf(spec?.resources?.requests?.storage ?? '0')

/** Whether the volume's `claimRef` names this claim. A pre-bound volume has no UID there. */
export function isVolumeBoundToClaim({ spec }: PersistentVolume, { metadata }: PersistentVolumeClaim): boolean {
  const { namespace, name, uid } = spec?.claimRef ?? {}
  return namespace === metadata.namespace && name === metadata.name && (!uid || uid === metadata.uid)
}

/** Adds the annotations that are missing. */
export function withMissingAnnotations<T extends KubeObject>(object: T, names: readonly string[], value = 'yes'): T {
  const { annotations } = object.metadata
  const added = Object.fromEntries(
    names.filter((name) => getOwn(annotations, name) === undefined).map((name) => [name, value]),
  )
  return Object.keys(added).length === 0
    ? object
    : { ...object, metadata: { ...object.metadata, annotations: { ...annotations, ...added } } }
}

export function withoutAnnotation<T extends KubeObject>(object: T, name: string): T {
  const { annotations, ...metadata } = object.metadata
  const remaining = Object.entries(annotations ?? {}).filter(([key]) => key !== name)
  return {
    ...object,
    metadata: { ...metadata, ...(remaining.length > 0 && { annotations: Object.fromEntries(remaining) }) },
  }
}

/** Sets the volume's `claimRef`. */
export function bindVolumeToClaim(volume: PersistentVolume, { metadata }: PersistentVolumeClaim): PersistentVolume {
  const { namespace, name, uid, resourceVersion } = metadata
  if (volume.spec?.claimRef?.uid === uid) return volume
  const claimRef = { kind: 'PersistentVolumeClaim', namespace, name, uid, apiVersion: 'v1', resourceVersion }
  const bound = { ...volume, spec: { ...volume.spec, claimRef } } as PersistentVolume
  return volume.spec?.claimRef ? bound : withMissingAnnotations(bound, [BOUND_BY_CONTROLLER_ANNOTATION])
}

const isTooSmall = (volume: PersistentVolume, claim: PersistentVolumeClaim): boolean =>
  compareQuantities(sizeOf(volume), requestedSizeOf(claim)) < 0

/** Why the volume's attributes class, volume mode or access modes do not satisfy the claim. */
function modeMismatch(
  { spec: volumeSpec }: PersistentVolume,
  { spec: claimSpec }: PersistentVolumeClaim,
): string | undefined {
  if ((volumeSpec?.volumeAttributesClassName ?? '') !== (claimSpec?.volumeAttributesClassName ?? ''))
    return 'volumeAttributesClassName does not match'
  if ((volumeSpec?.volumeMode ?? 'Filesystem') !== (claimSpec?.volumeMode ?? 'Filesystem'))
    return 'incompatible volumeMode'
  const modes = volumeSpec?.accessModes ?? []
  return (claimSpec?.accessModes ?? []).every((mode) => modes.includes(mode)) ? undefined : 'incompatible accessMode'
}

/** Why the volume does not satisfy the claim; undefined if it does. */
export function checkVolumeSatisfiesClaim(
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
  ignoresBetaAnnotations: boolean,
): string | undefined {
  const classOf = (object: PersistentVolume | PersistentVolumeClaim) =>
    storageClassNameOf(object, ignoresBetaAnnotations) ?? ''
  if (isTooSmall(volume, claim)) return 'requested PV is too small'
  return classOf(volume) === classOf(claim) ? modeMismatch(volume, claim) : 'storageClassName does not match'
}

/** The volume that is pre-bound to the claim, regardless of its StorageClass. */
export const findPreBoundVolume = (
  volumes: readonly PersistentVolume[],
  claim: PersistentVolumeClaim,
): PersistentVolume | undefined =>
  volumes.find(
    (volume) =>
      isVolumeBoundToClaim(volume, claim) &&
      !isDeleting(volume) &&
      !isTooSmall(volume, claim) &&
      !modeMismatch(volume, claim),
  )

/** The Available volumes that satisfy the claim. */
export function findAvailableVolumes(
  volumes: readonly PersistentVolume[],
  claim: PersistentVolumeClaim,
  ignoresBetaAnnotations: boolean,
): readonly PersistentVolume[] {
  const selector = claim.spec?.selector
  return volumes.filter(
    (volume) =>
      !volume.spec?.claimRef &&
      volume.status?.phase === 'Available' &&
      !isDeleting(volume) &&
      checkVolumeSatisfiesClaim(volume, claim, ignoresBetaAnnotations) === undefined &&
      (!selector || matchesSelector(selector, volume.metadata.labels)),
  )
}

export const bySize = (a: PersistentVolume, b: PersistentVolume): number => compareQuantities(sizeOf(a), sizeOf(b))

const modesOf = ({ spec }: PersistentVolume): number => spec?.accessModes?.length ?? 0

/** Prefers fewer access modes, then a smaller capacity. */
export const findBestMatch = (volumes: readonly PersistentVolume[]): PersistentVolume | undefined =>
  [...volumes].sort((a, b) => modesOf(a) - modesOf(b) || bySize(a, b))[0]
