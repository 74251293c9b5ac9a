/**
 * Validates a CRD's selectableFields, which must point to string, boolean or integer fields of the schema.
 *
 * Upstream: staging/src/k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go
 */
import type { Problem } from '../problem.ts'
import type { CustomResourceDefinitionVersion, JSONSchemaProps, SelectableField } from '../types.generated.ts'
import { FINE, itemsOf } from '../validate/check.ts'
import { duplicate, invalid, required, tooMany } from '../validate/problems.ts'

const MOST = 8
const STEP = /^(?:\.([^.[]+)|\['((?:[^'\\]|\\.)+)'\])/
const PLAIN = ['string', 'boolean', 'integer']
const UNKNOWN = 'is an invalid path: does not refer to a valid field'
const NO_SCHEMA = 'may only be set when `version.schema.openAPIV3Schema` is not included'
const METADATA = 'must not point to fields in metadata'
const NOT_PLAIN =
  'must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed.'

function within({ properties, additionalProperties }: JSONSchemaProps, name: string): JSONSchemaProps | undefined {
  if (properties) return Object.hasOwn(properties, name) ? properties[name] : undefined
  return typeof additionalProperties === 'object' ? (additionalProperties as JSONSchemaProps) : undefined
}

/** The schema at a JSON path, or an error message. */
export function fieldAt(root: JSONSchemaProps, jsonPath: string): JSONSchemaProps | string {
  let schema = root
  for (let rest = jsonPath; rest !== ''; ) {
    if (!/^[.[]/.test(rest)) return `is an invalid path: expected [ or . but got: ${rest.split(/[.[]/)[0]}`
    const step = STEP.exec(rest)
    const inner = step && within(schema, step[1] ?? step[2]!)
    if (!inner) return UNKNOWN
    schema = inner
    rest = rest.slice(step[0].length)
  }
  return schema
}

function one(jsonPath: string, root: JSONSchemaProps, path: string): readonly Problem[] {
  const field = fieldAt(root, jsonPath)
  if (typeof field === 'string') return [invalid(path, jsonPath, field)]
  return [
    ...(/^\.metadata\b/.test(jsonPath) ? [invalid(path, jsonPath, METADATA)] : FINE),
    ...(PLAIN.includes(field.type ?? '') ? FINE : [invalid(path, jsonPath, NOT_PLAIN)]),
  ]
}

export function selectable(
  { schema, selectableFields }: CustomResourceDefinitionVersion,
  path: string,
): readonly Problem[] {
  const root = schema?.openAPIV3Schema
  const paths = itemsOf(selectableFields).map((field: SelectableField | null) => field?.jsonPath ?? '')
  if (paths.length === 0) return FINE
  if (!root) return [invalid(path, '', NO_SCHEMA)]
  const count = new Set(paths.filter((jsonPath) => typeof fieldAt(root, jsonPath) !== 'string')).size
  const each = paths.flatMap((jsonPath, index): readonly Problem[] => {
    const place = `${path}[${index}].jsonPath`
    if (!jsonPath) return [required(place)]
    const problems = one(jsonPath, root, place)
    const isKnown = typeof fieldAt(root, jsonPath) !== 'string'
    return isKnown && paths.indexOf(jsonPath) < index ? [...problems, duplicate(place, jsonPath)] : problems
  })
  return count > MOST ? [...each, tooMany(path, count, MOST)] : each
}
