/**
 * Storage does not preserve empty lists and maps: always-present ones are read back as null. The manager that sent them
 * still owns them.
 *
 * Upstream: the protobuf storage encoding
 */
import { defaultEach } from './defaulting.ts'
import { isNotEmpty, serializedFieldsOf } from './omitempty.ts'
import type { FieldType, TypeName } from './schema.ts'

type Fields = Readonly<Record<string, unknown>>

const isCollection = (fieldType: FieldType): boolean => 'list' in fieldType || 'map' in fieldType

function normalizeChild(fieldType: FieldType, value: unknown): unknown {
  if ('type' in fieldType) return withoutEmptyLists(fieldType.type, value as object)
  return 'list' in fieldType
    ? defaultEach((item) => normalizeChild(fieldType.list, item))(value as readonly unknown[])
    : value
}

export function withoutEmptyLists<T extends object>(type: TypeName, value: T): T {
  const fields = value as Fields
  let changed: Record<string, unknown> | undefined
  for (const { name, fieldType, absent } of serializedFieldsOf(type)) {
    const before = fields[name]
    if (typeof before !== 'object' || before === null) continue
    const after =
      absent === null && isCollection(fieldType) && !isNotEmpty(before) ? null : normalizeChild(fieldType, before)
    if (after !== before) (changed ??= { ...fields })[name] = after
  }
  return (changed ?? value) as T
}
