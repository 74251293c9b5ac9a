/**
 * Field selection and indexing in CEL. An access through an optional value is optional too.
 *
 * Upstream: github.com/google/cel-go/interpreter/attributes.go
 */
import {
  errorValue,
  isErrorValue,
  isLazy,
  isList,
  isMap,
  isOptional,
  isTaggedValue,
  keyText,
  kindOf,
  lookUp,
  optionalValue,
  plainNumber,
  type Value,
} from './values.ts'

function itemAt(list: readonly Value[], key: Value): Value | undefined {
  const index = plainNumber(key)
  if (typeof index === 'bigint' || Number.isInteger(index)) return list[Number(index)]
  return typeof index === 'number'
    ? errorValue(`unsupported index value ${index} in list`)
    : errorValue(`unsupported index type '${kindOf(key)}' in list`)
}

/** Undefined if there is no such field, key or index. */
function childOf(parent: Value, key: Value): Value | undefined {
  if (isMap(parent)) return lookUp(parent, key)
  if (isList(parent)) return itemAt(parent, key)
  if (isLazy(parent)) return parent.lazily(key as string)
  return isTaggedValue(parent) && isMap(parent.value) ? lookUp(parent.value, key) : undefined
}

const unwrap = (value: Value): Value | undefined => (isOptional(value) ? (value.value as Value | undefined) : value)

export function select(parent: Value, key: Value, isOptionalAccess: boolean): Value {
  if (isErrorValue(parent)) return parent
  if (isErrorValue(key)) return key
  if (typeof key === 'object' && kindOf(key) !== 'uint') return errorValue(`invalid qualifier type: ${kindOf(key)}`)
  const inner = unwrap(parent)
  const child = inner === undefined ? undefined : childOf(inner, key)
  if (isErrorValue(child)) return child
  if (isOptionalAccess || isOptional(parent)) return optionalValue(child)
  if (child !== undefined) return child
  return errorValue(`${isList(parent) ? 'index out of bounds' : 'no such key'}: ${keyText(key)}`)
}

export function has(parent: Value, name: string): Value {
  const found = select(parent, name, true)
  return isOptional(found) ? found.value !== undefined : found
}
