/** Finds the fields and values of a partial object that its kind cannot have, so that no expectation holds because of a typo. */
import { fieldPathText } from '../../std/field-path.ts'
import { isList, isMap, type JsonObject, type JsonValue } from '../../std/json-value.ts'
import type { PartialObjectMistake } from '../problems/invalid-partial-object.ts'
import { type FieldSchema, schemaOfKey } from '../schema/field-schema.ts'
import { type SchemaFindings, suspectIn, unknownField, valueMistake } from '../schema/rules.ts'

export interface LocatedMistake {
  /** Within the partial object. */
  readonly path: readonly string[]
  readonly mistake: PartialObjectMistake
}

/** Chainsaw writes JMESPath in parentheses, and iterates with `~.`. */
const isExpressionKey = (key: string): boolean => /^(\(|~\w*\.)/.test(key)
/** A variable of Chainsaw, such as `($name)`. */
const isBinding = (value: JsonValue): boolean => typeof value === 'string' && /^\(\$.*\)$/.test(value)

export function checkPartialObject(fields: JsonObject, root: FieldSchema): SchemaFindings<LocatedMistake> {
  const findings: SchemaFindings<LocatedMistake> = { mistakes: [], suspects: [] }

  function noteSuspect(schema: FieldSchema, value: JsonValue): void {
    const suspect = suspectIn(schema, value)
    if (suspect) findings.suspects.push(suspect)
  }

  function checkField(key: string, value: JsonValue, parent: FieldSchema, parentPath: readonly string[]): void {
    const path = [...parentPath, key]
    const schema = schemaOfKey(parent, key)
    noteSuspect(parent, key)
    if (isExpressionKey(key)) findings.mistakes.push({ path, mistake: { type: 'expression-as-field' } })
    else if (schema) checkValue(value, schema, path)
    else {
      const owner = { path: partialPathText(parentPath), schemas: [parent] }
      findings.mistakes.push({ path, mistake: unknownField(key, owner, { path: '', schemas: [root] }) })
    }
  }

  function checkItems(items: readonly JsonValue[], list: FieldSchema, path: readonly string[]): void {
    const schema = list.is === 'list' ? list.item : list
    for (const [index, item] of items.entries()) checkValue(item, schema, [...path, String(index)])
  }

  function checkValue(value: JsonValue, schema: FieldSchema, path: readonly string[]): void {
    const mistake = isBinding(value) ? ({ type: 'expression-as-field' } as const) : valueMistake(schema, value)
    if (mistake) findings.mistakes.push({ path, mistake })
    else if (isList(value)) checkItems(value, schema, path)
    else if (isMap(value)) for (const [key, field = null] of Object.entries(value)) checkField(key, field, schema, path)
    else noteSuspect(schema, value)
  }

  checkValue(fields, root, [])
  return findings
}

/** `spec.containers[0].image` */
export const partialPathText = (path: readonly string[]): string =>
  fieldPathText(path.map((key) => (/^\d+$/.test(key) ? Number(key) : key)))
