/** Replaces deprecated names of fields and fault kinds in a Check with the current names, before it is validated. */
import { FAULT_ALIASES } from '../../../search/faults/catalogue.ts'
import { isList, isMap, type JsonObject, type JsonValue } from '../../../std/json-value.ts'
import { getOwn, hasOwn } from '../../../std/own.ts'
import { type JsonSchema, jsonSchemaOf } from '../../schema/json-schema.ts'
import { checkSchema } from './schema.ts'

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
const KIND_FIELDS = ['spec.steps.fault', 'spec.faults.kinds']

const aliasesAt = (path: readonly string[]): ReadonlyMap<string, string> =>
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

function withAliases(schema: JsonSchema, path: readonly string[]): JsonSchema {
  if (schema.items) return { ...schema, items: withAliases(schema.items, path) }
  if (KIND_FIELDS.includes(path.join('.'))) return { ...schema, enum: [...schema.enum!, ...Object.keys(FAULT_ALIASES)] }
  if (!schema.properties) return schema
  const fields = Object.entries(schema.properties).map(([name, field]) => [name, withAliases(field, [...path, name])])
  const aliases = [...aliasesAt(path)].map(([alias, name]) => [
    alias,
    { deprecated: true, description: `An earlier name of "${name}".` },
  ])
  return { ...schema, properties: Object.fromEntries([...fields, ...aliases]) }
}

/**
 * The JSON Schema for editors. It accepts the aliases, and marks them as deprecated.
 * @internal A test writes it to cli/schemas.
 */
export const checkJsonSchema = (): JsonSchema => withAliases(jsonSchemaOf(checkSchema), [])
