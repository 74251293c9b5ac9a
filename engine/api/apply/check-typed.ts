/**
 * Type-checks an apply configuration: it rejects undeclared fields, wrong types and duplicate list keys.
 *
 * Upstream: sigs.k8s.io/structured-merge-diff/typed/validate.go
 */

import { goSyntax, goValue } from '../../std/go-value.ts'
import { isJsonString, isLargeInteger } from '../../std/int64.ts'
import type { JsonValue } from '../../std/json-value.ts'
import { getOwn } from '../../std/own.ts'
import { elementText } from './field-set.ts'
import {
  fieldOf,
  isMap,
  itemElement,
  type Json,
  type JsonMap,
  type KeyedShape,
  type LeafShape,
  type SetShape,
  type Shape,
  type StructShape,
  valueElement,
} from './shape.ts'

const NONE: readonly string[] = []

const GO_TYPES: Readonly<Record<string, string>> = { string: 'string', boolean: 'bool', number: 'int64' }

const goType = (value: Json): string => {
  if (Array.isArray(value)) return '[]interface {}'
  if (isLargeInteger(value)) return 'int64'
  return GO_TYPES[typeof value] ?? 'map[string]interface {}'
}

/** Go's formatting of the value wrapper. */
const boxed = (value: Json): string => `&{${goValue(value)}}`

type Kind = 'numeric' | 'string' | 'boolean' | 'list' | 'map' | 'scalar' | 'anything'

const KINDS: Readonly<Record<LeafShape['of'], Kind>> = {
  string: 'string',
  boolean: 'boolean',
  int32: 'numeric',
  int64: 'numeric',
  double: 'numeric',
  bytes: 'string',
  quantity: 'scalar',
  time: 'scalar',
  microTime: 'scalar',
  intOrString: 'scalar',
  any: 'anything',
  list: 'list',
  map: 'map',
}

const EXPECTED: Readonly<Record<Kind, (value: Json) => string | undefined>> = {
  numeric: (value) =>
    typeof value === 'number' || isLargeInteger(value)
      ? undefined
      : `expected numeric (int or float), got ${goType(value)}`,
  string: (value) =>
    isJsonString(value)
      ? undefined
      : `expected string, got &value.valueUnstructured{Value:${goSyntax(value as JsonValue)}}`,
  boolean: (value) => (typeof value === 'boolean' ? undefined : `expected boolean, got ${boxed(value)}`),
  list: (value) => (Array.isArray(value) ? undefined : `expected list, got ${boxed(value)}`),
  map: (value) => (isMap(value) ? undefined : `expected map, got ${boxed(value)}`),
  scalar: (value) => (typeof value === 'object' ? `expected any scalar, got ${boxed(value)}` : undefined),
  anything: () => undefined,
}

const at = (path: string, error: string | undefined): readonly string[] =>
  error === undefined ? NONE : [`${path}: ${error}`]

function validateFields(value: JsonMap, struct: StructShape, path: string): readonly string[] {
  return Object.keys(value).flatMap((name) => {
    const shape = fieldOf(struct, name)
    return shape
      ? validateValue(value[name], shape, `${path}.${name}`)
      : [`${path}.${name}: field not declared in schema`]
  })
}

function itemName(shape: KeyedShape | SetShape, item: Json): string | undefined {
  return shape.kind === 'keyed' ? itemElement(shape, item) : valueElement(item)
}

/** The error for an associative list item without usable keys. */
function itemKeyError({ keys, defaults }: KeyedShape, item: Json): string | undefined {
  if (item === null) return 'may not have a null element'
  if (!isMap(item)) return 'may not have non-map elements'
  if (keys.some((key) => getOwn(item, key) !== undefined || getOwn(defaults, key) !== undefined)) return undefined
  const names = keys.map((key) => `"${key}"`).join(' ')
  return `has an element that omits all key fields [${names}] (and doesn't have default values for any key fields)`
}

function validateList(list: readonly Json[], shape: KeyedShape | SetShape, path: string): readonly string[] {
  const seen = new Set<string>()
  return list.flatMap((item, index) => {
    const keyError = shape.kind === 'keyed' && itemKeyError(shape, item)
    if (keyError) return [`${path}: element ${index}: associative list with keys ${keyError}`]
    const name = itemName(shape, item)!
    if (seen.has(name)) return [`${path}: duplicate entries for key ${elementText(name)}`]
    seen.add(name)
    return validateValue(item, shape.item, path + elementText(name))
  })
}

function validateLeaf(value: Json, { of, elementShape }: LeafShape, path: string): readonly string[] {
  const mismatch = EXPECTED[KINDS[of]](value)
  if (mismatch !== undefined || !elementShape) return at(path, mismatch)
  if (!Array.isArray(value)) return validateValue(value, elementShape(), path)
  return value.flatMap((item, index) => validateValue(item, elementShape(), `${path}[${index}]`))
}

function validateValue(value: Json, shape: Shape, path: string): readonly string[] {
  if (value === null || value === undefined || (shape.kind === 'map' && shape.isUntyped)) return NONE
  if (shape.kind === 'leaf') return validateLeaf(value, shape, path)
  if (shape.kind === 'keyed' || shape.kind === 'set')
    return Array.isArray(value) ? validateList(value, shape, path) : at(path, EXPECTED.list(value))
  if (!isMap(value)) return at(path, EXPECTED.map(value))
  if (shape.kind === 'struct') return validateFields(value, shape, path)
  return Object.keys(value).flatMap((key) => validateValue(value[key], shape.item, `${path}.${key}`))
}

/** All errors in one message, or undefined if there are none. */
export function typeErrorOf(value: Json, shape: Shape): string | undefined {
  const errors = validateValue(value, shape, '')
  if (errors.length === 0) return undefined
  return errors.length === 1 ? errors[0]! : ['errors:', ...errors.map((error) => `  ${error}`)].join('\n')
}
