/**
 * The serialised Go zero value of a type. A new object is diffed against it to find the fields that its creator set.
 */
import { lazyTable } from '../std/cache.ts'
import type { Field, FieldType, TypeName } from './schema.ts'
import { typeOf } from './schema-table.ts'

const EMPTY_SCALARS: Readonly<Record<string, unknown>> = {
  string: '',
  boolean: false,
  int32: 0,
  int64: 0,
  double: 0,
  intOrString: 0,
  quantity: '0',
}

function emptyOf(fieldType: FieldType): unknown {
  if ('scalar' in fieldType) return EMPTY_SCALARS[fieldType.scalar] ?? null
  return 'type' in fieldType ? zeroValueOf(fieldType.type) : null
}

type Value = Readonly<Record<string, unknown>>

const isWritten = ([, field]: readonly [string, Field]): boolean => field.presence === 'always'

/** Contains only always-present fields. Memoized per type. */
export const zeroValueOf: (name: TypeName) => Value = lazyTable((name: TypeName) => {
  const written = Object.entries(typeOf(name).fields).filter(isWritten)
  return Object.fromEntries(written.map(([field, { fieldType }]) => [field, emptyOf(fieldType)]))
})
