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

const isCollection = (is: FieldType): boolean => 'list' in is || 'map' in is

function normalizeChild(is: FieldType, value: unknown): unknown {
  if ('type' in is) return withoutEmptyLists(is.type, value as object)
  return 'list' in is ? defaultEach((item) => normalizeChild(is.list, item))(value as readonly unknown[]) : value
}

export function withoutEmptyLists<T extends object>(type: TypeName, value: T): T {
  const fields = value as Fields
  let changed: Record<string, unknown> | undefined
  for (const { name, is, absent } of serializedFieldsOf(type)) {
    const before = fields[name]
    if (typeof before !== 'object' || before === null) continue
    const after = absent === null && isCollection(is) && !isNotEmpty(before) ? null : normalizeChild(is, before)
    if (after !== before) (changed ??= { ...fields })[name] = after
  }
  return (changed ?? value) as T
}
