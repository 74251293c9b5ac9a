/** One view of the schemas of built-in kinds and of custom resources. Conditions are checked against it, and objects are generated from it. */
import { schemaOf } from '../../api/custom/coerce.ts'
import { additionalPropertiesSchema, itemSchema, type Schema } from '../../api/custom/structural.ts'
import type { CustomKind, FieldType, Scalar, ServedKind, TypeName } from '../../api/schema.ts'
import { typeOf } from '../../api/schema-table.ts'
import { lazy, lazyTable } from '../../std/cache.ts'
import type { JsonValue } from '../../std/json-value.ts'
import { getOwn } from '../../std/own.ts'

interface Declaration {
  /** The field that has this schema: `core.v1.Container.image`, or `custom.Widget.spec.size`. */
  readonly field?: string
  /** What its CustomResourceDefinition says. */
  readonly custom?: Schema
}

export interface StructSchema extends Declaration {
  readonly is: 'struct'
  /** `core.v1.Container`, or the path of a field of a custom resource. */
  readonly name: string
  /** A function, because types can contain themselves. */
  readonly fields: () => ReadonlyMap<string, FieldSchema>
  readonly required: readonly string[]
}

export interface ScalarSchema extends Declaration {
  readonly is: 'scalar'
  readonly scalar: Scalar
  readonly enum?: readonly JsonValue[] | undefined
  /** The API server drops `false`, `0` and `''`, so they are the same as an absent field. */
  readonly omitsZero?: boolean
}

export type FieldSchema =
  | StructSchema
  | ScalarSchema
  | (Declaration & { readonly is: 'list'; readonly item: FieldSchema })
  | (Declaration & { readonly is: 'map'; readonly item: FieldSchema })

export const UNTYPED: FieldSchema = { is: 'scalar', scalar: 'any' }
const TEXT: FieldSchema = { is: 'scalar', scalar: 'string' }

function builtInSchema(type: FieldType, field: string, omitsZero = false): FieldSchema {
  if ('type' in type) return builtInStruct(type.type)
  if ('list' in type) return { is: 'list', field, item: builtInSchema(type.list, field) }
  if ('map' in type) return { is: 'map', field, item: builtInSchema(type.map, field) }
  return { is: 'scalar', field, scalar: type.scalar, enum: type.enum?.length ? type.enum : undefined, omitsZero }
}

const builtInStruct = lazyTable((name: TypeName): StructSchema => {
  const fields = Object.entries(typeOf(name).fields)
  return {
    is: 'struct',
    name,
    fields: lazy(
      () =>
        new Map(fields.map(([key, field]) => [key, builtInSchema(field.fieldType, `${name}.${key}`, !field.presence)])),
    ),
    required: fields.filter(([, { required }]) => required).map(([key]) => key),
  }
})

const CUSTOM_SCALARS: Readonly<Record<string, Scalar>> = {
  string: 'string',
  boolean: 'boolean',
  integer: 'int64',
  number: 'double',
}

function customSchema(custom: Schema | undefined, field: string): FieldSchema {
  if (!custom) return UNTYPED
  const { type = '' } = custom
  if (type === 'array' || custom.items) return { is: 'list', field, item: customSchema(itemSchema(custom), field) }
  if (custom.properties) return customStruct(custom, field)
  if (type === 'object' || custom.additionalProperties)
    return { is: 'map', field, custom, item: customSchema(additionalPropertiesSchema(custom), field) }
  return {
    is: 'scalar',
    field,
    custom,
    scalar: custom['x-kubernetes-int-or-string'] ? 'intOrString' : (getOwn(CUSTOM_SCALARS, type) ?? 'any'),
    enum: custom.enum as readonly JsonValue[] | undefined,
  }
}

function customStruct(custom: Schema, name: string): StructSchema {
  const entries = Object.entries(custom.properties ?? {})
  const fields = lazy(() => new Map(entries.map(([key, inner]) => [key, customSchema(inner, `${name}.${key}`)])))
  return { is: 'struct', name, field: name, custom, fields, required: custom.required ?? [] }
}

/** Without a version of its CustomResourceDefinition, only the metadata of a kind are known. */
export function schemaOfCustomKind(kind: string, version?: Pick<CustomKind, 'schema'>): StructSchema {
  const declared = version?.schema ? schemaOf(version) : { 'x-kubernetes-preserve-unknown-fields': true }
  const own = customStruct(declared, `custom.${kind}`)
  const fields = new Map(own.fields().size > 0 ? own.fields() : [['spec', UNTYPED]])
  fields.set('apiVersion', TEXT).set('kind', TEXT).set('metadata', builtInStruct('meta.v1.ObjectMeta'))
  return { ...own, fields: () => fields }
}

export const schemaOfKind = ({ custom, kind, type }: ServedKind): StructSchema =>
  custom ? schemaOfCustomKind(kind, custom) : builtInStruct(type)

export const isUntyped = (schema: FieldSchema): boolean => schema.is === 'scalar' && schema.scalar === 'any'

/** The schema of a field or a key. Undefined if a stored object cannot have it. */
export function schemaOfKey(schema: FieldSchema, key: string): FieldSchema | undefined {
  const { custom } = schema
  const undeclared = schema.field ? { ...UNTYPED, field: `${schema.field}.${key}` } : UNTYPED
  if (isUntyped(schema) || custom?.['x-kubernetes-embedded-resource']) return undeclared
  const keepsOtherKeys = custom?.['x-kubernetes-preserve-unknown-fields'] || custom?.additionalProperties
  if (schema.is === 'struct') return schema.fields().get(key) ?? (keepsOtherKeys ? undeclared : undefined)
  return schema.is === 'map' && (!custom || keepsOtherKeys) ? schema.item : undefined
}
