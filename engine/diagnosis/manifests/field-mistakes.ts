/** Names the mistake behind a flaw that no change of layout repairs. */

import type { FieldType, Scalar } from '../../api/schema.ts'
import { typeOf } from '../../api/schema-table.ts'
import { isJsonString } from '../../std/int64.ts'
import { isList, isMap, type JsonValue } from '../../std/json-value.ts'
import { mistakeOfMessage } from '../../std/yaml/explain.ts'
import type { Mistake, ValueForm } from '../causes/manifests/mistakes.ts'
import { suggestField } from './field-suggestion.ts'
import { type Lines, mayHoldSecret } from './lines.ts'
import { type Flaw, fieldName, type Reading } from './reading.ts'

const SCALAR_FORMS: Readonly<Record<Scalar, ValueForm>> = {
  string: 'string',
  boolean: 'boolean',
  int32: 'integer',
  int64: 'integer',
  double: 'number',
  bytes: 'base64',
  quantity: 'quantity',
  time: 'time',
  microTime: 'time',
  intOrString: 'integer',
  any: 'mapping',
}

const expectedForm = (type: FieldType): ValueForm =>
  'scalar' in type ? SCALAR_FORMS[type.scalar] : 'list' in type ? 'list' : 'mapping'

function formOf(value: JsonValue): ValueForm {
  if (isList(value)) return 'list'
  if (isMap(value)) return 'mapping'
  if (typeof value === 'boolean') return 'boolean'
  return isJsonString(value) ? 'string' : 'number'
}

function exampleKeyOf(type: FieldType): string | undefined {
  if (!('type' in type)) return undefined
  const { fields } = typeOf(type.type)
  return Object.keys(fields).find((name) => fields[name]!.required)
}

const isEnvVar = (type: FieldType): boolean =>
  'list' in type ? isEnvVar(type.list) : 'type' in type && type.type === 'core.v1.EnvVar'

/** The text of a scalar on its line: `yes` and `1.10` are read as `true` and `1.1`. */
function writtenValue(line: string, value: JsonValue): string | undefined {
  if (isList(value) || isMap(value)) return undefined
  if (typeof value === 'string') return value
  return /^ *(?:- +)?(?:[\w./-]+: +)?([\w.+-]+)(?: *$| +#)/.exec(line)?.[1]
}

function undecodableMistake(flaw: Extract<Flaw, { type: 'undecodable' }>, kind: string, lines: Lines): Mistake {
  const { path, value, expected, line } = flaw
  if (isEnvVar(expected)) return { type: 'env-not-list' }
  if (path.slice(-2).join() === 'selector,matchLabels' && 'scalar' in expected)
    return { type: 'selector-form', kind, needsMatchLabels: false }
  return {
    type: 'wrong-value',
    field: fieldName(path),
    found: formOf(value),
    expected: expectedForm(expected),
    value: kind === 'Secret' ? undefined : writtenValue(lines[line - 1]!, value),
    exampleKey: exampleKeyOf(expected),
  }
}

function unknownFieldMistake(flaw: Extract<Flaw, { type: 'unknown' }>, { served, flaws }: Reading): Mistake {
  const { path, parentType } = flaw
  const key = path.at(-1)!
  const parent = fieldName(path.slice(0, -1))
  // Between braces, `{ name:web }` and `{ name web }` are keys without a value.
  const [, firstWord = '', separator] = /^(\w+)([: ])/.exec(key) ?? []
  if (parentType && Object.hasOwn(typeOf(parentType).fields, firstWord))
    return { type: separator === ':' ? 'no-space-after-colon' : 'missing-colon' }
  const suggestion = suggestField(served!, path)
  if (suggestion?.type === 'misspelt') return { type: 'misspelt-field', key, parent, meant: suggestion.meant }
  if (suggestion) return { type: 'misplaced-field', key, parent, meant: suggestion.parent }
  const lacksName = flaws.some((other) => other.type === 'incomplete' && fieldName(other.path) === parent)
  if (parentType === 'core.v1.EnvVar' && lacksName) return { type: 'env-not-list' }
  if (parentType === 'meta.v1.LabelSelector')
    return { type: 'selector-form', kind: served!.kind, needsMatchLabels: true }
  return { type: 'unknown-field', key, parent }
}

/** The parser quotes the value that it cannot read. */
const withoutQuotations = (message: string): string => message.replace(/(?<= )['"`].{2,}['"`]/s, '…')

/** Undefined for what is only incomplete. `firstLine` is the line of the file on which the document starts. */
export function fieldMistake(flaw: Flaw, reading: Reading, lines: Lines, firstLine: number): Mistake | undefined {
  switch (flaw.type) {
    case 'syntax':
      return {
        type: 'unreadable',
        likely: mistakeOfMessage(flaw.message),
        message: mayHoldSecret(lines.join('\n')) ? withoutQuotations(flaw.message) : flaw.message,
      }
    case 'not-an-object':
      return { type: 'not-an-object' }
    case 'kind':
      return flaw.mistake
    case 'duplicate':
      return {
        type: 'duplicate-key',
        key: flaw.duplicate.name,
        earlierLine: firstLine - 1 + flaw.duplicate.earlierKey.line,
      }
    case 'unknown':
      return unknownFieldMistake(flaw, reading)
    case 'undecodable':
      return undecodableMistake(flaw, reading.served!.kind, lines)
    case 'misspelt-value':
      return { type: 'misspelt-value', key: fieldName(flaw.path), value: flaw.value, meant: flaw.meant }
    case 'incomplete':
      return undefined
  }
}
