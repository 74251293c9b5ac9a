/**
 * Finds the field behind a decoding error. The API server names no field when it cannot parse a quantity, a time or base64 data, and it
 * omits list indexes and map keys when a value has the wrong type.
 */

import { decode } from '../../../api/decode.ts'
import type { ServedKind } from '../../../api/schema.ts'
import { invalidLeaves, type TypedField } from '../../../diagnosis/manifests/typed-fields.ts'
import { stringifyJson } from '../../../std/int64.ts'
import { isList, type JsonObject, type JsonValue, toPlainJson } from '../../../std/json-value.ts'
import type { ApiError } from '../../model/findings/api-error.ts'
import { parseDecodeError } from './parse-api-error.ts'

export interface UndecodableField extends TypedField {
  /** The API server's error if this were the only invalid field. */
  readonly error: ApiError
}

/** A copy of the value that has only what lies on the path. */
function isolate(value: JsonValue, [key, ...rest]: readonly string[]): JsonValue {
  if (key === undefined) return value
  return isList(value) ? [isolate(value[Number(key)]!, rest)] : { [key]: isolate((value as JsonObject)[key]!, rest) }
}

const MAX_SHOWN_LENGTH = 60

/** Undefined for the data of a Secret, because reports end up in CI logs. */
function shownValue({ name, value }: TypedField, kind: string): string | undefined {
  if (kind === 'Secret' && /^(?:data|stringData)\b/.test(name)) return undefined
  const text = stringifyJson(value)
  return text.length > MAX_SHOWN_LENGTH ? `${text.slice(0, MAX_SHOWN_LENGTH)}...` : text
}

/** Returns every field of the object whose value the API server cannot decode. */
export const undecodableFields = (object: JsonObject, { type, kind }: ServedKind): readonly UndecodableField[] =>
  invalidLeaves({ path: [], name: '', value: object, type: { type } }).map((field) => {
    const { error = 'cannot be decoded' } = decode(toPlainJson(isolate(object, field.path)), type, 'Ignore')
    return { ...field, error: parseDecodeError(field.name, shownValue(field, kind), error) }
  })
