/**
 * Which fields of a type are serialised, following Go's omitempty rules.
 *
 * Upstream: encoding/json/encode.go (omitempty), the json tags of staging/src/k8s.io/api
 */
import { lazyTable } from '../std/cache.ts'
import type { Field, FieldType, Scalar, TypeName } from './schema.ts'
import { typeOf } from './schema-table.ts'

export interface SerializedField {
  readonly name: string
  readonly fieldType: FieldType
  /** Whether this value is serialised. */
  readonly isWritten: (value: unknown) => boolean
  /** The serialised value of an unset field, or undefined if it is omitted. */
  readonly absent: unknown
}

export const isNotEmpty = (value: unknown): boolean =>
  typeof value === 'object' && value !== null
    ? (Array.isArray(value) ? value.length : Object.keys(value).length) > 0
    : Boolean(value)

const PLAIN = new Set<Scalar>(['string', 'boolean', 'int32', 'int64', 'double', 'bytes'])

/** Plain scalars, lists and maps are omitted when empty. Other types are pointers, omitted only when unset. */
const isPlain = (fieldType: FieldType): boolean =>
  !('type' in fieldType) && (!('scalar' in fieldType) || PLAIN.has(fieldType.scalar))

const EMPTY_SCALARS: Readonly<Record<Scalar, unknown>> = {
  string: '',
  boolean: false,
  int32: 0,
  int64: 0,
  double: 0,
  bytes: null,
  quantity: '0',
  time: null,
  microTime: null,
  intOrString: 0,
  any: null,
}

/** Go's serialised zero value. */
function zeroValue(fieldType: FieldType): unknown {
  if ('type' in fieldType) {
    const always = serializedFieldsOf(fieldType.type).filter(({ absent }) => absent !== undefined)
    return Object.fromEntries(always.map(({ name, absent }) => [name, absent]))
  }
  return 'scalar' in fieldType ? EMPTY_SCALARS[fieldType.scalar] : null
}

function serializedField(name: string, { fieldType, presence }: Field): SerializedField {
  return {
    name,
    fieldType,
    isWritten: presence || !isPlain(fieldType) ? (value) => value !== undefined : isNotEmpty,
    absent: presence === 'null' ? null : presence === 'always' ? zeroValue(fieldType) : undefined,
  }
}

export const serializedFieldsOf: (type: TypeName) => readonly SerializedField[] = lazyTable((type: TypeName) =>
  Object.entries(typeOf(type).fields).map(([name, field]) => serializedField(name, field)),
)
