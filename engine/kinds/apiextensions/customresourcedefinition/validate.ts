/**
 * Validation of CustomResourceDefinitions. Errors in fields that all versions share are reported at the top level of
 * the spec, where upstream's internal type keeps them.
 *
 * Upstream: staging/src/k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go
 * Left out: checking that printer column and scale paths exist in the schema.
 */

import { hasCondition } from '../../../api/custom/conditions.ts'
import { selectable } from '../../../api/custom/selectable.ts'
import { equalJson } from '../../../api/equal.ts'
import type { Problem } from '../../../api/problem.ts'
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
  FINE,
  filled,
  first,
  itemsOf,
  like,
  must,
  need,
  oneOf,
} from '../../../api/validate/check.ts'
import { dns1035Label, dnsSubdomain } from '../../../api/validate/formats.ts'
import { forbidden, invalid, required } from '../../../api/validate/problems.ts'
import { reviewVersions, webhookClient } from '../../../api/validate/webhook-clients.ts'
import { ONLY_AT_ROOT, printedSchema, printedVersion, saysTooMuch } from './inside.ts'
import { schemaProblems } from './schema.ts'
import { below } from './structural.ts'

const label = like(dns1035Label)

const mixedCase: Check<string> = (name, path) =>
  dns1035Label(name.toLowerCase()).map((detail) =>
    invalid(path, name, `may have mixed case, but should otherwise match: ${detail}`),
  )

const names = all<CustomResourceDefinitionNames>(
  need('plural'),
  need('singular'),
  need('kind'),
  need('listKind'),
  filled('plural', label),
  filled('singular', label),
  filled('kind', mixedCase),
  filled('listKind', mixedCase),
  filled('shortNames', each(label)),
  ({ kind, listKind }, path) =>
    kind && kind === listKind
      ? [invalid(child(path, 'listKind'), listKind, 'kind and listKind may not be the same')]
      : FINE,
  filled('categories', each(label)),
)

const COLUMN_TYPES = ['boolean', 'date', 'integer', 'number', 'string']
const COLUMN_FORMATS = ['byte', 'date', 'date-time', 'double', 'float', 'int32', 'int64', 'password']

const among = (list: readonly string[]): Check<string> =>
  must((value) => list.includes(value), `must be one of ${list.join(',')}`)

const simplePath: Check<string> = must((path) => path.startsWith('.'), 'must be a simple json path starting with .')

const column: Check<CustomResourceColumnDefinition> = (value, path) => [
  ...need<CustomResourceColumnDefinition, 'name'>('name')(value, path),
  ...need<CustomResourceColumnDefinition, 'type'>(
    'type',
    among(COLUMN_TYPES),
    `must be one of ${COLUMN_TYPES}`,
  )(value, path),
  ...filled<CustomResourceColumnDefinition, 'format'>('format', among(COLUMN_FORMATS))(value, path),
  ...(value.jsonPath ? simplePath(value.jsonPath, child(path, 'JSONPath')) : [required(child(path, 'JSONPath'))]),
]

const under = (part: string): Check<string> =>
  first(
    simplePath,
    must((path) => path.startsWith(`.${part}.`), `should be a json path under .${part}`),
  )

const scale = all<CustomResourceSubresourceScale>(
  need('specReplicasPath', under('spec')),
  need('statusReplicasPath', under('status')),
  filled('labelSelectorPath', simplePath),
)

type Version = CustomResourceDefinitionVersion

/** A per-version field, with its error paths when it is shared and when it is not. */
interface Part {
  readonly field: keyof Version
  readonly shared: string
  readonly own: string
  readonly check: (version: Version, path: string) => readonly Problem[]
}

const ONLY_OBJECT =
  'only "object" is allowed as the type at the root of the schema if the status subresource is enabled'

function schemaOf({ schema, subresources }: Version, path: string): readonly Problem[] {
  const root = schema?.openAPIV3Schema
  if (!root) return FINE
  const tooMuch = subresources?.status === undefined ? undefined : saysTooMuch(root)
  return [
    ...(tooMuch === 'type' ? [invalid(`${path}.type`, root.type ?? '', ONLY_OBJECT)] : FINE),
    ...(tooMuch === 'field' ? [invalid(path, printedSchema(root), ONLY_AT_ROOT)] : FINE),
    ...schemaProblems(root, path),
  ]
}

const PARTS: readonly Part[] = [
  {
    field: 'schema',
    shared: 'validation.openAPIV3Schema',
    own: 'schema.openAPIV3Schema',
    check: schemaOf,
  },
  {
    field: 'subresources',
    shared: 'subresources',
    own: 'subresources',
    check: ({ subresources }, path) => (subresources?.scale ? scale(subresources.scale, `${path}.scale`) : FINE),
  },
  {
    field: 'additionalPrinterColumns',
    shared: 'additionalPrinterColumns',
    own: 'additionalPrinterColumns',
    check: ({ additionalPrinterColumns }, path) => each(column)(itemsOf(additionalPrinterColumns), path),
  },
  {
    field: 'selectableFields',
    shared: 'selectableFields',
    own: 'selectableFields',
    check: (version, path) => (version.selectableFields?.length ? selectable(version, path) : FINE),
  },
]

const NO_SCHEMA = 'may only be set when `version.schema.openAPIV3Schema` is not included'
const NO_SHARED_SCHEMA = 'may only be set when validations.schema is included'

/** Selectable fields need a schema at the same level: shared or per version. */
const checked = (part: Part, one: Version, path: string, beside: readonly Part[], said: string): readonly Problem[] =>
  part.field === 'selectableFields' && one.selectableFields?.length && !beside.some(({ field }) => field === 'schema')
    ? [invalid(path, '', said)]
    : part.check(one, path)

const isShared = ({ field }: Part, [first, ...others]: readonly Version[]): boolean =>
  others.every((other) => equalJson(first![field], other[field]))

const DEPRECATED_ONLY = 'can only be set for deprecated versions'

const LONGEST_WARNING = 256

/** The warning is sent in an HTTP header, so it must be short and printable. */
function warningProblems({ deprecated, deprecationWarning: text }: Version, path: string): readonly Problem[] {
  if (text === undefined) return FINE
  if (!deprecated) return [invalid(path, text, DEPRECATED_ONLY)]
  const odd = [...text].findIndex((letter) => /[\p{C}\p{Zl}\p{Zp}]|(?! )\p{Zs}/u.test(letter))
  const details = [
    ...(text.length > LONGEST_WARNING ? [`must be <= ${LONGEST_WARNING} characters long`] : []),
    ...(text === '' ? ['must not be an empty string'] : []),
    ...(odd < 0 ? [] : [`must only contain printable UTF-8 characters; non-printable character found at index ${odd}`]),
  ]
  return details.map((detail) => invalid(path, text, detail))
}

const version = (value: Version, path: string, own: readonly Part[]): readonly Problem[] => [
  ...label(value.name ?? '', `${path}.name`),
  ...warningProblems(value, `${path}.deprecationWarning`),
  ...own.flatMap((part) => checked(part, value, `${path}.${part.own}`, own, NO_SCHEMA)),
]

/** Converts versions to their internal form, which omits the shared fields. */
function printed(versions: readonly Version[], shared: readonly Part[]): readonly object[] {
  const common = shared.map(({ field }) => field)
  return versions.map((one) => {
    const own = Object.entries(one ?? {}).filter(([name]) => !common.includes(name as keyof Version))
    return printedVersion(Object.fromEntries(own) as Version)
  })
}

function storage(
  given: CustomResourceDefinitionSpec['versions'],
  path: string,
  shared: readonly Part[],
): readonly Problem[] {
  const versions = itemsOf(given)
  const quoted = given ? printed(versions, shared) : null
  const isUnique = new Set(versions.map(({ name }) => name)).size === versions.length
  return [
    ...(isUnique ? FINE : [invalid(path, quoted, 'must contain unique version names')]),
    ...(versions.filter((one) => one.storage).length === 1
      ? FINE
      : [invalid(path, quoted, 'must have exactly one version marked as storage version')]),
  ]
}

const NO_WEBHOOK = 'should not be set when strategy is not set to Webhook'

const conversion: Check<CustomResourceConversion> = ({ strategy, webhook }, path) => {
  const client = child(path, 'webhookClientConfig')
  const reviews = child(path, 'conversionReviewVersions')
  const wrong = strategy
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
    ...wrong,
    ...(webhook?.clientConfig ? [forbidden(client, NO_WEBHOOK)] : FINE),
    ...(webhook?.conversionReviewVersions?.length ? [forbidden(reviews, NO_WEBHOOK)] : FINE),
  ]
}

const NO_PRUNING =
  'cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead'

const hasDefaults = (schema: JSONSchemaProps): boolean =>
  schema.default !== undefined || below(schema).some(([, inner]) => hasDefaults(inner))

/** `preserveUnknownFields` rules out defaults and conversion. */
function keepingProblems(
  { versions, conversion: how, preserveUnknownFields }: CustomResourceDefinitionSpec,
  path: string,
) {
  const schemas = itemsOf(versions).map((one) => one.schema?.openAPIV3Schema)
  const withDefaults = preserveUnknownFields && schemas.some((schema) => schema && hasDefaults(schema))
  const converts = preserveUnknownFields && how?.strategy !== undefined && how.strategy !== 'None'
  return {
    defaults: withDefaults ? [invalid(`${path}.preserveUnknownFields`, true, NO_DEFAULTS)] : FINE,
    conversion: converts ? [invalid(`${path}.conversion.strategy`, how.strategy, NO_CONVERSION)] : FINE,
  }
}

const NO_DEFAULTS = 'must be false in order to use defaults in the schema'
const NO_CONVERSION = 'must be None if spec.preserveUnknownFields is true'

const group = first<string>(
  like(dnsSubdomain),
  must((name) => name.includes('.'), 'should be a domain with at least one dot'),
)

const spec: Check<CustomResourceDefinitionSpec> = (value, path) => {
  const versions = itemsOf(value.versions)
  const shared = versions.length === 0 ? [] : PARTS.filter((part) => isShared(part, versions))
  const own = PARTS.filter((part) => !shared.includes(part))
  const keeping = keepingProblems(value, path)
  return [
    ...need<CustomResourceDefinitionSpec, 'group'>('group', group)(value, path),
    ...need<CustomResourceDefinitionSpec, 'scope'>('scope', oneOf('Cluster', 'Namespaced'))(value, path),
    ...versions.flatMap((one, index) =>
      one.schema?.openAPIV3Schema ? FINE : [required(`${path}.versions[${index}].schema.openAPIV3Schema`)],
    ),
    ...keeping.defaults,
    ...versions.flatMap((one, index) => version(one, `${path}.versions[${index}]`, own)),
    ...storage(value.versions, `${path}.versions`, shared),
    ...(versions.length > 0 && versions[0]!.name ? label(versions[0]!.name, `${path}.version`) : FINE),
    ...names(value.names ?? {}, `${path}.names`),
    ...shared.flatMap((part) => checked(part, versions[0]!, `${path}.${part.shared}`, shared, NO_SHARED_SCHEMA)),
    ...keeping.conversion,
    ...(value.conversion ? conversion(value.conversion, `${path}.conversion`) : FINE),
  ]
}

const NAMED = 'must be spec.names.plural+"."+spec.group'

/** The name must be `<plural>.<group>`, which also rules out `generateName`. */
function named({ metadata, spec }: CustomResourceDefinition): readonly Problem[] {
  const wanted = `${spec?.names?.plural ?? ''}.${spec?.group ?? ''}`
  return (['generateName', 'name'] as const).flatMap((field) => {
    const name = metadata[field]
    return !name || name === wanted ? FINE : [invalid(`metadata.${field}`, name, NAMED)]
  })
}

const migrationNeeded = (name: string): string =>
  `missing from spec.versions; ${name} was previously a storage version, and must remain in spec.versions until a storage ` +
  `migration ensures no data remains persisted in ${name} and removes ${name} from status.storedVersions`

/** A version cannot be removed while objects may still be stored in it. */
function stored({ spec, status }: CustomResourceDefinition): readonly Problem[] {
  const path = 'status.storedVersions'
  const versions = itemsOf(status?.storedVersions)
  const known = itemsOf(spec?.versions).map(({ name }) => name)
  // Upstream consumes each stored version once, so a duplicate name counts as missing.
  const unstored = itemsOf(spec?.versions).filter(
    ({ name, storage: isStored }, index) => isStored && (!versions.includes(name) || known.indexOf(name) < index),
  )
  if (versions.length === 0) return [invalid(path, null, 'must have at least one stored version')]
  return [
    ...versions.flatMap((name, index) =>
      known.includes(name) ? FINE : [invalid(`${path}[${index}]`, name, migrationNeeded(name))],
    ),
    ...unstored.map(({ name }) => invalid(path, versions, `must have the storage version ${name}`)),
  ]
}

const wanted = (definition: CustomResourceDefinition): readonly Problem[] =>
  spec(definition.spec ?? ({} as CustomResourceDefinitionSpec), 'spec')

const APPROVED = 'api-approved.kubernetes.io'
const ASK = 'see https://github.com/kubernetes/enhancements/pull/1111'
const BY_WHOM = 'with either a URL or a reason starting with "unapproved"'

const approval = ({ metadata: { annotations } }: CustomResourceDefinition): string => annotations?.[APPROVED] ?? ''

/** Groups under k8s.io and kubernetes.io require the approval annotation. */
function approved(definition: CustomResourceDefinition): readonly Problem[] {
  if (!/(^|\.)(k8s|kubernetes)\.io$/.test(definition.spec?.group ?? '')) return FINE
  const said = approval(definition)
  const field = `metadata.annotations[${APPROVED}]`
  const must = `protected groups must have approval annotation "${APPROVED}"`
  if (said === '') return [required(field, `${must}, ${ASK}`)]
  return /^(unapproved|https?:\/\/[^/]+)/.test(said) ? FINE : [invalid(field, said, `${must} ${BY_WHOM}, ${ASK}`)]
}

const pruned = ({ spec }: CustomResourceDefinition): readonly Problem[] =>
  spec?.preserveUnknownFields ? [invalid('spec.preserveUnknownFields', true, NO_PRUNING)] : FINE

export const validateDefinition = (definition: CustomResourceDefinition): readonly Problem[] => [
  ...named(definition),
  ...wanted(definition),
  ...stored(definition),
  ...approved(definition),
  ...pruned(definition),
]

type Read = (spec: CustomResourceDefinitionSpec) => unknown

const GROUP: readonly (readonly [field: string, Read])[] = [
  ['spec.group', ({ group }) => group],
  ['spec.names.plural', ({ names }) => names?.plural],
]

/** Immutable once the CRD is Established. */
const ESTABLISHED: typeof GROUP = [
  ['spec.scope', ({ scope }) => scope],
  ['spec.names.kind', ({ names }) => names?.kind],
]

const unchanged = (definition: CustomResourceDefinition, old: CustomResourceDefinition): readonly Problem[] =>
  [...(hasCondition(old, 'Established') ? ESTABLISHED : []), ...GROUP].flatMap(([field, read]) =>
    read(definition.spec ?? {}) === read(old.spec)
      ? FINE
      : [invalid(field, read(definition.spec ?? {}) ?? '', 'field is immutable')],
  )

export const validateDefinitionUpdate = (
  definition: CustomResourceDefinition,
  old: CustomResourceDefinition,
  subresource: string,
): readonly Problem[] =>
  subresource === 'status'
    ? FINE
    : [
        ...wanted(definition),
        ...unchanged(definition, old),
        ...stored(definition),
        ...approved(definition),
        ...(old.spec?.preserveUnknownFields ? FINE : pruned(definition)),
      ]
