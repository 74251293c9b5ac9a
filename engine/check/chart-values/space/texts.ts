/**
 * Generates strings that are valid in a label, an annotation or an environment variable, but break a template that omits `quote` or
 * passes the wrong context to `tpl`.
 */
import { isList, isMap, type JsonValue } from '../../../std/json-value.ts'
import { isMetadata, passesThrough } from './fill.ts'
import { keyNameOf, type ValueNode } from './tree.ts'

const isEnvironment = (node: ValueNode): boolean => /(env|envs|envVars|environment)$/i.test(keyNameOf(node))

/** Replaces the text of the last entry, in a map of strings or in a list of `name` and `value`. */
function withLastText(value: JsonValue, text: string): JsonValue {
  if (isList(value)) {
    const last = value.at(-1)
    return isMap(last) && typeof last.value === 'string' ? value.with(-1, { ...last, value: text }) : value
  }
  if (!isMap(value)) return value
  const [key, last] = Object.entries(value).at(-1) ?? []
  return typeof last === 'string' ? { ...value, [key!]: text } : value
}

/** Variants of a filled value: with a string that needs `quote`, and with a template that needs the right context. */
export function textVariantsOf(node: ValueNode, value: JsonValue): readonly JsonValue[] {
  if (!isMetadata(node) && !isEnvironment(node)) return []
  // `toYaml` quotes by itself, so only a loop over the entries can forget to.
  const isWrittenByEntry = node.children.size > 0
  const isTemplate = passesThrough(node, /^tpl$/) && !/labels$/i.test(keyNameOf(node))
  return [
    ...(isWrittenByEntry ? [withLastText(value, 'true')] : []),
    ...(isTemplate ? [withLastText(value, '{{ .Release.Name }}')] : []),
  ]
}
