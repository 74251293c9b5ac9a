/**
 * Validation of CustomResourceDefinitions. Errors in fields that all versions share are reported at the top level of the spec, where
 * upstream's internal type keeps them.
 *
 * Upstream: staging/src/k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go
 * Left out: checking that printer column and scale paths exist in the schema.
 */

import { hasCondition } from '../../../api/custom/conditions.ts'
import { validateSelectableFields } from '../../../api/custom/selectable.ts'
import type { FieldError } from '../../../api/field-error.ts'
import type {
  CustomResourceColumnDefinition,
  CustomResourceConversion,
  CustomResourceDefinition,
  CustomResourceDefinitionNames,
  CustomResourceDefinitionSpec,
  CustomResourceDefinitionVersion,
  CustomResourceSubresourceScale,
  JSONSchemaProps,
} from '../../../api/types.generated.ts'
import {
  all,
  type Check,
  child,
  each,
  first,
  ifNotEmpty,
  itemsOf,
  matchesFormat,
  must,
  NO_ERRORS,
  oneOf,
  requiredField,
} from '../../../api/validate/check.ts'
import { forbidden, invalid, required } from '../../../api/validate/field-errors.ts'
import { dns1035Label, dnsSubdomain } from '../../../api/validate/formats.ts'
import { reviewVersions, webhookClient } from '../../../api/validate/webhook-clients.ts'
import { jsonEquals } from '../../../std/json-value.ts'
import { findDisallowedAtRoot, ONLY_AT_ROOT, toInternalSchema, toInternalVersion } from './internal-types.ts'
import { subschemasOf } from './structural.ts'
import { validateSchema } from './validate-schema.ts'

const validateLabel = matchesFormat(dns1035Label)

const validateMixedCase: Check<string> = (name, path) =>
  dns1035Label(name.toLowerCase()).map((detail) =>
    invalid(path, name, `may have mixed case, but should otherwise match: ${detail}`),
  )

const validateNames = all<CustomResourceDefinitionNames>(
  requiredField('plural'),
  requiredField('singular'),
  requiredField('kind'),
  requiredField('listKind'),
  ifNotEmpty('plural', validateLabel),
  ifNotEmpty('singular', validateLabel),
  ifNotEmpty('kind', validateMixedCase),
  ifNotEmpty('listKind', validateMixedCase),
  ifNotEmpty('shortNames', each(validateLabel)),
  ({ kind, listKind }, path) =>
    kind && kind === listKind
      ? [invalid(child(path, 'listKind'), listKind, 'kind and listKind may not be the same')]
      : NO_ERRORS,
  ifNotEmpty('categories', each(validateLabel)),
)

const COLUMN_TYPES = ['boolean', 'date', 'integer', 'number', 'string']
const COLUMN_FORMATS = ['byte', 'date', 'date-time', 'double', 'float', 'int32', 'int64', 'password']

const validateOneOf = (list: readonly string[]): Check<string> =>
  must((value) => list.includes(value), `must be one of ${list.join(',')}`)

const validateSimplePath: Check<string> = must(
  (path) => path.startsWith('.'),
  'must be a simple json path starting with .',
)

const validateColumn: Check<CustomResourceColumnDefinition> = (value, path) => [
  ...requiredField<CustomResourceColumnDefinition, 'name'>('name')(value, path),
  ...requiredField<CustomResourceColumnDefinition, 'type'>(
    'type',
    validateOneOf(COLUMN_TYPES),
    `must be one of ${COLUMN_TYPES}`,
  )(value, path),
  ...ifNotEmpty<CustomResourceColumnDefinition, 'format'>('format', validateOneOf(COLUMN_FORMATS))(value, path),
  ...(value.jsonPath
    ? validateSimplePath(value.jsonPath, child(path, 'JSONPath'))
    : [required(child(path, 'JSONPath'))]),
]

/** Validates a JSON path that must point below `.spec` or `.status`, as `part` says. */
const validatePathUnder = (part: string): Check<string> =>
  first(
    validateSimplePath,
    must((path) => path.startsWith(`.${part}.`), `should be a json path under .${part}`),
  )

const validateScale = all<CustomResourceSubresourceScale>(
  requiredField('specReplicasPath', validatePathUnder('spec')),
  requiredField('statusReplicasPath', validatePathUnder('status')),
  ifNotEmpty(
    'labelSelectorPath',
    first(
      validateSimplePath,
      must((path) => /^\.(spec|status)\./.test(path), 'should be a json path under either .spec or .status'),
    ),
  ),
)

type Version = CustomResourceDefinitionVersion

/** A per-version field, with its error paths when it is shared and when it is not. */
interface VersionField {
  readonly field: keyof Version
  readonly shared: string
  readonly own: string
  readonly check: (version: Version, path: string) => readonly FieldError[]
}

const ONLY_OBJECT =
  'only "object" is allowed as the type at the root of the schema if the status subresource is enabled'

/** Validates the OpenAPI schema of one version. */
function validateVersionSchema({ schema, subresources }: Version, path: string): readonly FieldError[] {
  const root = schema?.openAPIV3Schema
  if (!root) return NO_ERRORS
  const disallowed = subresources?.status === undefined ? undefined : findDisallowedAtRoot(root)
  return [
    ...(disallowed === 'type' ? [invalid(`${path}.type`, root.type ?? '', ONLY_OBJECT)] : NO_ERRORS),
    ...(disallowed === 'field' ? [invalid(path, toInternalSchema(root), ONLY_AT_ROOT)] : NO_ERRORS),
    ...validateSchema(root, path),
  ]
}

const VERSION_FIELDS: readonly VersionField[] = [
  {
    field: 'schema',
    shared: 'validation.openAPIV3Schema',
    own: 'schema.openAPIV3Schema',
    check: validateVersionSchema,
  },
  {
    field: 'subresources',
    shared: 'subresources',
    own: 'subresources',
    check: ({ subresources }, path) =>
      subresources?.scale ? validateScale(subresources.scale, `${path}.scale`) : NO_ERRORS,
  },
  {
    field: 'additionalPrinterColumns',
    shared: 'additionalPrinterColumns',
    own: 'additionalPrinterColumns',
    check: ({ additionalPrinterColumns }, path) => each(validateColumn)(itemsOf(additionalPrinterColumns), path),
  },
  {
    field: 'selectableFields',
    shared: 'selectableFields',
    own: 'selectableFields',
    check: (version, path) => (version.selectableFields?.length ? validateSelectableFields(version, path) : NO_ERRORS),
  },
]

const NO_SCHEMA = 'may only be set when `version.schema.openAPIV3Schema` is not included'
const NO_SHARED_SCHEMA = 'may only be set when validations.schema is included'

/** Selectable fields need a schema at the same level: shared or per version. */
const validateVersionField = (
  part: VersionField,
  crdVersion: Version,
  path: string,
  siblings: readonly VersionField[],
  text: string,
): readonly FieldError[] =>
  part.field === 'selectableFields' &&
  crdVersion.selectableFields?.length &&
  !siblings.some(({ field }) => field === 'schema')
    ? [invalid(path, '', text)]
    : part.check(crdVersion, path)

const isShared = ({ field }: VersionField, [first, ...others]: readonly Version[]): boolean =>
  others.every((other) => jsonEquals(first![field], other[field]))

const DEPRECATED_ONLY = 'can only be set for deprecated versions'

const MAX_WARNING_LENGTH = 256

/** The warning is sent in an HTTP header, so it must be short and printable. */
function validateDeprecationWarning(
  { deprecated, deprecationWarning: text }: Version,
  path: string,
): readonly FieldError[] {
  if (text === undefined) return NO_ERRORS
  if (!deprecated) return [invalid(path, text, DEPRECATED_ONLY)]
  const unprintableAt = [...text].findIndex((char) => /[\p{C}\p{Zl}\p{Zp}]|(?! )\p{Zs}/u.test(char))
  const details = [
    ...(text.length > MAX_WARNING_LENGTH ? [`must be <= ${MAX_WARNING_LENGTH} characters long`] : []),
    ...(text === '' ? ['must not be an empty string'] : []),
    ...(unprintableAt < 0
      ? []
      : [`must only contain printable UTF-8 characters; non-printable character found at index ${unprintableAt}`]),
  ]
  return details.map((detail) => invalid(path, text, detail))
}

const validateVersion = (value: Version, path: string, own: readonly VersionField[]): readonly FieldError[] => [
  ...validateLabel(value.name ?? '', `${path}.name`),
  ...validateDeprecationWarning(value, `${path}.deprecationWarning`),
  ...own.flatMap((part) => validateVersionField(part, value, `${path}.${part.own}`, own, NO_SCHEMA)),
]

/** Converts versions to their internal form, which omits the shared fields. */
function toInternalVersions(versions: readonly Version[], shared: readonly VersionField[]): readonly object[] {
  const common = shared.map(({ field }) => field)
  return versions.map((crdVersion) => {
    const own = Object.entries(crdVersion ?? {}).filter(([name]) => !common.includes(name as keyof Version))
    return toInternalVersion(Object.fromEntries(own) as Version)
  })
}

/** Validates `spec.versions`, of which exactly one must be the storage version. */
function validateStorageVersion(
  specified: CustomResourceDefinitionSpec['versions'],
  path: string,
  shared: readonly VersionField[],
): readonly FieldError[] {
  const versions = itemsOf(specified)
  const quoted = specified ? toInternalVersions(versions, shared) : null
  const isUnique = new Set(versions.map(({ name }) => name)).size === versions.length
  return [
    ...(isUnique ? NO_ERRORS : [invalid(path, quoted, 'must contain unique version names')]),
    ...(versions.filter((crdVersion) => crdVersion.storage).length === 1
      ? NO_ERRORS
      : [invalid(path, quoted, 'must have exactly one version marked as storage version')]),
  ]
}

const NO_WEBHOOK = 'should not be set when strategy is not set to Webhook'

const validateConversion: Check<CustomResourceConversion> = ({ strategy, webhook }, path) => {
  const client = child(path, 'webhookClientConfig')
  const reviews = child(path, 'conversionReviewVersions')
  const strategyErrors = strategy
    ? oneOf('None', 'Webhook')(strategy, child(path, 'strategy'))
    : [required(child(path, 'strategy'))]
  if (strategy === 'Webhook')
    return [
      ...(webhook?.clientConfig
        ? webhookClient(webhook.clientConfig, client)
        : [required(client, 'required when strategy is set to Webhook')]),
      ...reviewVersions(webhook?.conversionReviewVersions ?? [], reviews),
    ]
  return [
    ...strategyErrors,
    ...(webhook?.clientConfig ? [forbidden(client, NO_WEBHOOK)] : NO_ERRORS),
    ...(webhook?.conversionReviewVersions?.length ? [forbidden(reviews, NO_WEBHOOK)] : NO_ERRORS),
  ]
}

const NO_PRUNING =
  'cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead'

const hasDefaults = (schema: JSONSchemaProps): boolean =>
  schema.default !== undefined || subschemasOf(schema).some(([, inner]) => hasDefaults(inner))

/** `preserveUnknownFields` rules out defaults and conversion. */
function validatePreserveUnknownFields(
  { versions, conversion: how, preserveUnknownFields }: CustomResourceDefinitionSpec,
  path: string,
) {
  const schemas = itemsOf(versions).map((crdVersion) => crdVersion.schema?.openAPIV3Schema)
  const withDefaults = preserveUnknownFields && schemas.some((schema) => schema && hasDefaults(schema))
  const converts = preserveUnknownFields && how?.strategy !== undefined && how.strategy !== 'None'
  return {
    defaults: withDefaults ? [invalid(`${path}.preserveUnknownFields`, true, NO_DEFAULTS)] : NO_ERRORS,
    conversion: converts ? [invalid(`${path}.conversion.strategy`, how.strategy, NO_CONVERSION)] : NO_ERRORS,
  }
}

const NO_DEFAULTS = 'must be false in order to use defaults in the schema'
const NO_CONVERSION = 'must be None if spec.preserveUnknownFields is true'

const validateGroup = first<string>(
  matchesFormat(dnsSubdomain),
  must((name) => name.includes('.'), 'should be a domain with at least one dot'),
)

const validateSpec: Check<CustomResourceDefinitionSpec> = (value, path) => {
  const versions = itemsOf(value.versions)
  const shared = versions.length === 0 ? [] : VERSION_FIELDS.filter((part) => isShared(part, versions))
  const own = VERSION_FIELDS.filter((part) => !shared.includes(part))
  const preserveErrors = validatePreserveUnknownFields(value, path)
  return [
    ...requiredField<CustomResourceDefinitionSpec, 'group'>('group', validateGroup)(value, path),
    ...requiredField<CustomResourceDefinitionSpec, 'scope'>('scope', oneOf('Cluster', 'Namespaced'))(value, path),
    ...versions.flatMap((crdVersion, index) =>
      crdVersion.schema?.openAPIV3Schema ? NO_ERRORS : [required(`${path}.versions[${index}].schema.openAPIV3Schema`)],
    ),
    ...preserveErrors.defaults,
    ...versions.flatMap((crdVersion, index) => validateVersion(crdVersion, `${path}.versions[${index}]`, own)),
    ...validateStorageVersion(value.versions, `${path}.versions`, shared),
    ...(versions.length > 0 && versions[0]!.name ? validateLabel(versions[0]!.name, `${path}.version`) : NO_ERRORS),
    ...validateNames(value.names ?? {}, `${path}.names`),
    ...shared.flatMap((part) =>
      validateVersionField(part, versions[0]!, `${path}.${part.shared}`, shared, NO_SHARED_SCHEMA),
    ),
    ...preserveErrors.conversion,
    ...(value.conversion ? validateConversion(value.conversion, `${path}.conversion`) : NO_ERRORS),
  ]
}

const NAMED = 'must be spec.names.plural+"."+spec.group'

/** The name must be `<plural>.<group>`, which also rules out `generateName`. */
function validateName({ metadata, spec }: CustomResourceDefinition): readonly FieldError[] {
  const desired = `${spec?.names?.plural ?? ''}.${spec?.group ?? ''}`
  return (['generateName', 'name'] as const).flatMap((field) => {
    const name = metadata[field]
    return !name || name === desired ? NO_ERRORS : [invalid(`metadata.${field}`, name, NAMED)]
  })
}

const migrationNeeded = (name: string): string =>
  `missing from spec.versions; ${name} was previously a storage version, and must remain in spec.versions until a storage ` +
  `migration ensures no data remains persisted in ${name} and removes ${name} from status.storedVersions`

/** A version cannot be removed while objects may still be stored in it. */
function validateStoredVersions({ spec, status }: CustomResourceDefinition): readonly FieldError[] {
  const path = 'status.storedVersions'
  const versions = itemsOf(status?.storedVersions)
  const declared = itemsOf(spec?.versions).map(({ name }) => name)
  // Upstream consumes each stored version once, so a duplicate name counts as missing.
  const unstored = itemsOf(spec?.versions).filter(
    ({ name, storage: isStored }, index) => isStored && (!versions.includes(name) || declared.indexOf(name) < index),
  )
  if (versions.length === 0) return [invalid(path, null, 'must have at least one stored version')]
  return [
    ...versions.flatMap((name, index) =>
      declared.includes(name) ? NO_ERRORS : [invalid(`${path}[${index}]`, name, migrationNeeded(name))],
    ),
    ...unstored.map(({ name }) => invalid(path, versions, `must have the storage version ${name}`)),
  ]
}

/** Validates the spec of a CRD. */
const validateDefinitionSpec = (definition: CustomResourceDefinition): readonly FieldError[] =>
  validateSpec(definition.spec ?? ({} as CustomResourceDefinitionSpec), 'spec')

const APPROVED = 'api-approved.kubernetes.io'
const SEE_KEP = 'see https://github.com/kubernetes/enhancements/pull/1111'
const APPROVAL_FORMAT = 'with either a URL or a reason starting with "unapproved"'

const approval = ({ metadata: { annotations } }: CustomResourceDefinition): string => annotations?.[APPROVED] ?? ''

/** Groups under k8s.io and kubernetes.io require the approval annotation. */
function validateApproval(definition: CustomResourceDefinition): readonly FieldError[] {
  if (!/(^|\.)(k8s|kubernetes)\.io$/.test(definition.spec?.group ?? '')) return NO_ERRORS
  const text = approval(definition)
  const field = `metadata.annotations[${APPROVED}]`
  const must = `protected groups must have approval annotation "${APPROVED}"`
  if (text === '') return [required(field, `${must}, ${SEE_KEP}`)]
  return /^(unapproved|https?:\/\/[^/]+)/.test(text)
    ? NO_ERRORS
    : [invalid(field, text, `${must} ${APPROVAL_FORMAT}, ${SEE_KEP}`)]
}

const validatePruning = ({ spec }: CustomResourceDefinition): readonly FieldError[] =>
  spec?.preserveUnknownFields ? [invalid('spec.preserveUnknownFields', true, NO_PRUNING)] : NO_ERRORS

export const validateDefinition = (definition: CustomResourceDefinition): readonly FieldError[] => [
  ...validateName(definition),
  ...validateDefinitionSpec(definition),
  ...validateStoredVersions(definition),
  ...validateApproval(definition),
  ...validatePruning(definition),
]

type Read = (spec: CustomResourceDefinitionSpec) => unknown

const IMMUTABLE_FIELDS: readonly (readonly [field: string, Read])[] = [
  ['spec.group', ({ group }) => group],
  ['spec.names.plural', ({ names }) => names?.plural],
]

/** Immutable once the CRD is Established. */
const IMMUTABLE_WHEN_ESTABLISHED: typeof IMMUTABLE_FIELDS = [
  ['spec.scope', ({ scope }) => scope],
  ['spec.names.kind', ({ names }) => names?.kind],
]

const validateImmutableFields = (
  definition: CustomResourceDefinition,
  old: CustomResourceDefinition,
): readonly FieldError[] =>
  [...(hasCondition(old, 'Established') ? IMMUTABLE_WHEN_ESTABLISHED : []), ...IMMUTABLE_FIELDS].flatMap(
    ([field, read]) =>
      read(definition.spec ?? {}) === read(old.spec)
        ? NO_ERRORS
        : [invalid(field, read(definition.spec ?? {}) ?? '', 'field is immutable')],
  )

export const validateDefinitionUpdate = (
  definition: CustomResourceDefinition,
  old: CustomResourceDefinition,
  subresource: string,
): readonly FieldError[] =>
  subresource === 'status'
    ? NO_ERRORS
    : [
        ...validateDefinitionSpec(definition),
        ...validateImmutableFields(definition, old),
        ...validateStoredVersions(definition),
        ...validateApproval(definition),
        ...(old.spec?.preserveUnknownFields ? NO_ERRORS : validatePruning(definition)),
      ]
