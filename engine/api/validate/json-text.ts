/** Go's encoding/json errors for strings that must contain a JSON object, such as registry credentials in a Secret. */
import { isExactNumber } from '../../std/exact-number.ts'
import { parseJson } from '../../std/json.ts'

function kindOf(value: unknown): string {
  if (Array.isArray(value)) return 'array'
  if (typeof value === 'number' || isExactNumber(value)) return 'number'
  return typeof value === 'boolean' ? 'bool' : typeof value
}

/** Undefined when the text is a JSON object, or null. */
export function jsonObjectErrorOf(text: string): string | undefined {
  const read = parseJson(text)
  if ('problem' in read) return read.problem
  const kind = kindOf(read.value)
  return kind === 'object' ? undefined : `json: cannot unmarshal ${kind} into Go value of type map[string]interface {}`
}
