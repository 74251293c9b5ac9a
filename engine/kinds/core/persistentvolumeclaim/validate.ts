/**
 * Validation of PersistentVolumeClaim updates. A bound claim can change only its storage request and
 * VolumeAttributesClass.
 *
 * Upstream: pkg/apis/core/validation/validation.go (ValidatePersistentVolumeClaimUpdate)
 */

import { withField } from '../../../api/defaulting.ts'
import type { FieldError } from '../../../api/field-error.ts'
import type { KindContext } from '../../../api/kind.ts'
import { keyOf } from '../../../api/object.ts'
import { compareAmounts } from '../../../api/quantity-strings.ts'
import type {
  PersistentVolumeClaim,
  PersistentVolumeClaimSpec,
  PersistentVolumeClaimStatus,
} from '../../../api/types.generated.ts'
import { all, type Check, eachEntry, first, ifSet, matchesFormat, NO_ERRORS } from '../../../api/validate/check.ts'
import { forbidden, notSupported } from '../../../api/validate/field-errors.ts'
import { qualifiedName } from '../../../api/validate/formats.ts'
import { validateImmutableField } from '../../../api/validate/immutable.ts'
import { internalForm } from '../../../api/validate/internal-form.ts'
import { isNative, validateBasicQuantity } from '../../../api/validate/resource-names.ts'
import { BETA_STORAGE_CLASS_ANNOTATION } from '../../../api/well-known-names.ts'
import { goJson } from '../../../std/go-text.ts'
import { jsonEquals } from '../../../std/json-value.ts'
import { unifiedDiff } from '../../../std/unified-diff.ts'
import { validateClaimSpec } from './validate-spec.ts'

const NO_SPEC: PersistentVolumeClaimSpec = {}

export const validateClaim = ({ spec = NO_SPEC }: PersistentVolumeClaim): readonly FieldError[] =>
  validateClaimSpec(spec, 'spec')

/** An unset `storageClassName` may be set later, which allows retroactive default class assignment. */
const withoutClass = ({ storageClassName: _, ...spec }: PersistentVolumeClaimSpec): PersistentVolumeClaimSpec => spec

/** The new spec with its mutable fields reset to their old values, for comparison. */
function withOldMutableFields(
  claim: PersistentVolumeClaim,
  before: PersistentVolumeClaimSpec,
): PersistentVolumeClaimSpec {
  const { spec: resource = NO_SPEC, status } = claim
  const spec = before.storageClassName === undefined ? withoutClass(resource) : resource
  const named = before.volumeName ? spec : withField(spec, 'volumeName', spec.volumeName ? undefined : spec.volumeName)
  if (status?.phase !== 'Bound' || !spec.resources?.requests) return named
  const requests = { ...spec.resources.requests, storage: before.resources?.requests?.storage ?? '0' }
  const { volumeAttributesClassName: _, ...rest } = named
  const className = before.volumeAttributesClassName
  const resources = { ...spec.resources, requests }
  return { ...rest, resources, ...(className !== undefined && { volumeAttributesClassName: className }) }
}

const IMMUTABLE_ERROR =
  'spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims'

const specText = (spec: PersistentVolumeClaimSpec): string =>
  goJson(internalForm('PersistentVolumeClaimSpec', spec), ' ')

const isDefined = ([, value]: readonly [string, unknown]): boolean => value !== undefined

const omitUndefined = (spec: object): object => Object.fromEntries(Object.entries(spec).filter(isDefined))

const specChangedError = (before: PersistentVolumeClaimSpec, after: PersistentVolumeClaimSpec): FieldError =>
  forbidden('spec', `${IMMUTABLE_ERROR}\n${unifiedDiff(specText(before), specText(after))}`)

function validateSpecImmutable(claim: PersistentVolumeClaim, before: PersistentVolumeClaimSpec): readonly FieldError[] {
  const after = omitUndefined(withOldMutableFields(claim, before))
  return jsonEquals(after, before) ? NO_ERRORS : [specChangedError(before, after)]
}

const storageOf = ({ spec }: PersistentVolumeClaim): string => spec?.resources?.requests?.storage ?? '0'

/** The request can be lowered only while it stays above `status.capacity`. */
function validateNoShrink(claim: PersistentVolumeClaim, old: PersistentVolumeClaim): readonly FieldError[] {
  const requested = storageOf(claim)
  const isLess = compareAmounts(requested, storageOf(old)) < 0
  const capacity = old.status?.capacity?.storage ?? '0'
  return isLess && compareAmounts(requested, capacity) <= 0
    ? [forbidden('spec.resources.requests.storage', 'field can not be less than status.capacity')]
    : NO_ERRORS
}

const CLASS = 'spec.volumeAttributesClassName'

/** `volumeAttributesClassName` cannot be cleared once a class has been applied. */
function validateAttributesClassUpdate(
  { spec }: PersistentVolumeClaim,
  { spec: before, status: oldStatus }: PersistentVolumeClaim,
) {
  const after = spec?.volumeAttributesClassName
  const set = oldStatus?.currentVolumeAttributesClassName !== undefined
  if (!set || after || after === before?.volumeAttributesClassName) return NO_ERRORS
  const newValue = after === undefined ? 'nil' : 'empty string'
  return [
    forbidden(CLASS, `update to ${newValue} is forbidden when status.currentVolumeAttributesClassName is not nil`),
  ]
}

/** `storage` is the only native resource name allowed. */
const validateResource: Check<string> = (name, path) => {
  const errors = matchesFormat(qualifiedName)(name, path)
  return errors.length > 0 || !isNative(name) || name === 'storage' ? errors : [notSupported(path, name, ['storage'])]
}

const RESIZING = [
  'ControllerResizeInProgress',
  'ControllerResizeInfeasible',
  'NodeResizeInProgress',
  'NodeResizeInfeasible',
  'NodeResizePending',
]

const validateStatus = all<PersistentVolumeClaimStatus>(
  ifSet('capacity', eachEntry(validateBasicQuantity)),
  ifSet('allocatedResourceStatuses', (statuses, path) =>
    Object.keys(statuses)
      .sort()
      .flatMap((name) => [
        ...validateResource(name, path),
        ...(RESIZING.includes(statuses[name]!) ? NO_ERRORS : [notSupported(path, name, RESIZING)]),
      ]),
  ),
  ifSet('allocatedResources', (amounts, path) =>
    Object.keys(amounts)
      .sort()
      .flatMap((name) =>
        first(validateResource, () => validateBasicQuantity(amounts[name]!, `${path}[${name}]`))(name, path),
      ),
  ),
)

export function validateClaimUpdate(
  claim: PersistentVolumeClaim,
  old: PersistentVolumeClaim,
  subresource: string,
): readonly FieldError[] {
  if (subresource === 'status') return validateStatus(claim.status ?? {}, 'status')
  const before = old.spec ?? NO_SPEC
  return [
    ...validateClaim(claim),
    ...validateSpecImmutable(claim, before),
    ...validateNoShrink(claim, old),
    ...validateImmutableField('volumeMode', claim.spec?.volumeMode, before.volumeMode),
    ...validateAttributesClassUpdate(claim, old),
  ]
}

/** An unset `storageClassName` may only be set to the class in the annotation, if there is one. */
function validateAddedClass({ spec }: PersistentVolumeClaim, old: PersistentVolumeClaim): readonly FieldError[] {
  const { metadata, spec: before = NO_SPEC } = old
  const annotated = metadata.annotations?.[BETA_STORAGE_CLASS_ANNOTATION]
  const added = before.storageClassName === undefined ? spec?.storageClassName : undefined
  if (annotated === undefined || added === undefined || added === annotated) return NO_ERRORS
  return [specChangedError(before, { ...before, storageClassName: added })]
}

/** An update may drop the annotation only while it moves the class to `storageClassName`. */
export function validateClassAnnotation(
  claim: PersistentVolumeClaim,
  context: KindContext,
  subresource?: string,
): readonly FieldError[] {
  const old = subresource === '' && context.get<PersistentVolumeClaim>('persistentvolumeclaims', keyOf(claim))
  if (!old || context.isReplayingWith?.('ignored-beta-annotations')) return NO_ERRORS
  const before = old.metadata.annotations?.[BETA_STORAGE_CLASS_ANNOTATION] ?? ''
  const after = claim.metadata.annotations?.[BETA_STORAGE_CLASS_ANNOTATION] ?? ''
  const isMoved = after === '' && old.spec?.storageClassName === undefined && claim.spec?.storageClassName === before
  if (isMoved) return NO_ERRORS
  return [
    ...validateImmutableField(`metadata.annotations.${BETA_STORAGE_CLASS_ANNOTATION}`, after, before),
    ...validateAddedClass(claim, old),
  ]
}
