/**
 * Recognises kubefold's own documents, such as a Check or a Config, also if their `apiVersion` or `kind` has a mistake. Such a document
 * would otherwise pass as a custom resource or as the file of another tool, and nothing would run it. Other tools also have kinds named
 * Check or Config, so the less the `apiVersion` resembles that of kubefold, the more the other fields must prove.
 */
import { allServed } from '../../../api/schema-table.ts'
import { isMap, type JsonObject } from '../../../std/json-value.ts'
import { isMisspelling, isOneSlipFrom } from '../../../std/similar-name.ts'

const OWN_GROUP = 'kubefold'

export const OWN_API_VERSION = `${OWN_GROUP}/v1`

export const OWN_KINDS = ['Check', 'Config', 'Exploration', 'Figure', 'Promise', 'Snapshot'] as const

export type OwnKind = (typeof OWN_KINDS)[number]

/** The fields of a Config besides its type. The compiler checks that its schema has exactly these. */
const CONFIG_FIELDS = [
  'sources',
  'exclude',
  'confirm',
  'variables',
  'gitops',
  'cluster',
  'images',
  'traffic',
  'unbuiltImages',
  'lints',
  'ignore',
  'severity',
  'scenarios',
] as const

export type ConfigField = 'apiVersion' | 'kind' | (typeof CONFIG_FIELDS)[number]

/** Most expectations of a Check have one of these fields. */
const EXPECTATION_FIELDS: readonly string[] = [
  'always',
  'never',
  'sometimes',
  'eventually',
  'stable',
  'then',
  'converges',
  'steady',
  'generate',
]

const TYPE_FIELD = /^(?:apiVersion|kind)$/i

const hasAnyOf = (value: unknown, fields: readonly string[]): boolean =>
  isMap(value) && fields.some((field) => Object.hasOwn(value, field))

/** The value of a field whose key may be written in any case. */
const fieldOf = (object: JsonObject, field: string): unknown =>
  object[field] ?? Object.entries(object).find(([key]) => key.toLowerCase() === field.toLowerCase())?.[1]

/** Whether `spec.expect` is a list of expectations in kubefold's own language. */
function hasExpectations(object: JsonObject): boolean {
  const spec = fieldOf(object, 'spec')
  return isMap(spec) && Array.isArray(spec.expect) && spec.expect.some((one) => hasAnyOf(one, EXPECTATION_FIELDS))
}

function hasOnlyConfigFields(object: JsonObject): boolean {
  const fields = Object.keys(object).filter((field) => !TYPE_FIELD.test(field))
  return fields.length > 0 && fields.every((field) => CONFIG_FIELDS.some((known) => known === field))
}

/** For each kind, whether a document has the fields that are typical of it. */
const HAS_FIELDS_OF: Readonly<Record<OwnKind, (object: JsonObject) => boolean>> = {
  Check: (object) => hasAnyOf(fieldOf(object, 'spec'), ['expect', 'manifests', 'traffic', 'faults']),
  Config: hasOnlyConfigFields,
  Exploration: (object) => hasAnyOf(object, ['controller']),
  Figure: (object) => hasAnyOf(object, ['title']) && hasAnyOf(object, ['file', 'settings', 'clients', 'cluster']),
  Promise: (object) => hasAnyOf(object, ['title']) && hasAnyOf(object, ['mode', 'hints', 'attackHint']),
  // Only `kubefold snapshot` writes one.
  Snapshot: () => false,
}

/** The text of `apiVersion` or `kind`, under a key in any case. It is empty if there is none. */
function typeFieldOf(object: JsonObject, field: 'apiVersion' | 'kind'): string {
  const value = fieldOf(object, field)
  return typeof value === 'string' ? value : ''
}

/** `kubefold` for `Kubefold/v2`, `kubefold` and `kubefold-v1`. It is empty for `v1`. */
const groupIn = (apiVersion: string): string =>
  apiVersion
    .toLowerCase()
    .split('/')[0]!
    .replace(/(?:^|[ .:_-])v\d+\w*$/, '')

/** Whether the group is `kubefold`, perhaps with a typing error, or a domain with such a label, as `checks.kubefold.io` is. */
const resemblesOwnGroup = (group: string): boolean =>
  group.split('.').some((label) => label === OWN_GROUP || isOneSlipFrom(label, OWN_GROUP))

/** The kind of kubefold that `written` is, apart from its case, a plural or a typing error. */
function ownKindLike(written: string): OwnKind | undefined {
  const singular = written.toLowerCase().replace(/s$/, '')
  return OWN_KINDS.find((kind) => singular === kind.toLowerCase() || isMisspelling(written, kind))
}

/** Whether the text has an `apiVersion` or a `kind` like those of kubefold. Any other file need not be parsed to look for its documents. */
export function mayHaveOwnDocument(text: string): boolean {
  const values = Array.from(text.matchAll(/\b(?:apiVersion|kind)["']?\s*:\s*["']?([\w./-]+)/gi), (match) => match[1]!)
  const isLikeOwn = (value: string): boolean => resemblesOwnGroup(groupIn(value)) || ownKindLike(value) !== undefined
  return text.includes(`${OWN_GROUP}/`) || [...new Set(values)].some(isLikeOwn)
}

/**
 * Whether a document that does not parse is meant as a Check, judging by its `apiVersion`, its `kind` and whether it has a `spec`. A text
 * is empty if its field is missing.
 */
export function isMeantAsCheck(apiVersion: string, writtenKind: string, hasSpec: boolean): boolean {
  const group = groupIn(apiVersion)
  const kind = ownKindLike(writtenKind)
  if (group !== OWN_GROUP) return kind === 'Check' && !group.includes('.') && resemblesOwnGroup(group)
  // A Config may leave out its kind, but it has no `spec`.
  return writtenKind === '' ? hasSpec : kind === undefined || kind === 'Check'
}

/** What one of kubefold's documents is meant to be, and what is wrong with its type. */
export interface TypeDiagnosis {
  /** The kind that is meant. Undefined if only the `apiVersion` is that of kubefold. */
  readonly kind: OwnKind | undefined
  /** Empty if the type is right. */
  readonly wrongFields: readonly ('apiVersion' | 'kind')[]
}

function diagnosisAs(object: JsonObject, kind: OwnKind | undefined): TypeDiagnosis {
  // A Config may leave out both fields.
  const isWrong = (field: string, expected: string | undefined): boolean =>
    object[field] === undefined ? kind !== 'Config' : object[field] !== expected
  const expected = { apiVersion: OWN_API_VERSION, kind }
  return { kind, wrongFields: (['apiVersion', 'kind'] as const).filter((field) => isWrong(field, expected[field])) }
}

/** Undefined for a document that is not meant for kubefold, such as a custom resource of another project that is named Check. */
export function diagnoseOwnType(object: JsonObject): TypeDiagnosis | undefined {
  const group = groupIn(typeFieldOf(object, 'apiVersion'))
  const kind = ownKindLike(typeFieldOf(object, 'kind'))
  if (group === OWN_GROUP) {
    // No other kind has the `spec` of a Check, so that outweighs a `kind` that was copied from a Config or a Promise.
    if (HAS_FIELDS_OF.Check(object)) return diagnosisAs(object, 'Check')
    return diagnosisAs(object, kind ?? OWN_KINDS.find((candidate) => HAS_FIELDS_OF[candidate](object)))
  }
  if (!kind) return undefined
  // A similar group may be that of another tool, so both the kind and the fields must be those of kubefold.
  if (resemblesOwnGroup(group)) return HAS_FIELDS_OF[kind](object) ? diagnosisAs(object, kind) : undefined
  // A missing `apiVersion`, or one of Kubernetes itself, names no other tool. Only the expectations of a Check are proof enough then.
  const namesNoTool = group === '' || allServed().some((served) => served.group === group)
  return namesNoTool && kind === 'Check' && hasExpectations(object) ? diagnosisAs(object, kind) : undefined
}
