/**
 * The PersistentVolumeClaim kind: a request for storage, which is bound to a matching PersistentVolume.
 *
 * Upstream: pkg/registry/core/persistentvolumeclaim
 */
import { type Fill, filling, inTurn } from '../../../api/filling.ts'
import { defineKind } from '../../../api/kind.ts'
import type { PersistentVolumeClaim } from '../../../api/types.generated.ts'
import { AGE, age, NAME, text, UNSET, wide } from '../../columns.ts'
import { twoDoors, withoutStatus } from '../../doors.ts'
import { accessModesText } from '../persistentvolume/access-modes.ts'
import { claimWarnings } from '../pod/warnings.ts'
import { defaultClaimSpec, withBothSources } from './defaults.ts'
import { validateClaim, validateClaimUpdate } from './validate.ts'

const withSources = (old?: PersistentVolumeClaim): Fill<PersistentVolumeClaim> =>
  filling<PersistentVolumeClaim>({}, { spec: withBothSources(old?.spec) })

const OLD_CLASS = 'volume.beta.kubernetes.io/storage-class'
const OLD_CLASS_WARNING = `metadata.annotations[${OLD_CLASS}]: deprecated since v1.8; use "storageClassName" attribute instead`

export const persistentVolumeClaimKind = defineKind<PersistentVolumeClaim>({
  resource: 'persistentvolumeclaims',
  defaults: filling<PersistentVolumeClaim>(
    { status: { phase: 'Pending' } },
    { spec: defaultClaimSpec, status: filling({ phase: 'Pending' }) },
  ),
  prepareCreate: inTurn(withSources(), withoutStatus<PersistentVolumeClaim>({ phase: 'Pending' })),
  prepareUpdate: (claim, old, door) => withSources(old)(twoDoors(claim, old, door)),
  validate: validateClaim,
  validateUpdate: validateClaimUpdate,
  warnings: ({ metadata, spec }) => [
    ...(metadata.annotations?.[OLD_CLASS] === undefined ? [] : [OLD_CLASS_WARNING]),
    ...claimWarnings(spec, 'spec'),
  ],
  columns: [
    NAME,
    ...['Status', 'Volume', 'Capacity', 'Access Modes', 'StorageClass', 'VolumeAttributesClass'].map(text),
    AGE,
    wide('VolumeMode'),
  ],
  row: ({ metadata, spec, status }, nowUnix) => [
    metadata.name,
    metadata.deletionTimestamp ? 'Terminating' : (status?.phase ?? ''),
    spec?.volumeName ?? '',
    spec?.volumeName ? (status?.capacity?.storage ?? '0') : '',
    spec?.volumeName ? accessModesText(status?.accessModes) : '',
    metadata.annotations?.['volume.beta.kubernetes.io/storage-class'] ?? spec?.storageClassName ?? '',
    spec?.volumeAttributesClassName ?? UNSET,
    age(metadata.creationTimestamp, nowUnix),
    spec?.volumeMode ?? UNSET,
  ],
})
