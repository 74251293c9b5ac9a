/** Turns what the API server answered to a manifest into findings at the fields that it names. */

import type { FieldType, ServedKind } from '../../api/schema.ts'
import { typeOf } from '../../api/schema-table.ts'
import type { Status } from '../../api/status.ts'
import { own } from '../../std/own.ts'
import { describeUndecodable, undecodableFields } from './decode-error.ts'
import type { Finding } from './finding.ts'
import { findingAt } from './identity.ts'
import { fieldPath, type Manifest } from './manifest.ts'
import { similarName } from './similar-name.ts'

const STRICT = /(?:unknown|duplicate) field "((?:[^"\\]|\\.)+)"/g
const GO_FIELD = /Go struct field \w*\.([\w.]+) of type (\S+)/

const invalid = (manifest: Manifest, field: string, message: string, fix?: string): Finding =>
  findingAt(manifest, fieldPath(field), 'error', { rule: 'invalid-manifest', message, ...(fix && { fix }) })

/** The names of the fields of the struct at a path. */
function fieldsAt(type: FieldType | undefined, path: readonly string[]): readonly string[] {
  if (!type || 'scalar' in type) return []
  const [step, ...rest] = path
  if ('map' in type) return step === undefined ? [] : fieldsAt(type.map, rest)
  if ('list' in type) return fieldsAt(type.list, rest)
  const { fields } = typeOf(type.type)
  return step === undefined ? Object.keys(fields) : fieldsAt(own(fields, step)?.is, rest)
}

/** An unknown field is usually misspelt, or indented one level too far or not far enough. */
function fieldFix(served: ServedKind, field: string): string | undefined {
  if (served.custom) return undefined
  const path = fieldPath(field)
  const [name, parent] = [path.at(-1)!, path.slice(0, -1)]
  const siblingsAt = (at: readonly string[]): readonly string[] => fieldsAt({ type: served.type }, at)
  const siblings = siblingsAt(parent)
  if (siblings.includes(name)) return undefined
  const meant = siblings.find((one) => one.toLowerCase() === name.toLowerCase()) ?? similarName(name, siblings)
  if (meant) return `Did you mean "${meant}"?`
  const above = parent.slice(0, /^\d+$/.test(parent.at(-1) ?? '') ? -2 : -1)
  const below = siblings
    .toSorted((one, other) => Number(other === 'containers') - Number(one === 'containers'))
    .map((one) => [...parent, one])
  const home = [above, ...below].find((at) => at.length > 0 && siblingsAt(at).includes(name))
  return home && `"${name}" belongs in ${home.join('.').replace(/\.(\d+)/g, '[$1]')}. Check the indentation.`
}

export function rejectionFindings(
  manifest: Manifest,
  served: ServedKind,
  { message = '', details }: Status,
): readonly Finding[] {
  const undecodable = undecodableFields(manifest.object, served)
  if (undecodable.length > 0)
    return undecodable.map((field) =>
      findingAt(manifest, field.path, 'error', { rule: 'invalid-manifest', ...describeUndecodable(field, served) }),
    )
  const causes = details?.causes ?? []
  if (causes.length > 0)
    return causes.map(({ field = '', message: why = '' }) => invalid(manifest, field, field ? `${field}: ${why}` : why))
  const strict = [...message.matchAll(STRICT)]
  if (strict.length > 0) return strict.map(([text, field]) => invalid(manifest, field!, text, fieldFix(served, field!)))
  const [, field, type] = GO_FIELD.exec(message) ?? []
  if (field === undefined) return [invalid(manifest, 'metadata', message)]
  const isScalar = type === 'string' && /cannot unmarshal (?:number|bool)/.test(message)
  const text = message.replace(/^.*? (?:strict decoding error|json): /s, '')
  return [invalid(manifest, field, text, isScalar ? 'Put the value in quotes.' : undefined)]
}

/** A finding for a `Warning` header. */
export function warningFinding(manifest: Manifest, header: string): Finding {
  const quoted = /^299 \S+ (".*")$/s.exec(header)?.[1]
  const message = quoted ? (JSON.parse(quoted) as string) : header
  const field = /^(\S+): /.exec(message)?.[1] ?? /field "([^"]+)"/.exec(message)?.[1] ?? ''
  return findingAt(manifest, fieldPath(field), 'warning', { rule: 'api-warning', message })
}
