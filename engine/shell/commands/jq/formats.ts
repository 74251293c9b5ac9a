/** jq's format strings: `@base64`, `@csv`, `@sh` and others. */
import { encodeBase64, textOfBase64, utf8Bytes } from '../../../std/base64.ts'
import { describeValue, isList, type Json, jqError, stringify, textOf } from './json.ts'

const escaping =
  (escapes: Readonly<Record<string, string>>) =>
  (value: Json): string =>
    textOf(value).replace(/[&<>'"]/g, (char) => escapes[char]!)

const HTML_ESCAPES = { '&': '&amp;', '<': '&lt;', '>': '&gt;', "'": '&#39;', '"': '&quot;' }

function formatRow(value: Json, format: string, separator: string, quote: (text: string) => string): string {
  if (!isList(value)) throw jqError(`${describeValue(value)} cannot be ${format}-formatted, only array`)
  const cell = (item: Json): string => {
    if (typeof item === 'object' && item !== null) throw jqError(`${describeValue(item)} is not valid in a csv row`)
    return typeof item === 'string' ? quote(item) : item === null ? '' : stringify(item)
  }
  return value.map(cell).join(separator)
}

const TSV_ESCAPES: Readonly<Record<string, string>> = { '\t': '\\t', '\n': '\\n', '\r': '\\r', '\\': '\\\\' }

const shellWord = (value: Json): string => {
  if (typeof value === 'object' && value !== null) throw jqError(`${describeValue(value)} can not be escaped for shell`)
  return typeof value === 'string' ? `'${value.replaceAll("'", "'\\''")}'` : stringify(value)
}

const FORMATS: Readonly<Record<string, (value: Json) => string>> = {
  text: textOf,
  json: (value) => stringify(value),
  csv: (value) => formatRow(value, 'csv', ',', (text) => `"${text.replaceAll('"', '""')}"`),
  tsv: (value) => formatRow(value, 'tsv', '\t', (text) => text.replace(/[\t\n\r\\]/g, (char) => TSV_ESCAPES[char]!)),
  html: escaping(HTML_ESCAPES),
  uri: (value) =>
    encodeURIComponent(textOf(value)).replace(
      /[!'()*]/g,
      (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`,
    ),
  sh: (value) => (isList(value) ? value.map(shellWord).join(' ') : shellWord(value)),
  base64: (value) => encodeBase64(utf8Bytes(textOf(value))),
  base64d: (value) => textOfBase64(textOf(value)),
}

export function applyFormat(name: string, value: Json): string {
  const format = Object.hasOwn(FORMATS, name) ? FORMATS[name] : undefined
  if (!format) throw jqError(`${name} is not a valid format`)
  return format(value)
}
