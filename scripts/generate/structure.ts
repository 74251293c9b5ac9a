/** Builds the in-memory API schema from all sources. */
import type { Field, FieldType, ObjectType, Scalar, Schema, ServedKind } from '../../engine/api/schema.ts'
import { type ClientField, clientFields } from './client-models.ts'
import type { GoField } from './go-facts.ts'
import type { Merge, MergeMetadata } from './merge-metadata.ts'
import { type ModelDirectories, modelType } from './models.ts'
import { parseTypeName } from './names.ts'

export interface Sources {
  readonly client: string
  readonly models: ModelDirectories
  readonly merge: MergeMetadata
  readonly go: ReadonlyMap<string, readonly GoField[]>
  readonly kinds: readonly ServedKind[]
}

/** Maps Go's reflection kinds to scalar types. */
const SCALAR_OF_KIND: Readonly<Record<string, Scalar>> = {
  string: 'string',
  bool: 'boolean',
  int32: 'int32',
  int64: 'int64',
  float64: 'double',
  uint8: 'bytes',
}

const SCALAR_OF_STRUCT: Readonly<Record<string, Scalar>> = {
  'v1.Time': 'time',
  'v1.MicroTime': 'microTime',
  'resource.Quantity': 'quantity',
  'intstr.IntOrString': 'intOrString',
}

const PLAIN_GO: Readonly<Record<Scalar, string>> = {
  string: 'string',
  boolean: 'bool',
  int32: 'int32',
  int64: 'int64',
  double: 'float64',
  bytes: '[]uint8',
  quantity: 'resource.Quantity',
  time: 'v1.Time',
  microTime: 'v1.MicroTime',
  intOrString: 'intstr.IntOrString',
  any: 'interface {}',
}

/** Named Go collection types and their underlying types. */
const NAMED_COLLECTIONS: Readonly<Record<string, string>> = {
  'v1.ResourceList': 'map[string]resource.Quantity',
  'v1.ExtraValue': '[]string',
  'v1.JSONSchemaDependencies': 'map[string]v1.JSONSchemaPropsOrStringArray',
  'v1.JSONSchemaDefinitions': 'map[string]v1.JSONSchemaProps',
  'v1.ValidationRules': '[]v1.ValidationRule',
}

const withGoType = <T extends FieldType>(schemaType: T, go: string, plain: string): T =>
  go === plain ? schemaType : { ...schemaType, go }

function leafType(go: string, { kind, struct }: GoField, values: readonly string[]): FieldType {
  if (kind !== 'struct') {
    const scalar = SCALAR_OF_KIND[kind]!
    return withGoType({ scalar, ...(values.length > 0 && { enum: values }) }, go, PLAIN_GO[scalar])
  }
  const short = struct!.split('.').slice(-2).join('.')
  const scalar = SCALAR_OF_STRUCT[short]
  if (scalar) return { scalar }
  return /\.(RawExtension|FieldsV1|JSON|JSONSchemaPropsOr\w+)$/.test(struct!)
    ? { scalar: 'any', go }
    : { type: struct! }
}

function fieldType(go: string, field: GoField, values: readonly string[]): FieldType {
  const shape = NAMED_COLLECTIONS[go] ?? go
  if (shape === '[]uint8') return { scalar: 'bytes' }
  if (shape.startsWith('[]')) return withGoType({ list: fieldType(shape.slice(2), field, values) }, go, shape)
  const map = /^map\[(.*?)\](.*)$/.exec(shape)
  if (!map) return leafType(shape, field, values)
  return withGoType({ map: fieldType(map[2]!, field, values) }, go, `map[string]${map[2]}`)
}

/**
 * Server-side apply treats a list with a patch merge key as a map list, unless it is declared atomic. Atomic is the
 * default and is omitted.
 */
function listShape({ listType, listKeys, patch, patchKey }: Merge): Pick<Field, 'listType' | 'listKeys'> {
  if (listKeys) return { listType: 'map', listKeys }
  if (listType) return listType === 'atomic' ? {} : { listType }
  if (!patch?.includes('merge')) return {}
  return patchKey ? { listType: 'map', listKeys: [patchKey] } : { listType: 'set' }
}

function presenceOf({ kind, go, pointer, omitEmpty, omitZero }: GoField): Field['presence'] {
  const isStruct = kind === 'struct' && !go.startsWith('[]') && !go.startsWith('map') && !NAMED_COLLECTIONS[go]
  if (!omitEmpty && pointer) return 'null'
  if (!omitEmpty || (isStruct && !pointer && !omitZero)) return 'always'
  return pointer && !isStruct ? 'pointer' : undefined
}

function fieldOf(field: GoField, merge: Merge, required: boolean, values: readonly string[]): Field {
  const schemaType = fieldType(field.go, field, values)
  const presence = merge.presence ?? presenceOf(field)
  const patch = field.patch as Field['patch']
  return {
    fieldType: schemaType,
    ...(required && { required }),
    ...(presence && { presence }),
    number: field.number,
    ...(field.embedded && { embedded: field.embedded }),
    ...('list' in schemaType &&
      listShape({ ...merge, ...(patch && { patch }), ...(field.patchKey && { patchKey: field.patchKey }) })),
    ...(merge.atomic && { atomic: true }),
    ...(patch && { patch }),
    ...(field.patchKey && { patchKey: field.patchKey }),
    ...(merge.default && { default: merge.default }),
  }
}

/** Throws if the Go types and the client have different fields, which means that their versions differ. */
function compareFields(type: string, go: readonly GoField[], client: ReadonlyMap<string, ClientField>): void {
  const names = new Set(go.map(({ name }) => name))
  const differing = [...names, ...client.keys()].filter((name) => !(names.has(name) && client.has(name)))
  if (differing.length > 0) throw new Error(`${type}: the sources disagree about ${differing.join(', ')}`)
}

function objectType(type: string, goFields: readonly GoField[], { client, models, merge }: Sources): ObjectType {
  const fields = clientFields(client, type)
  const model = modelType(models, type)
  if (fields) compareFields(type, goFields, fields)
  return {
    goName: parseTypeName(type).name,
    ...(merge.isAtomic(type) && { atomic: true as const }),
    fields: Object.fromEntries(
      goFields.map((goField) => [
        goField.name,
        fieldOf(
          goField,
          merge.field(type, goField.name),
          fields?.get(goField.name)?.required ?? false,
          model?.fields.get(goField.name)?.values ?? [],
        ),
      ]),
    ),
  }
}

export const buildSchema = (sources: Sources): Schema => ({
  types: Object.fromEntries([...sources.go].map(([type, goFields]) => [type, objectType(type, goFields, sources)])),
  kinds: sources.kinds,
})
