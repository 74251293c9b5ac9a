/**
 * Validation of a PersistentVolumeClaim's spec, also used for claim templates.
 *
 * Upstream: pkg/apis/core/validation/validation.go (ValidatePersistentVolumeClaimSpec)
 */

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
import { jsonEquals } from '../../../std/json-value.ts'

export const ACCESS_MODES = ['ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOnce', 'ReadWriteOncePod']

/** ReadWriteOncePod cannot be combined with other access modes. */
export const validateAccessModes: Check<readonly string[]> = (modes, path) => {
  const unsupported = modes.filter((mode) => !ACCESS_MODES.includes(mode))
  const hasOncePod = modes.includes('ReadWriteOncePod')
  const hasOthers = modes.some((mode) => mode !== 'ReadWriteOncePod' && ACCESS_MODES.includes(mode))
  return [
    ...unsupported.map((mode) => notSupported(path, mode, ACCESS_MODES)),
    ...(hasOncePod && hasOthers ? [forbidden(path, 'may not use ReadWriteOncePod with other access modes')] : []),
  ]
}

const validateSomeAccessMode: Check<PersistentVolumeClaimSpec> = ({ accessModes: modes = [] }, path) =>
  modes.length > 0 ? NO_ERRORS : [required(`${path}.accessModes`, 'at least 1 access mode is required')]

const validateStorage: Check<PersistentVolumeClaimSpec> = ({ resources }, path) => {
  const requested = resources?.requests?.storage
  const field = `${path}.resources[storage]`
  if (requested === undefined) return [required(field)]
  return isPositiveAmount(requested) ? NO_ERRORS : [invalid(field, requested, 'must be greater than zero')]
}

const validateCoreGroupKind: Check<TypedLocalObjectReference> = ({ apiGroup, kind }, path) =>
  apiGroup || kind === 'PersistentVolumeClaim'
    ? NO_ERRORS
    : [invalid(path, kind ?? '', "must be 'PersistentVolumeClaim' when referencing the default apiGroup")]

const validateDataSource = all<TypedLocalObjectReference>(
  requiredField('name'),
  requiredField('kind'),
  validateCoreGroupKind,
  ifNotEmpty('apiGroup', matchesFormat(dnsSubdomain)),
)

const validateDataSourceRef = all<TypedObjectReference>(
  validateDataSource as Check<TypedObjectReference>,
  ifNotEmpty('namespace', matchesFormat(dnsLabel)),
)

const validateClassName = matchesFormat(dnsSubdomain)

/** `dataSource` and `dataSourceRef` must agree, and `dataSource` cannot express a namespace. */
const validateSameSource: Check<PersistentVolumeClaimSpec> = ({ dataSource, dataSourceRef }, path) => {
  if (!dataSource || !dataSourceRef) return NO_ERRORS
  if (dataSourceRef.namespace)
    return [invalid(path, {}, 'may not be specified when dataSourceRef.namespace is specified')]
  return jsonEquals(dataSource, dataSourceRef) ? NO_ERRORS : [invalid(path, {}, 'must match dataSourceRef')]
}

export const validateClaimSpec = all<PersistentVolumeClaimSpec>(
  validateSomeAccessMode,
  ifSet('selector', labelSelector),
  ifSet('accessModes', validateAccessModes),
  validateStorage,
  ifNotEmpty('storageClassName', validateClassName),
  ifSet('volumeMode', oneOf('Block', 'Filesystem')),
  ifSet('dataSource', validateDataSource),
  ifSet('dataSourceRef', validateDataSourceRef),
  validateSameSource,
  ifNotEmpty('volumeAttributesClassName', validateClassName),
)

const ALLOWED_METADATA = ['labels', 'annotations']

/** A template's metadata may have only labels and annotations. */
export const validateTemplateMetadata: Check<NonNullable<PersistentVolumeClaimTemplate['metadata']>> = (
  metadata,
  path,
) => [
  ...validateAnnotations(metadata.annotations, `${path}.annotations`),
  ...labels(metadata.labels ?? {}, `${path}.labels`),
  ...Object.keys(metadata)
    .filter((name) => !ALLOWED_METADATA.includes(name))
    .map((name) => forbidden(`${path}.${name}`, 'cannot be set')),
]

export const validateClaimTemplate = all<PersistentVolumeClaimTemplate>(
  ifSet('metadata', validateTemplateMetadata),
  (value, path) => validateClaimSpec(value.spec ?? {}, `${path}.spec`),
)
