/**
 * Decides which values of an object are hidden in the output of `kubefold render` and in the plan (the list of changes against `--base`).
 * A value is hidden if kubefold cannot tell whether it ends up in a Secret: one that the object passes to a chart or a template, one in a
 * field that its kind does not have, and all but the metadata of an object whose kind or API group is misspelt.
 */
import { fieldSchema, itemSchema, type Schema } from '../../../api/custom/structural.ts'
import type { FieldType } from '../../../api/schema.ts'
import { allServed, kindOfObject, typeOf } from '../../../api/schema-table.ts'
import { type JsonObject, jsonTextAt } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import { isMisspelling } from '../../../std/similar-name.ts'
import { newestGitOpsKinds } from '../../knowledge/gitops-schemas.ts'
import type { Secrets } from '../../model/objects/secrets.ts'
import { isInlineValue, isValuesFile } from './inline-values.ts'

type PathTest = (path: readonly string[]) => boolean

/** Whether the path leads to a scalar that a built-in type declares. A step of digits is the index in a list. */
function isInType(type: FieldType, [key, ...below]: readonly string[]): boolean {
  if (key === undefined) return 'scalar' in type
  if ('scalar' in type) return type.scalar === 'any'
  if ('list' in type) return /^\d+$/.test(key) && isInType(type.list, below)
  const inner = 'map' in type ? type.map : getOwn(typeOf(type.type).fields, key)?.fieldType
  return inner !== undefined && isInType(inner, below)
}

/** Like `isInType`, for the OpenAPI schema of a custom resource. */
function isInSchema(schema: Schema, [key, ...below]: readonly string[]): boolean {
  if (key === undefined) return schema.type !== 'object' && schema.type !== 'array'
  const inner = schema.type === 'array' ? /^\d+$/.test(key) && itemSchema(schema) : fieldSchema(schema, key)
  return inner ? isInSchema(inner, below) : schema['x-kubernetes-preserve-unknown-fields'] === true
}

const isInMetadata: PathTest = (path) => isInType({ type: 'meta.v1.ObjectMeta' }, path.slice(1))

/** Returns a test of whether the object's kind has a field. Every field of a custom resource without a bundled schema counts as known. */
function knownFieldTest(object: JsonObject): PathTest {
  const apiVersion = jsonTextAt(object, 'apiVersion')
  const kind = jsonTextAt(object, 'kind')
  const builtIn = kindOfObject(apiVersion, kind)
  if (builtIn) return (path) => isInType({ type: builtIn.type }, path)
  const isInGroup = ({ group }: { readonly group: string }): boolean => apiVersion.startsWith(`${group}/`)
  const ofGitOps = newestGitOpsKinds().filter(isInGroup)
  const bundled = ofGitOps.findLast((known) => known.kind === kind)
  if (bundled) return (path) => (path[0] === 'metadata' ? isInMetadata(path) : isInSchema(bundled.schema(), path))
  const [group = ''] = apiVersion.split('/')
  // The kind is not built in, so it is a mistake if it has no API group, or if its group or its name is nearly a known one.
  const isMisspelt =
    !apiVersion.includes('/') ||
    [...newestGitOpsKinds(), ...allServed()].some(
      (known) => known.kind === kind && isMisspelling(group, known.group),
    ) ||
    [...ofGitOps, ...allServed().filter(isInGroup)].some((known) => isMisspelling(kind, known.kind))
  return (path) => !isMisspelt || (path[0] === 'metadata' && isInMetadata(path))
}

/** Whether the key of a ConfigMap's `data` is at the start of the path, and holds the values of a chart or variables of Flux. */
export function isInValuesData(object: JsonObject, [field, key = '']: readonly string[], secrets: Secrets): boolean {
  if (object.kind !== 'ConfigMap' || (field !== 'data' && field !== 'binaryData')) return false
  return isValuesFile(key) || secrets.isValuesSource(jsonTextAt(object, 'metadata', 'name'))
}

/** Returns a test of the path of a scalar. A CRD only describes fields, and has no values. */
export function withheldFieldTest(object: JsonObject, secrets: Secrets): PathTest {
  if (object.kind === 'CustomResourceDefinition') return () => false
  const isKnown = knownFieldTest(object)
  return (path) => isInlineValue(path) || isInValuesData(object, path, secrets) || !isKnown(path)
}
