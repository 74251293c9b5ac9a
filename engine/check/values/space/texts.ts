/**
 * Generates tricky strings for `kubefold check --search-values`. They are valid in a label, an annotation or an
 * environment variable, but break a template that omits `quote` or passes the wrong context to `tpl`. A `ValueNode`
 * describes one key of the chart's values.
 */
import { isList, isMap, type JsonValue } from '../../../std/json-value.ts'
import { isMetadata, passesThrough } from './fill.ts'
import { nameOf, type ValueNode } from './tree.ts'

const isEnvironment = (node: ValueNode): boolean => /(env|envs|envVars|environment)$/i.test(nameOf(node))

/** Replaces the text of the last entry, in a map of strings or in a list of `name` and `value`. */
function withLastText(value: JsonValue, text: string): JsonValue {
  if (isList(value)) {
    const last = value.at(-1)
    return isMap(last) && typeof last.value === 'string' ? value.with(-1, { ...last, value: text }) : value
  }
  const [key, last] = Object.entries(isMap(value) ? value : {}).at(-1) ?? []
  return isMap(value) && typeof last === 'string' ? { ...value, [key!]: text } : value
}

/** Variants of a filled value: with a string that needs `quote`, and with a template that needs the right context. */
export function textVariantsOf(node: ValueNode, value: JsonValue): readonly JsonValue[] {
  if (!isMetadata(node) && !isEnvironment(node)) return []
  const isWrittenByEntry = node.children.size > 0
  const isTemplate = passesThrough(node, /^tpl$/) && !/labels$/i.test(nameOf(node))
  return [
    ...(isWrittenByEntry ? [withLastText(value, 'true')] : []),
    ...(isTemplate ? [withLastText(value, '{{ .Release.Name }}')] : []),
  ]
}
