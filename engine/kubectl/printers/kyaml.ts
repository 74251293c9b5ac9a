/**
 * The KYAML printer. KYAML is a subset of YAML that does not depend on indentation: flow style everywhere, always
 * quoted strings, and keys quoted only when necessary.
 *
 * Upstream: sigs.k8s.io/yaml/kyaml
 */

import { goNumber } from '../../std/go-value.ts'
import { integerText, isLargeInteger } from '../../std/int64.ts'
import { isList, isMap, type JsonObject, type JsonValue, sortedKeysOf } from '../../std/json-value.ts'

const ESCAPE: Readonly<Record<string, string>> = {
  '"': '\\"',
  '\\': '\\\\',
  '\u0007': '\\a',
  '\b': '\\b',
  '\f': '\\f',
  '\r': '\\r',
  '\t': '\\t',
  '\v': '\\v',
  '\0': '\\0',
  '\u001b': '\\e',
}

const UNSAFE = /["\\\u0000-\u001f\u007f-\u009f]/g

const escaped = (text: string): string =>
  text.replace(UNSAFE, (char) => ESCAPE[char] ?? `\\x${char.charCodeAt(0).toString(16).padStart(2, '0')}`)

/** Formats a multi-line string with one source line per line. A backslash preserves leading spaces. */
function formatMultiline(text: string, indent: string): string {
  const parts = text.split('\n')
  const last = parts.pop()!
  const formatLine = (line: string): string => `${indent}  ${line.startsWith(' ') ? '\\' : ' '}${escaped(line)}`
  const ending = last === '' ? `${indent}  "` : `${formatLine(last)}"`
  return `"\\\n${parts.map((line) => `${formatLine(line)}\\n\\\n`).join('')}${ending}`
}

const quoted = (text: string, indent: string): string =>
  text.includes('\n') ? formatMultiline(text, indent) : `"${escaped(text)}"`

const PLAIN_KEY = /^[A-Za-z_][\w./-]*$/
const AMBIGUOUS_KEY = /^(y|yes|n|no|on|off|true|false|null|inf|nan)$/i

const keyText = (key: string): string => (PLAIN_KEY.test(key) && !AMBIGUOUS_KEY.test(key) ? key : `"${escaped(key)}"`)

const formatScalar = (value: JsonValue, indent: string): string => {
  if (typeof value === 'string') return isLargeInteger(value) ? integerText(value) : quoted(value, indent)
  if (typeof value === 'number')
    return Number.isInteger(value) && Math.abs(value) < 1e21 ? goNumber(value) : String(value)
  return String(value)
}

const isCollection = (value: JsonValue): boolean => isList(value) || isMap(value)

/** `join` would copy a nested value once for each level around it. */
const concatenated = (lines: readonly string[]): string => lines.reduce((text, line) => text + line)

function formatList(values: readonly JsonValue[], indent: string, keepOrder: boolean): string {
  if (values.length === 0) return '[]'
  if (values.every(isCollection)) return `[${values.map((value) => formatValue(value, indent, keepOrder)).join(', ')}]`
  const inner = `${indent}  `
  return `[\n${concatenated(values.map((value) => `${inner}${formatValue(value, inner, keepOrder)},\n`))}${indent}]`
}

function formatMap(value: JsonObject, indent: string, keepOrder: boolean): string {
  const keys = keepOrder ? Object.keys(value) : sortedKeysOf(value)
  if (keys.length === 0) return '{}'
  const inner = `${indent}  `
  return `{\n${concatenated(keys.map((key) => `${inner}${keyText(key)}: ${formatValue(value[key]!, inner, keepOrder)},\n`))}${indent}}`
}

function formatValue(value: JsonValue, indent: string, keepOrder: boolean): string {
  if (isList(value)) return formatList(value, indent, keepOrder)
  return isMap(value) ? formatMap(value, indent, keepOrder) : formatScalar(value, indent)
}

export const formatKyaml = (value: JsonValue, { keepOrder = false }: { readonly keepOrder?: boolean } = {}): string =>
  `---\n${formatValue(value, '', keepOrder)}\n`
