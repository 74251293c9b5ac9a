/**
 * Fields without a value, such as `tolerations:`. A strategic merge patch removes them from the whole object, even where
 * it does not touch it, but keeps fields that are written as `null` or `~`.
 *
 * Upstream: sigs.k8s.io/kustomize/kyaml/yaml/walk, kyaml/yaml/merge2
 * Left out: fields are identified by name, so a name that one document uses in both ways counts as an explicit null.
 */
import { isList, isMap, type JsonObject, type JsonValue } from '../../std/json-value.ts'
import type { Fields } from './merge-schema.ts'

const EXPLICIT_NULL = /(?:^|[\s{,"'])([^\s{,"':]+)["']?:\s*(?:null|Null|NULL|~)(?=[\s,}]|$)/g

function collectNullFields(value: JsonValue, names: Set<string>): void {
  if (!isMap(value) && !isList(value)) return
  for (const [name, item] of Object.entries(value)) {
    if (item === null && isMap(value)) names.add(name)
    else collectNullFields(item, names)
  }
}

/** The names of the fields that have no value in the text of a document. */
export function emptyFieldsOf(document: JsonValue, text: string): readonly string[] {
  const names = new Set<string>()
  collectNullFields(document, names)
  if (names.size > 0) for (const [, name] of text.matchAll(EXPLICIT_NULL)) names.delete(name!)
  return [...names]
}

/** Like the merge itself, this descends into maps and into lists that have a merge key. */
export function withoutEmptyFields(
  object: JsonObject,
  names: readonly string[],
  fields: Fields | undefined,
): JsonObject {
  if (names.length === 0) return object
  const entries = Object.entries(object).filter(([name, value]) => value !== null || !names.includes(name))
  return Object.fromEntries(
    entries.map(([name, value]) => {
      const field = fields?.(name)
      const visit = (item: JsonValue): JsonValue =>
        isMap(item) ? withoutEmptyFields(item, names, field?.inside) : item
      return [name, isList(value) && field?.merges ? value.map(visit) : visit(value)]
    }),
  )
}
