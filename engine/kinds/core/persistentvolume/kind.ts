/**
 * The PersistentVolume kind: storage whose lifecycle is independent of any Pod.
 *
 * Upstream: pkg/registry/core/persistentvolume, pkg/apis/core/v1/defaults.go
 */

import { defaulter, type NestedDefaulters } from '../../../api/defaulting.ts'
import { defineKind } from '../../../api/kind.ts'
import { roundedAmounts } from '../../../api/quantity-strings.ts'
import type { PersistentVolume, PersistentVolumeSpec } from '../../../api/types.generated.ts'
import { BETA_STORAGE_CLASS_ANNOTATION } from '../../../api/well-known-names.ts'
import { type Millis, timestamp } from '../../../std/time.ts'
import { AGE, age, NAME, text, UNSET, wide } from '../../columns.ts'
import { preserveSpecOrStatus, withoutStatus } from '../../status-strategy.ts'
import { nodeSelectorTermWarnings } from '../node/deprecated-labels.ts'
import { VOLUME_SOURCE_DEFAULTS } from '../pod/defaults.ts'
import { deprecatedSourceWarnings } from '../pod/volume-warnings.ts'
import { accessModesText } from './access-modes.ts'
import { MOUNT_OPTIONS_ANNOTATION } from './annotations.ts'
import { storageClassNameOf } from './storage-class.ts'
import { validateMountOptionsAnnotation, validateVolume, validateVolumeUpdate } from './validate.ts'

/** Volume source defaults, also used for the inline volume of a VolumeAttachment. */
export const volumeSourceDefaults = VOLUME_SOURCE_DEFAULTS as NestedDefaulters<PersistentVolumeSpec>

const spec = defaulter<PersistentVolumeSpec>(
  { persistentVolumeReclaimPolicy: 'Retain', volumeMode: 'Filesystem' },
  { ...volumeSourceDefaults, capacity: roundedAmounts },
)

const claimText = ({ namespace, name }: { readonly namespace?: string; readonly name?: string }): string =>
  `${namespace ?? ''}/${name ?? ''}`

const RECYCLE_WARNING =
  'spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.'

const DEPRECATED_ANNOTATIONS = [
  [BETA_STORAGE_CLASS_ANNOTATION, '1.8', 'storageClassName'],
  [MOUNT_OPTIONS_ANNOTATION, '1.31', 'mountOptions'],
] as const

function warnings({ metadata, spec }: PersistentVolume): readonly string[] {
  const { flocker: _, quobyte: __, ...warned } = spec ?? {}
  const annotations = DEPRECATED_ANNOTATIONS.filter(([key]) => metadata.annotations?.[key] !== undefined)
  const terms = spec?.nodeAffinity?.required?.nodeSelectorTerms ?? []
  return [
    ...annotations.map(
      ([key, since, field]) =>
        `metadata.annotations[${key}]: deprecated since v${since}; use "${field}" attribute instead`,
    ),
    ...(spec?.persistentVolumeReclaimPolicy === 'Recycle' ? [RECYCLE_WARNING] : []),
    ...terms.flatMap((term, index) =>
      nodeSelectorTermWarnings(term, `spec.nodeAffinity.required.nodeSelectorTerms[${index}]`),
    ),
    ...deprecatedSourceWarnings(warned, 'spec'),
  ]
}

/** Maintains `lastPhaseTransitionTime` unless the client sets it. */
function withPhaseTransitionTime(
  volume: PersistentVolume,
  { status: before }: PersistentVolume,
  now: Millis,
): PersistentVolume {
  const { status } = volume
  const { phase, lastPhaseTransitionTime: specified } = status ?? {}
  const previous = before?.lastPhaseTransitionTime
  const isSame = phase === before?.phase
  if (isSame ? specified || !previous : specified && specified !== previous) return volume
  return { ...volume, status: { ...status, lastPhaseTransitionTime: isSame ? previous! : timestamp(now) } }
}

export const persistentVolumeKind = defineKind<PersistentVolume>({
  resource: 'persistentvolumes',
  defaults: defaulter<PersistentVolume>({}, { spec, status: defaulter({ phase: 'Pending' }) }),
  prepareCreate: (volume, { now }) =>
    withoutStatus<PersistentVolume>({ phase: 'Pending', lastPhaseTransitionTime: timestamp(now) })(volume),
  prepareUpdate: (volume, old, subresource, { now }) =>
    withPhaseTransitionTime(preserveSpecOrStatus(volume, old, subresource), old, now),
  validateFirst: (volume, { isReplayingWith }, subresource) =>
    isReplayingWith?.('ignored-beta-annotations') || subresource ? [] : validateMountOptionsAnnotation(volume),
  validate: validateVolume,
  validateUpdate: validateVolumeUpdate,
  warnings,
  columns: [
    NAME,
    ...['Capacity', 'Access Modes', 'Reclaim Policy', 'Status', 'Claim', 'StorageClass'].map(text),
    text('VolumeAttributesClass'),
    text('Reason'),
    AGE,
    wide('VolumeMode'),
  ],
  row: ({ metadata, spec, status }, nowUnix) => [
    metadata.name,
    spec?.capacity?.storage ?? '0',
    accessModesText(spec?.accessModes),
    spec?.persistentVolumeReclaimPolicy ?? '',
    metadata.deletionTimestamp ? 'Terminating' : (status?.phase ?? ''),
    spec?.claimRef ? claimText(spec.claimRef) : '',
    storageClassNameOf({ metadata, spec }) ?? '',
    spec?.volumeAttributesClassName ?? UNSET,
    status?.reason ?? '',
    age(metadata.creationTimestamp, nowUnix),
    spec?.volumeMode ?? UNSET,
  ],
})
