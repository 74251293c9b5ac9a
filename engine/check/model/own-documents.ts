/**
 * Recognises kubefold's own documents, such as a Check or a Config, also if their `apiVersion` or `kind` has a mistake. Such a document
 * would otherwise pass as a custom resource or as the file of another tool, and nothing would run it.
 */
import { isBuiltInGroup } from '../../diagnosis/manifests/groups.ts'
import { isMap, type JsonObject } from '../../std/json-value.ts'
import { isMisspelling, isOneSlipFrom } from '../../std/similar-name.ts'

const OWN_GROUP = 'kubefold'

export const OWN_API_VERSION = `${OWN_GROUP}/v1`

export const OWN_KINDS = ['Check', 'Config', 'Exploration', 'Figure', 'Promise', 'Snapshot'] as const

export type OwnKind = (typeof OWN_KINDS)[number]

const CONFIG_FIELDS: readonly string[] =
  'sources exclude confirm variables gitops cluster images traffic unbuiltImages lints ignore severity scenarios'.split(
    ' ',
  )

const TYPE_FIELD = /^(?:apiVersion|kind)$/i

const hasAnyOf = (value: unknown, fields: readonly string[]): boolean =>
  isMap(value) && fields.some((field) => Object.hasOwn(value, field))

/** Many tools have a `kind: Config`, and share a field or two with kubefold. */
function hasOnlyConfigFields(object: JsonObject): boolean {
  const fields = Object.keys(object).filter((field) => !TYPE_FIELD.test(field))
  return fields.length > 0 && fields.every((field) => CONFIG_FIELDS.includes(field))
}

/** For each kind, whether a document has the fields that are typical of it. */
const HAS_FIELDS_OF: Readonly<Record<OwnKind, (object: JsonObject) => boolean>> = {
  Check: ({ spec }) => hasAnyOf(spec, ['expect', 'manifests', 'traffic', 'faults']),
  Config: hasOnlyConfigFields,
  Exploration: (object) => hasAnyOf(object, ['controller']),
  Figure: (object) => hasAnyOf(object, ['title']) && hasAnyOf(object, ['file', 'settings', 'clients', 'cluster']),
  Promise: (object) => hasAnyOf(object, ['title']) && hasAnyOf(object, ['mode', 'hints', 'attackHint']),
  // Only `kubefold snapshot` writes one.
  Snapshot: () => false,
}

/** The text of `apiVersion` or `kind`, under a key in any case. It is empty if there is none. */
function typeFieldOf(object: JsonObject, field: 'apiVersion' | 'kind'): string {
  const value = object[field] ?? Object.entries(object).find(([key]) => key.toLowerCase() === field.toLowerCase())?.[1]
  return typeof value === 'string' ? value : ''
}

/** `kubefold` for `Kubefold/v2`, `kubefold` and `kubefold-v1`. It is empty for `v1`. */
const groupIn = (apiVersion: string): string =>
  apiVersion
    .toLowerCase()
    .split('/')[0]!
    .replace(/(?:^|[ .:_-])v\d+\w*$/, '')

const resemblesOwnGroup = (name: string): boolean => name === OWN_GROUP || isOneSlipFrom(name, OWN_GROUP)

/** The group of a CustomResourceDefinition must have a dot, so no custom resource has such an `apiVersion`. */
export const isOwnApiVersion = (apiVersion: string): boolean => {
  const group = groupIn(apiVersion)
  return !group.includes('.') && resemblesOwnGroup(group)
}

/** The kind of kubefold that `written` is, apart from its case, a plural or a typing error. */
function ownKindLike(written: string): OwnKind | undefined {
  const singular = written.toLowerCase().replace(/s$/, '')
  return OWN_KINDS.find((kind) => singular === kind.toLowerCase() || isMisspelling(written, kind))
}

/** Whether the text has an `apiVersion` or a `kind` like those of kubefold. Any other file need not be parsed to look for its documents. */
export function mayHaveOwnDocument(text: string): boolean {
  const values = Array.from(text.matchAll(/\b(?:apiVersion|kind)["']?\s*:\s*["']?([\w./-]+)/gi), (match) => match[1]!)
  const isLikeOwn = (value: string): boolean => isOwnApiVersion(value) || ownKindLike(value) !== undefined
  return text.includes(`${OWN_GROUP}/`) || [...new Set(values)].some(isLikeOwn)
}

export interface OwnType {
  /** The kind that is meant. Undefined if only the `apiVersion` is that of kubefold. */
  readonly kind: OwnKind | undefined
  readonly wrongFields: readonly ('apiVersion' | 'kind')[]
}

function ownTypeWith(object: JsonObject, kind: OwnKind | undefined): OwnType {
  // A Config may leave out both fields.
  const isWrong = (field: string, expected: string | undefined): boolean =>
    object[field] === undefined ? kind !== 'Config' : object[field] !== expected
  const expected = { apiVersion: OWN_API_VERSION, kind }
  return { kind, wrongFields: (['apiVersion', 'kind'] as const).filter((field) => isWrong(field, expected[field])) }
}

/** Undefined for a document that is not meant for kubefold, such as a custom resource of another project that is named Check. */
export function ownTypeOf(object: JsonObject): OwnType | undefined {
  const apiVersion = typeFieldOf(object, 'apiVersion')
  const kind = ownKindLike(typeFieldOf(object, 'kind'))
  if (isOwnApiVersion(apiVersion))
    return ownTypeWith(object, kind ?? OWN_KINDS.find((candidate) => HAS_FIELDS_OF[candidate](object)))
  if (!kind || !HAS_FIELDS_OF[kind](object)) return undefined
  const group = groupIn(apiVersion)
  const mayBeCustomResource =
    group.includes('.') && !isBuiltInGroup(group, kind) && !resemblesOwnGroup(group.split('.')[0]!)
  return mayBeCustomResource ? undefined : ownTypeWith(object, kind)
}
