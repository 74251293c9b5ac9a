/**
 * Decodes a custom resource: metadata strictly, and the rest by pruning and defaulting. Value types are validated
 * later.
 *
 * Upstream: staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/customresource_handler.go
 * (unstructuredSchemaCoercer)
 */
import { type Duplicates, withPlainNumbers } from '../../std/json.ts'
import { type Decoded, decode, type FieldValidation } from '../decode.ts'
import type { Draft } from '../object.ts'
import type { CustomKind } from '../schema.ts'
import { filled } from './fill.ts'
import {
  fieldSchema,
  isJsonMap,
  isResource,
  itemSchema,
  type JsonMap,
  type Schema,
  withFields,
  withItems,
} from './inside.ts'
import { pruned } from './prune.ts'

export const schemaOf = ({ schema }: Pick<CustomKind, 'schema'>): Schema => schema?.openAPIV3Schema ?? {}

const METADATA = 'meta.v1.ObjectMeta'

const unknownField = (place: string): string => `unknown field ${JSON.stringify(place)}`

/** Duplicate field errors in source order. */
function duplicatesIn(value: unknown, duplicates: Duplicates, place: string): readonly string[] {
  if (typeof value !== 'object' || value === null) return []
  const at = (name: string) => (Array.isArray(value) ? `${place}[${name}]` : place ? `${place}.${name}` : name)
  const again = (duplicates.get(value) ?? []).map(({ name }) => `duplicate field ${JSON.stringify(at(name))}`)
  return [...Object.entries(value).flatMap(([name, inner]) => duplicatesIn(inner, duplicates, at(name))), ...again]
}

interface ReadMetadata {
  readonly metadata?: unknown
  readonly unknown: readonly string[]
  readonly error?: string
}

function readMetadata({ metadata }: Draft, place: string): ReadMetadata {
  if (metadata === undefined) return { unknown: [] }
  const { object, strictErrors, error } = decode(metadata, METADATA, 'Warn')
  if (error !== undefined) return { unknown: [], error }
  return { metadata: object, unknown: strictErrors.map((text) => text.replace('"', `"${place}metadata.`)) }
}

interface Here {
  /** A path prefix, including its trailing dot. */
  readonly place: string
  readonly tell: (text: string) => void
}

/** Decodes the metadata of embedded resources. */
function withInnerMetadata(value: unknown, schema: Schema, { place, tell }: Here): unknown {
  const inner = (part: unknown, of: Schema | undefined, name: string) =>
    withInnerMetadata(part, of ?? {}, { place: `${name}.`, tell })
  if (Array.isArray(value))
    return withItems(value, (item, index) => inner(item, itemSchema(schema), `${place.slice(0, -1)}[${index}]`))
  if (!isJsonMap(value)) return value
  const inside = withFields(value, (part, name) => inner(part, fieldSchema(schema, name), place + name))
  const { metadata, unknown } = isResource(schema) ? readMetadata(inside, place) : { unknown: [] }
  unknown.forEach(tell)
  return metadata === undefined ? inside : { ...inside, metadata }
}

/** Prunes and defaults an object, and reports each pruned field. */
export function known(object: JsonMap, schema: Schema, tell: (text: string) => void = () => {}): JsonMap {
  const kept = pruned(object, schema, (place) => tell(unknownField(place)))
  return filled(withInnerMetadata(kept, schema, { place: '', tell }), schema) as JsonMap
}

/** `duplicates` come from the text parser, as for the types that are built in. */
export function readCustom(value: unknown, kind: CustomKind, mode: FieldValidation, duplicates?: Duplicates): Decoded {
  const twice = duplicates ? duplicatesIn(value, duplicates, '') : []
  const draft = withPlainNumbers(value) as Draft
  const { metadata = {}, unknown, error } = readMetadata(draft, '')
  if (error !== undefined) return { object: draft, strictErrors: [], error }
  const gone: string[] = []
  const object = known({ ...draft, metadata }, schemaOf(kind), (text) => gone.push(text))
  const strictErrors = mode === 'Ignore' ? [] : [...twice, ...unknown, ...gone.sort()]
  if (mode !== 'Strict' || strictErrors.length === 0) return { object, strictErrors }
  return { object, strictErrors, error: `strict decoding error: ${strictErrors.join(', ')}` }
}
