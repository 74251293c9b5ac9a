/**
 * Determines which lists a strategic merge patch merges by key. Built-in kinds use the API schema; other kinds use the
 * document in the `openapi` field.
 *
 * Upstream: sigs.k8s.io/kustomize/kyaml/openapi
 */
import type { Field, FieldType, TypeName } from '../../api/schema.ts'
import { kindOfObject, typeOf } from '../../api/schema-table.ts'
import { isList, isMap, type Tree, type TreeMap, treeAt } from '../../std/tree.ts'
import { groupVersionIn } from './resource.ts'

export interface MergedField {
  /** A list whose items are matched by `key`, or by value if it has none. */
  readonly merges: boolean
  readonly key?: string | undefined
  readonly inside?: Fields | undefined
}

/** Looks up the merge strategy of a map's field. */
export type Fields = (name: string) => MergedField | undefined

export type MergeSchema = (object: TreeMap) => Fields | undefined

const insideOf = (is: FieldType): TypeName | undefined => {
  if ('type' in is) return is.type
  return 'list' in is ? insideOf(is.list) : 'map' in is ? insideOf(is.map) : undefined
}

const mergedField = ({ is, patch, patchKey }: Field): MergedField => {
  const type = insideOf(is)
  return {
    merges: patch?.startsWith('merge') ?? false,
    key: patchKey,
    inside: type === undefined ? type : fieldsOf(type),
  }
}

const fieldsOf =
  (type: TypeName): Fields =>
  (name) => {
    const field = typeOf(type).fields[name]
    return field && mergedField(field)
  }

export const builtInSchema: MergeSchema = ({ apiVersion, kind }) => {
  const type = kindOfObject(String(apiVersion), String(kind))?.type
  return type === undefined ? type : fieldsOf(type)
}

const isOfKind = (definition: Tree, { apiVersion, kind }: TreeMap): boolean => {
  const kinds = treeAt(definition, 'x-kubernetes-group-version-kind')
  const { group, version } = groupVersionIn(String(apiVersion))
  return (
    isList(kinds) &&
    kinds.some((one) => isMap(one) && one.kind === kind && one.version === version && String(one.group ?? '') === group)
  )
}

/** Builds a merge schema from an OpenAPI document, falling back to the built-in schema. */
export function describedSchema(document: Tree): MergeSchema {
  const definitions = treeAt(document, 'definitions')
  const known = isMap(definitions) ? definitions : {}
  const resolved = (schema: Tree | undefined): Tree | undefined => {
    const link = treeAt(schema, '$ref')
    return typeof link === 'string' ? resolved(known[link.slice(link.lastIndexOf('/') + 1)]) : schema
  }
  const describedFields =
    (schema: Tree | undefined): Fields =>
    (name) => {
      const field = resolved(treeAt(schema, 'properties', name) ?? treeAt(schema, 'additionalProperties'))
      if (!isMap(field)) return undefined
      const key = field['x-kubernetes-patch-merge-key']
      return {
        merges: String(field['x-kubernetes-patch-strategy'] ?? '').startsWith('merge'),
        key: typeof key === 'string' ? key : undefined,
        inside: describedFields(resolved(field.items) ?? field),
      }
    }
  return (object) => {
    const definition = Object.values(known).find((one) => isOfKind(one, object))
    return definition ? describedFields(definition) : builtInSchema(object)
  }
}
