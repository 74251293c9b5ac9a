/**
 * The PersistentVolume kind: storage whose lifecycle is independent of any Pod.
 *
 * Upstream: pkg/registry/core/persistentvolume, pkg/apis/core/v1/defaults.go
 */
import { roundedAmounts } from '../../../api/amounts.ts'
import { filling, type Inner } from '../../../api/filling.ts'
import { defineKind } from '../../../api/kind.ts'
import type { PersistentVolume, PersistentVolumeSpec } from '../../../api/types.generated.ts'
import { type Millis, timestamp } from '../../../std/time.ts'
import { AGE, age, NAME, text, UNSET, wide } from '../../columns.ts'
import { twoDoors, withoutStatus } from '../../doors.ts'
import { STORAGE } from '../pod/defaults.ts'
import { goneSources } from '../pod/volume-warnings.ts'
import { accessModesText } from './access-modes.ts'
import { validateVolume, validateVolumeUpdate } from './validate.ts'

/** Volume source defaults, also used for the inline volume of a VolumeAttachment. */
export const storage = STORAGE as Inner<PersistentVolumeSpec>

const spec = filling<PersistentVolumeSpec>(
  { persistentVolumeReclaimPolicy: 'Retain', volumeMode: 'Filesystem' },
  { ...storage, capacity: roundedAmounts },
)

const claimText = ({ namespace, name }: { readonly namespace?: string; readonly name?: string }): string =>
  `${namespace ?? ''}/${name ?? ''}`

const RECYCLE =
  'spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.'

function warnings({ spec }: PersistentVolume): readonly string[] {
  const { flocker: _, quobyte: __, ...warned } = spec ?? {}
  const gone = goneSources(warned, 'spec')
  return spec?.persistentVolumeReclaimPolicy === 'Recycle' ? [RECYCLE, ...gone] : gone
}

/** Maintains `lastPhaseTransitionTime` unless the client sets it. */
function withTransition(volume: PersistentVolume, { status: before }: PersistentVolume, now: Millis): PersistentVolume {
  const { status } = volume
  const { phase, lastPhaseTransitionTime: told } = status ?? {}
  const known = before?.lastPhaseTransitionTime
  const isSame = phase === before?.phase
  if (isSame ? told || !known : told && told !== known) return volume
  return { ...volume, status: { ...status, lastPhaseTransitionTime: isSame ? known! : timestamp(now) } }
}

export const persistentVolumeKind = defineKind<PersistentVolume>({
  resource: 'persistentvolumes',
  defaults: filling<PersistentVolume>({}, { spec, status: filling({ phase: 'Pending' }) }),
  prepareCreate: (volume, { now }) =>
    withoutStatus<PersistentVolume>({ phase: 'Pending', lastPhaseTransitionTime: timestamp(now) })(volume),
  prepareUpdate: (volume, old, subresource, { now }) => withTransition(twoDoors(volume, old, subresource), old, now),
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
    metadata.annotations?.['volume.beta.kubernetes.io/storage-class'] ?? spec?.storageClassName ?? '',
    spec?.volumeAttributesClassName ?? UNSET,
    status?.reason ?? '',
    age(metadata.creationTimestamp, nowUnix),
    spec?.volumeMode ?? UNSET,
  ],
})
