/**
 * Validation of a PersistentVolumeClaim's spec, also used for claim templates. A `Check` is a validator, usually named
 * after what it checks: it takes a value and its field path, and returns field errors.
 *
 * Upstream: pkg/apis/core/validation/validation.go (ValidatePersistentVolumeClaimSpec)
 */

import { equalJson } from '../../../api/equal.ts'
import { validateAnnotations } from '../../../api/meta-validation.ts'
import { isPositiveAmount } from '../../../api/quantity-strings.ts'
import type {
  PersistentVolumeClaimSpec,
  PersistentVolumeClaimTemplate,
  TypedLocalObjectReference,
  TypedObjectReference,
} from '../../../api/types.generated.ts'
import {
  all,
  type Check,
  ifNotEmpty,
  ifSet,
  matchesFormat,
  NO_ERRORS,
  oneOf,
  requiredField,
} from '../../../api/validate/check.ts'
import { forbidden, invalid, notSupported, required } from '../../../api/validate/field-errors.ts'
import { dnsLabel, dnsSubdomain } from '../../../api/validate/formats.ts'
import { labelSelector, labels } from '../../../api/validate/selectors.ts'

export const ACCESS_MODES = ['ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOnce', 'ReadWriteOncePod']

/** ReadWriteOncePod cannot be combined with other access modes. */
export const accessModes: Check<readonly string[]> = (modes, path) => {
  const unsupported = modes.filter((mode) => !ACCESS_MODES.includes(mode))
  const hasOncePod = modes.includes('ReadWriteOncePod')
  const hasOthers = modes.some((mode) => mode !== 'ReadWriteOncePod' && ACCESS_MODES.includes(mode))
  return [
    ...unsupported.map((mode) => notSupported(path, mode, ACCESS_MODES)),
    ...(hasOncePod && hasOthers ? [forbidden(path, 'may not use ReadWriteOncePod with other access modes')] : []),
  ]
}

const someAccessMode: Check<PersistentVolumeClaimSpec> = ({ accessModes: modes = [] }, path) =>
  modes.length > 0 ? NO_ERRORS : [required(`${path}.accessModes`, 'at least 1 access mode is required')]

const storage: Check<PersistentVolumeClaimSpec> = ({ resources }, path) => {
  const requested = resources?.requests?.storage
  const field = `${path}.resources[storage]`
  if (requested === undefined) return [required(field)]
  return isPositiveAmount(requested) ? NO_ERRORS : [invalid(field, requested, 'must be greater than zero')]
}

const ofDefaultGroup: Check<TypedLocalObjectReference> = ({ apiGroup, kind }, path) =>
  apiGroup || kind === 'PersistentVolumeClaim'
    ? NO_ERRORS
    : [invalid(path, kind ?? '', "must be 'PersistentVolumeClaim' when referencing the default apiGroup")]

const source = all<TypedLocalObjectReference>(
  requiredField('name'),
  requiredField('kind'),
  ofDefaultGroup,
  ifNotEmpty('apiGroup', matchesFormat(dnsSubdomain)),
)

const sourceRef = all<TypedObjectReference>(
  source as Check<TypedObjectReference>,
  ifNotEmpty('namespace', matchesFormat(dnsLabel)),
)

const className = matchesFormat(dnsSubdomain)

/** `dataSource` and `dataSourceRef` must agree, and `dataSource` cannot express a namespace. */
const sameSource: Check<PersistentVolumeClaimSpec> = ({ dataSource, dataSourceRef }, path) => {
  if (!dataSource || !dataSourceRef) return NO_ERRORS
  if (dataSourceRef.namespace)
    return [invalid(path, {}, 'may not be specified when dataSourceRef.namespace is specified')]
  return equalJson(dataSource, dataSourceRef) ? NO_ERRORS : [invalid(path, {}, 'must match dataSourceRef')]
}

export const claimSpec = all<PersistentVolumeClaimSpec>(
  someAccessMode,
  ifSet('selector', labelSelector),
  ifSet('accessModes', accessModes),
  storage,
  ifNotEmpty('storageClassName', className),
  ifSet('volumeMode', oneOf('Block', 'Filesystem')),
  ifSet('dataSource', source),
  ifSet('dataSourceRef', sourceRef),
  sameSource,
  ifNotEmpty('volumeAttributesClassName', className),
)

const ALLOWED_METADATA = ['labels', 'annotations']

/** A template's metadata may have only labels and annotations. */
export const templateMetadata: Check<NonNullable<PersistentVolumeClaimTemplate['metadata']>> = (metadata, path) => [
  ...validateAnnotations(metadata.annotations, `${path}.annotations`),
  ...labels(metadata.labels ?? {}, `${path}.labels`),
  ...Object.keys(metadata)
    .filter((name) => !ALLOWED_METADATA.includes(name))
    .map((name) => forbidden(`${path}.${name}`, 'cannot be set')),
]

export const claimTemplate = all<PersistentVolumeClaimTemplate>(ifSet('metadata', templateMetadata), (value, path) =>
  claimSpec(value.spec ?? {}, `${path}.spec`),
)
