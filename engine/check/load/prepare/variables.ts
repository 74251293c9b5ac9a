/**
 * Substitutes the placeholders that envsubst or Flux fills in before manifests are applied: `${NAME}`,
 * `${NAME:=default}` and `$NAME`. Scripts and configuration data use the same syntax for their own variables, so there
 * only the variables that the user defined are replaced. A variable without a value gets a dummy value, which is a value
 * that is valid for its field.
 */

import type { FieldType } from '../../../api/schema.ts'
import { kindOfObject, typeOf } from '../../../api/schema-table.ts'
import { memoize } from '../../../std/cache.ts'
import type { JsonObject, JsonValue } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import { writtenAnnotation, writtenLabel } from '../../model/objects/metadata.ts'
import { customWorkloadKindOf, POD_TEMPLATE_TYPE } from '../files/custom-workload-kinds.ts'
import { hasString, mapStrings } from '../files/strings.ts'
import { dummyValueFor, type PlaceholderField } from './dummy-values.ts'

export type VariableValues = Readonly<Record<string, string>>

/** Called for each variable that got a dummy value, with the path of its field. */
export type OnUnresolved = (name: string, path: readonly string[]) => void

export const UNRESOLVED = 'has no value, so a stand-in was used; set it under "variables" in kubefold.yaml'

/**
 * `${NAME}`, `${NAME:=default}`, `${NAME%suffix}` or `$NAME`, unless `$$` escapes it. The groups are the name in braces, the operator of a
 * default, the default, and the bare name.
 */
const VARIABLE_REFERENCE = /(?<!\$)\$(?:\{([A-Za-z_]\w*)(?:(:?[=-])([^{}]*)|[:/%#^,][^{}]*)?\}|([A-Z_][A-Z0-9_]+)\b)/g

/** The type of a scalar field in the API schema. Of a custom resource, only `metadata` and a Pod template are known. */
export function typeAt(object: JsonObject, path: readonly string[]): PlaceholderField['type'] {
  const served = kindOfObject(String(object.apiVersion), String(object.kind))
  if (served) return scalarTypeIn({ type: served.type }, path)
  const templatePath = customWorkloadKindOf(object)?.templatePath
  if (templatePath?.every((key, index) => path[index] === key))
    return scalarTypeIn({ type: POD_TEMPLATE_TYPE }, path.slice(templatePath.length))
  return path[0] === 'metadata' ? { scalar: 'string' } : undefined
}

function scalarTypeIn(root: FieldType, path: readonly string[]): PlaceholderField['type'] {
  let type: FieldType | undefined = root
  for (const key of path) {
    if (type === undefined || 'scalar' in type) return undefined
    if ('type' in type) type = getOwn(typeOf(type.type).fields, key)?.fieldType
    else type = 'list' in type ? type.list : type.map
  }
  return type && 'scalar' in type ? type : undefined
}

/** Fields that hold a script or a file, in which `${NAME:-default}` is not meant for the deployment tool. */
function isScript({ path, field, type }: PlaceholderField, text: string): boolean {
  // Base64 has no `$`, so a variable in the `data` of a Secret can only be meant for the deployment tool.
  if (type?.scalar === 'bytes') return false
  if (/^(command|args|script)$/.test(field) || /^(data|stringData)$/.test(path[0]!) || text.includes('\n')) return true
  // In a field of unknown type, as in a custom resource, whitespace is taken as the sign of a script.
  return type === undefined && /\s/.test(text.replace(VARIABLE_REFERENCE, ''))
}

/** Fields in which any text is valid, so that an unresolved placeholder can stay. */
const acceptsAnyText = ({ path, field }: PlaceholderField): boolean =>
  path.includes('annotations') ||
  (field === 'value' && path.some((key) => /^(env|httpHeaders|params|parameters)$/.test(key))) ||
  /^(expression|messageExpression|message|description)$/.test(field) ||
  path[0] === 'parameters'

/** Substitution happens in the text of a file, so the result is a number or a boolean where the field wants one. */
function typed(text: string, placeholderField: PlaceholderField): JsonValue {
  const scalar = placeholderField.type?.scalar ?? (acceptsAnyText(placeholderField) ? 'string' : 'any')
  if (/^(int|double|any)/.test(scalar) && /^-?(0|[1-9]\d{0,14})$/.test(text)) return Number(text)
  return /^(boolean|any)$/.test(scalar) && /^(true|false)$/.test(text) ? text === 'true' : text
}

/** Argo CD itself replaces `$ARGOCD_APP_NAME` and the like in the sources of an Application. */
const isArgoBuildVariable = ({ object }: PlaceholderField, name: string): boolean =>
  name.startsWith('ARGOCD_APP_') && String(object.apiVersion).startsWith('argoproj.io/')

function substituteInField(
  text: string,
  placeholderField: PlaceholderField,
  variables: VariableValues,
  onUnresolved: OnUnresolved,
): JsonValue {
  const isVerbatim = isScript(placeholderField, text)
  // In a script, `$NAME` always stays, and so does `${NAME:-default}` unless the user has defined the variable.
  const resolved = text.replace(VARIABLE_REFERENCE, (all, braced, operator, fallback, bare) => {
    const name: string = braced ?? bare
    const value = Object.hasOwn(variables, name) && !(isVerbatim && bare) ? variables[name] : undefined
    // As in a shell, `${NAME:-default}` also replaces an empty value, and `${NAME-default}` does not.
    if (value !== undefined && (value !== '' || !operator?.startsWith(':'))) return value
    return operator && (!isVerbatim || value !== undefined) ? fallback.replace(/^"(.*)"$/, '$1') : all
  })
  // The variables that still have no value. Group 1 is a name in braces, and group 4 a bare one.
  const names = [...resolved.matchAll(VARIABLE_REFERENCE)].map((match) => match[1] ?? match[4]!)
  if (isVerbatim || (names.length > 0 && acceptsAnyText(placeholderField))) return resolved
  if (names.length === 0) return resolved === text ? text : typed(resolved, placeholderField)
  if (names.every((name) => isArgoBuildVariable(placeholderField, name))) return resolved
  for (const name of names) onUnresolved(name, placeholderField.path)
  return dummyValueFor(placeholderField, names[0]!, (replacement) =>
    resolved.replace(VARIABLE_REFERENCE, (...match) => replacement(match[1] ?? match[4])),
  )
}

export const placeholderFieldAt = (object: JsonObject, path: readonly string[]): PlaceholderField => ({
  object,
  path,
  field: path.findLast((key) => !/^\d+$/.test(key)) ?? '',
  type: typeAt(object, path),
})

const SUBSTITUTE_KEY = 'kustomize.toolkit.fluxcd.io/substitute'

export const isSubstitutionDisabled = (object: JsonObject): boolean =>
  writtenAnnotation(object, SUBSTITUTE_KEY) === 'disabled' || writtenLabel(object, SUBSTITUTE_KEY) === 'disabled'

/** The size of the cache of `hasDollar`. */
const CACHED_OBJECTS = 2000

const hasDollar = memoize(
  (object: JsonObject): boolean => hasString(object, (text) => text.includes('$')),
  CACHED_OBJECTS,
)

export function withVariables(object: JsonObject, variables: VariableValues, onUnresolved: OnUnresolved): JsonObject {
  if (isSubstitutionDisabled(object) || object.kind === 'CustomResourceDefinition' || !hasDollar(object)) return object
  return mapStrings(object, (text, path) => {
    const isTopLevelField = path.length < 2
    if (!text.includes('$') || isTopLevelField) return text
    return substituteInField(text, placeholderFieldAt(object, path), variables, onUnresolved)
  }) as JsonObject
}

/** Hides the braces of placeholders, which end a YAML flow mapping early. Every character keeps its position. */
export const maskPlaceholders = (text: string): string => text.replace(/\$\{(\w[^{}\n]*)\}/g, '$⟦$1⟧')

export const unmaskPlaceholders = (object: JsonObject): JsonObject =>
  mapStrings(object, (text) => text.replace(/\$⟦(.*?)⟧/g, '$${$1}')) as JsonObject
