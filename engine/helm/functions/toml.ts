/**
 * `toToml`, with the layout of Helm's encoder: sorted keys, plain values before tables, and indented nested tables.
 *
 * Upstream: github.com/BurntSushi/toml/encode.go
 */
import { catchTemplateError, fail, isTemplateError } from '../../lang/go-template/errors.ts'
import { isList, isMap, printed, type Value, type ValueMap } from '../../lang/go-template/values.ts'
import { sortedKeysOf } from '../../std/json-value.ts'

const keyText = (key: string): string => (/^[\w-]+$/.test(key) ? key : JSON.stringify(key))

const isTable = (value: Value): boolean => isMap(value) || (isList(value) && value.length > 0 && value.every(isMap))

/** The keys that have a value, those of tables last. */
function keysOf(table: ValueMap): readonly string[] {
  const keys = sortedKeysOf(table).filter((key) => table[key] !== null && table[key] !== undefined)
  return [...keys.filter((key) => !isTable(table[key])), ...keys.filter((key) => isTable(table[key]))]
}

function inline(value: Value): string {
  if (value === null || value === undefined) return fail('toml: cannot encode array with nil element')
  if (typeof value === 'string') return JSON.stringify(value)
  if (typeof value === 'number') return printed(value).replace(/^-?\d+$/, '$&.0')
  if (isList(value)) return `[${value.map(inline).join(', ')}]`
  if (!isMap(value)) return String(value)
  const entries = keysOf(value).map((key) => `${keyText(key)} = ${inline(value[key])}`)
  return `{${entries.join(', ')}}`
}

function tableText(table: ValueMap, path: readonly string[]): string {
  const indent = '  '.repeat(path.length)
  const entries = keysOf(table).map((key) => {
    const value = table[key]
    const inner = [...path, keyText(key)]
    if (isMap(value)) return `${path.length === 0 ? '\n' : ''}${indent}[${inner.join('.')}]\n${tableText(value, inner)}`
    if (!isTable(value)) return `${indent}${keyText(key)} = ${inline(value)}\n`
    return (value as readonly ValueMap[])
      .map((item) => `\n${indent}[[${inner.join('.')}]]\n${tableText(item, inner)}`)
      .join('')
  })
  return entries.join('')
}

export const mustToToml = (value: Value): string =>
  isMap(value) ? tableText(value, []).replace(/^\n/, '') : value === null ? '' : inline(value)

/** An error becomes the result, as in Helm. */
export function toToml(value: Value): string {
  const text = catchTemplateError(() => mustToToml(value))
  return isTemplateError(text) ? text.message : text
}
