/**
 * Reads metadata of the upstream Go types that no npm package provides: field order, Go types, `omitempty` and protobuf
 * field numbers. go-facts/main.go generates the input, go-facts.json.
 */
import { readFileSync } from 'node:fs'

export interface GoField {
  readonly name: string
  readonly pointer: boolean
  /** As reflection prints it: `[]v1.Container`, `v1.RestartPolicy`, `map[string]string`. */
  readonly go: string
  /** The underlying kind of the element type: `struct`, `string`, `int32`, … */
  readonly kind: string
  /** The struct name, if `kind` is `struct`. */
  readonly struct?: string
  readonly number: number
  readonly omitEmpty: boolean
  readonly omitZero: boolean
  readonly patch?: string
  readonly patchKey?: string
  /** The embedded struct that declares the field, such as `ProbeHandler`. */
  readonly embedded?: string
}

function parseField(line: string): GoField {
  const tokens = line.split(' ')
  const [name, go, kind] = tokens as [string, string, string]
  const struct = kind === 'struct' ? tokens[3] : undefined
  const rest = tokens.slice(struct ? 4 : 3)
  const option = (key: string): string | undefined =>
    rest.find((token) => token.startsWith(`${key}=`))?.slice(key.length + 1)
  const patch = option('patch')
  const patchKey = option('key')
  const embedded = option('in')
  return {
    name: name.replace('*', ''),
    pointer: name.endsWith('*'),
    go,
    kind,
    ...(struct && { struct }),
    number: /^\d+$/.test(rest[0] ?? '') ? Number(rest[0]) : 0,
    omitEmpty: rest.includes('omitempty'),
    omitZero: rest.includes('omitzero'),
    ...(patch && { patch }),
    ...(patchKey && { patchKey }),
    ...(embedded && { embedded }),
  }
}

export function readGoTypes(): ReadonlyMap<string, readonly GoField[]> {
  const text = readFileSync(new URL('go-facts.json', import.meta.url), 'utf8')
  const types = JSON.parse(text) as Record<string, string[]>
  return new Map(Object.entries(types).map(([name, fields]) => [name, fields.map(parseField)]))
}
