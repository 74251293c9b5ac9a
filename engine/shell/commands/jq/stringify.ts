/** Serializes jq values as JSON, for output and for error messages. */
import { type Budget, enforce, spend, TEXT_LENGTH } from '../../../std/budget.ts'
import { sortedKeys } from './compare.ts'
import { isList, isLiteral, isObject, type Json, type JsonObject, type Kind, kindOf } from './json.ts'
import { JQ_VALUE_DEPTH, spendOnText } from './limits.ts'
import { formatDouble } from './numbers.ts'

export interface FormatOptions {
  /** Undefined for compact output. */
  readonly indent?: string
  readonly sortKeys?: boolean
  readonly ascii?: boolean
  readonly color?: boolean
}

/** An escape takes up to six characters, so a long string is measured before it is quoted. */
function enforceQuotedLength(text: string, ascii: boolean): void {
  let length = text.length
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at)
    if (code < 8 || (code > 13 && code < 32) || code === 127 || (ascii && code > 127)) length += 5
  }
  enforce(TEXT_LENGTH, length)
}

function quote(text: string, ascii = false): string {
  if (text.length * 6 > TEXT_LENGTH.max) enforceQuotedLength(text, ascii)
  const escaped = (char: string): string => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`
  return JSON.stringify(text).replace(ascii ? /[\u007f-\uffff]/g : /\u007f/g, escaped)
}

function scalarText(value: Exclude<Json, readonly Json[] | JsonObject>, ascii = false): string {
  if (typeof value === 'string') return quote(value, ascii)
  if (typeof value === 'number') return formatDouble(value)
  return isLiteral(value) ? value.text : String(value)
}

const COLORS: Readonly<Record<Kind | 'key', string>> = {
  null: '0;90',
  boolean: '0;39',
  number: '0;39',
  string: '0;32',
  array: '1;39',
  object: '1;39',
  key: '1;34',
}

export function stringify(root: Json, budget: Budget, { indent, sortKeys, ascii, color }: FormatOptions = {}): string {
  const parts: string[] = []
  let length = 0
  const write = (text: string, kind?: Kind | 'key'): void => {
    length += text.length
    enforce(TEXT_LENGTH, length)
    parts.push(color && kind ? `\u001b[${COLORS[kind]}m${text}\u001b[0m` : text)
  }
  const newline = (depth: number): void => void (indent !== undefined && write(`\n${indent.repeat(depth)}`))
  const writeValue = (value: Json, depth: number): void => {
    spend(budget, 3)
    enforce(JQ_VALUE_DEPTH, depth)
    const kind = kindOf(value)
    if (!isList(value) && !isObject(value)) return void write(scalarText(value, ascii), kind)
    const members = isList(value) ? value : sortKeys ? sortedKeys(value, budget) : [...value.keys()]
    if (members.length === 0) return void write(isList(value) ? '[]' : '{}', kind)
    write(isList(value) ? '[' : '{', kind)
    for (const [at, member] of members.entries()) {
      if (at > 0) write(',', kind)
      newline(depth + 1)
      if (isObject(value)) {
        write(quote(member as string, ascii), 'key')
        write(indent === undefined ? ':' : ': ', kind)
      }
      writeValue(isObject(value) ? value.get(member as string)! : member, depth + 1)
    }
    newline(depth)
    write(isList(value) ? ']' : '}', kind)
  }
  writeValue(root, 0)
  spendOnText(budget, length)
  return parts.join('')
}

/** Like `tostring`: strings are unchanged and other values become JSON. */
export const textOf = (value: Json, budget: Budget): string =>
  typeof value === 'string' ? value : stringify(value, budget)

/** Compact JSON that is correct for the first `room` characters, at a cost that does not depend on the value's size. */
function prefixOf(value: Json, room: number): string {
  if (!isList(value) && !isObject(value)) return scalarText(typeof value === 'string' ? value.slice(0, room) : value)
  let text = isList(value) ? '[' : '{'
  for (const [key, member] of value.entries()) {
    if (text.length > 1) text += ','
    if (typeof key === 'string') text += `${quote(key.slice(0, room))}:`
    if (text.length >= room) break
    text += prefixOf(member, room - text.length)
  }
  return text + (isList(value) ? ']' : '}')
}

export function abbreviate(value: Json, maxLength: number): string {
  const text = prefixOf(value, maxLength + 1)
  return text.length > maxLength ? `${text.slice(0, maxLength - 3)}...` : text
}

/** Describes a value in an error message: `object ({"b":"a lon...)`. */
export const describeValue = (value: Json): string => `${kindOf(value)} (${abbreviate(value, 14)})`
