/** Replaces deprecated names of fields and fault kinds in a Check with the current names, before it is validated. */
import { FAULT_ALIASES } from '../../../search/faults/catalogue.ts'
import { isList, isMap, type JsonObject, type JsonValue } from '../../../std/json-value.ts'
import { getOwn, hasOwn } from '../../../std/own.ts'

/**
 * The current name for each deprecated field, by the path of its parent without list indexes. YAML 1.1 reads the key
 * `on` as `true`.
 */
const FIELD_ALIASES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  spec: { lasts: 'duration' },
  'spec.steps': { on: 'target', true: 'target', lasts: 'duration' },
  'spec.faults': { most: 'max', apart: 'minInterval', longest: 'maxDuration' },
  'spec.expect': { lasting: 'for' },
}

/** The fields whose values are kinds of fault. */
export const KIND_FIELDS = ['spec.steps.fault', 'spec.faults.kinds']

export const aliasesAt = (path: readonly string[]): ReadonlyMap<string, string> =>
  new Map(Object.entries(getOwn(FIELD_ALIASES, path.join('.')) ?? {}))

export function withStandardNames(value: JsonValue, path: readonly string[] = []): JsonValue {
  if (isList(value)) return value.map((item) => withStandardNames(item, path))
  if (typeof value === 'string' && KIND_FIELDS.includes(path.join('.')) && Object.hasOwn(FAULT_ALIASES, value))
    return FAULT_ALIASES[value]!
  if (!isMap(value)) return value
  const aliases = aliasesAt(path)
  const fields = Object.entries(value).map(([key, field]) => {
    const standard = aliases.get(key)
    // An alias beside its current name is kept, so that validation reports it.
    const name = standard === undefined || hasOwn(value, standard) ? key : standard
    return [name, withStandardNames(field!, [...path, name])]
  })
  return Object.fromEntries(fields)
}

/** The path of a field as the file spells it. */
export function pathAsWritten(tree: JsonObject, path: readonly string[]): readonly string[] {
  const parentPath = path.slice(0, -1)
  const parent = parentPath.reduce<JsonValue | undefined>(
    (value, key) => getOwn(value as JsonObject | undefined, key),
    tree,
  )
  const aliases = aliasesAt(parentPath.filter((key) => !/^\d+$/.test(key)))
  const written = [...aliases].find(([alias, name]) => name === path.at(-1) && isMap(parent) && hasOwn(parent, alias))
  return written ? [...parentPath, written[0]] : path
}
