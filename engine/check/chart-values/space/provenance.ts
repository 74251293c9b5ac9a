/**
 * Decides how far the chart vouches for a value that the search tries. The result is `switch` for a flipped boolean, `word` for a value of
 * an enumeration, `example` for one of the chart's examples, `typed` for an invented value of the right type, `removal` for a cleared
 * default, and otherwise `guess`.
 */
import { isList, isMap, type JsonValue } from '../../../std/json-value.ts'
import { ANY_KEY } from '../../load/template-analysis/use.ts'
import { isBlank, nestedValues, renamesObjects } from '../../load/unused-values/overrides.ts'
import type { Provenance, ValueOverride } from '../../model/findings/values-candidate.ts'
import { expectedFromSchema, matchesType } from './expected.ts'
import { comparedWith, hasFlagName, hasPodFieldName, isMetadata, isPrimitive, outputFieldOf } from './fill.ts'
import { isOptional, isOutput, keyNameOf, type ValueNode } from './tree.ts'

/** `<your host>`, `${TOKEN}`, `...`, `CHANGEME`, or `{{ .Values.myEnv }}`, which the user is to define. */
const PLACEHOLDER = /<[^<>]+>|\$\{|\.Values\.|\.\.\.|xxx|(?:change|replace)[-_ ]?me|\byour[-_ ]/i

const hasPlaceholder = (value: JsonValue): boolean =>
  nestedValues(value).some((part) => typeof part === 'string' && PLACEHOLDER.test(part))

/** Whether the value has the type of the Kubernetes field that it lands in. */
function hasTypeOfField(node: ValueNode, value: JsonValue): boolean {
  const { expected } = outputFieldOf(node)
  if (expected?.types.length && matchesType(expected, value)) return true
  // Otherwise the field may be unknown, as when bad indentation hides it. The name of the key and its default can still identify it:
  // `podLabels: {}` is metadata, and `tolerations: []` is a field of a Pod if a template copies it as a whole.
  if (isMetadata(node)) return isMap(node.currentValue)
  const isCopied = node.uses.some(({ usage }) => usage.type === 'whole')
  return isCopied && hasPodFieldName(node) && (isList(node.currentValue) || isMap(node.currentValue))
}

/** `type: object` says nothing about the keys, so a list or a map is certain only if each of its parts is. */
function hasCertainType(node: ValueNode, value: JsonValue): boolean {
  if (hasTypeOfField(node, value)) return true
  if (isPrimitive(value))
    return node.schemas.some((schema) => schema.type !== undefined && matchesType(expectedFromSchema(schema), value))
  if (isBlank(value)) return false
  return Object.entries(value!).every(([key, part]) => {
    const child = node.children.get(key) ?? node.children.get(ANY_KEY)
    return child !== undefined && hasCertainType(child, part)
  })
}

/** A default of `false` may stand for a number or a name that is not set, as in `nodePort: false`. */
function isSwitch(node: ValueNode, value: JsonValue): boolean {
  if (hasFlagName(node) || hasCertainType(node, value)) return true
  const meansUnset = node.currentValue === false && node.uses.some(isOutput) && isOptional(node)
  return typeof node.currentValue === 'boolean' && !meansUnset
}

/** The chart keeps the value or its section only for existing users, or for clusters before v1.25, so it vouches for nothing there. */
function isRetired(node: ValueNode): boolean {
  if (!node.parent) return false
  const isDeprecated =
    /\bdeprecated\b/i.test(node.description) || node.schemas.some(({ deprecated }) => deprecated === true)
  return isDeprecated || /^psp|podSecurityPolic/i.test(keyNameOf(node)) || isRetired(node.parent)
}

export function provenanceAt(node: ValueNode, override: ValueOverride): Provenance {
  const { value, origin } = override
  if (isRetired(node)) return 'guess'
  if (origin === 'switch') return isSwitch(node, value) ? 'switch' : 'guess'
  // `resources: {}`, where the default has requests.
  if (isBlank(value)) return 'removal'
  // `mode: cluster`, where a template has `eq .Values.mode "cluster"`.
  if (comparedWith(node).includes(value)) return 'word'
  if (origin === 'chart') {
    // `host: <your host>`, from a commented example.
    if (hasPlaceholder(value)) return 'guess'
    // `logLevel: debug` from an `enum` of the schema is a word. A commented-out list of `tolerations` is an example.
    return isPrimitive(value) && !node.examples.includes(value) ? 'word' : 'example'
  }
  // The value is invented. `replicas: 3` for a default of 1, a `nameOverride`, and a string where the schema says `type: string` are
  // typed. A string for a key of which nothing gives the type is a guess.
  const isOtherNumber = typeof value === 'number' && typeof node.currentValue === 'number'
  return isOtherNumber || renamesObjects(override) || hasCertainType(node, value) ? 'typed' : 'guess'
}
