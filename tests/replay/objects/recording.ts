/** Types and readers for the object recordings, and request serialization in the recorder's format. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Operation } from '../../../engine/api/json-patch.ts'
import type { KubeObject } from '../../../engine/api/object.ts'

export type Json = unknown
export type Fields = Readonly<Record<string, Json>>

export interface Item {
  readonly id: string
  readonly status: number
  readonly body?: Fields
  readonly also?: readonly Fields[]
}

export interface DefaultsItem extends Item {
  readonly path: string
  readonly request: Fields
  readonly stored?: Fields
  readonly warnings?: readonly string[]
}

export interface PatchedItem extends Item {
  readonly base: string
  readonly patch: readonly Operation[]
  readonly query?: string
  readonly stored_patch?: readonly Operation[] | null
  readonly answer?: Fields
  readonly subresource?: string
}

export interface Base {
  readonly id: string
  readonly path?: string
  readonly request: Fields
  readonly stored?: Fields
}

export interface TableItem {
  readonly id: string
  readonly kind: string
  readonly apiVersion?: string
  readonly at?: string
  readonly object?: KubeObject
  readonly columns?: readonly Fields[] | null
  readonly rows?: readonly { readonly cells: readonly Json[] }[]
}

/**
 * A JSON reviver that preserves number literals: `1.0` causes a different error than `1`, and some values exceed
 * JavaScript's precision.
 */
export const preserveNumberLiteral = (
  _name: string,
  value: Json,
  { source }: { readonly source?: string } = {},
): Json => (typeof value === 'number' && source !== undefined && String(value) !== source ? raw.rawJSON(source) : value)

/** JSON.rawJSON exists at run time but is missing from TypeScript's library types. */
export const raw = JSON as unknown as {
  rawJSON(text: string): Json
  isRawJSON(value: Json): value is { rawJSON: string }
}

export const UNUSUAL_NUMBER = /\d{16}|\d\.\d*0\b|\d[eE]/

export const parseLine = (line: string): Json =>
  UNUSUAL_NUMBER.test(line) ? JSON.parse(line, preserveNumberLiteral as never) : JSON.parse(line)

/** Reads a JSONL file. A missing file is empty, because a directory may contain only some recordings. */
export const readLines = <T>(file: string): readonly T[] =>
  (existsSync(file) ? readFileSync(file, 'utf8') : '')
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => parseLine(line) as T)

export const filesIn = (folder: string): readonly string[] =>
  existsSync(folder)
    ? readdirSync(folder)
        .filter((name) => name.endsWith('.jsonl'))
        .map((name) => join(folder, name))
    : []

/** Runs of more than 1,000 `x` characters are recorded as their length. */
export const LENGTH_PLACEHOLDER = /\$length:(\d+)/g

export function expandLongStrings<T>(value: T): T {
  const text = JSON.stringify(value)
  return text.includes('$length:')
    ? (JSON.parse(text.replace(LENGTH_PLACEHOLDER, (_all, count) => 'x'.repeat(Number(count)))) as T)
    : value
}

/** Serializes JSON exactly as the recorder did, because error messages quote the first bytes. */
export function serializeRequest(value: Json): string {
  if (raw.isRawJSON(value)) return value.rawJSON
  if (Array.isArray(value)) return `[${value.map(serializeRequest).join(', ')}]`
  if (typeof value !== 'object' || value === null) return escapeNonAscii(JSON.stringify(value))
  const members = Object.entries(value).map(
    ([key, inner]) => `${escapeNonAscii(JSON.stringify(key))}: ${serializeRequest(inner)}`,
  )
  return `{${members.join(', ')}}`
}

export const escapeNonAscii = (text: string): string =>
  text.replace(/[^\x00-\x7f]/g, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)
