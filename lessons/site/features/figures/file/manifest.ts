/** Puts the chosen options of a figure's settings into its manifests, and writes the YAML that an option stands for. */

import { isRecord, type JsonValue, jsonAtPath } from '#engine/std/json-value.ts'
import { formatYaml } from '#engine/std/yaml.ts'
import { type FieldPath, fieldPathOf } from '../../pictures/field-path.ts'
import type { Choices } from '../protocol.ts'
import type { Figure, Setting } from './figure.ts'

/** `Deployment/web` */
export const referenceTo = (object: JsonValue): string =>
  `${jsonAtPath(object, 'kind')}/${jsonAtPath(object, 'metadata', 'name')}`

/** Null removes the field. */
function withField(parent: JsonValue | undefined, [key, ...rest]: FieldPath, value: JsonValue): JsonValue {
  if (key === undefined || (parent === undefined && value === null)) return value
  const child = withField(jsonAtPath(parent, key) as JsonValue | undefined, rest, value)
  if (typeof key === 'number') {
    const items: readonly JsonValue[] = Array.isArray(parent) ? parent : []
    return child === null ? items.toSpliced(key, 1) : items.toSpliced(key, 1, child)
  }
  const fields = { ...(isRecord(parent) ? parent : {}), [key]: child }
  return Object.fromEntries(Object.entries(fields).filter(([, field]) => field !== null)) as JsonValue
}

const yamlOf = (value: JsonValue): string => formatYaml(value, { keepOrder: true, indentsLists: true })

/** The objects that exist with these choices. */
export function chosenObjects({ objects, settings }: Figure, choices: Choices): readonly JsonValue[] {
  const chosenValue = ({ name, options }: Setting): JsonValue => options[choices[name]!]!.value
  const isLeftOut = (reference: string): boolean =>
    settings.some(
      ({ name, options }) =>
        options.some(({ object }) => object === reference) && options[choices[name]!]!.object !== reference,
    )
  return objects.flatMap((written) => {
    if (isLeftOut(referenceTo(written))) return []
    let object = written
    for (const setting of settings.filter((one) => one.object === referenceTo(written))) {
      if (setting.field) object = withField(object, fieldPathOf(setting.field)!, chosenValue(setting))
      else if (!chosenValue(setting)) return []
    }
    return [object]
  })
}

export const manifestText = (objects: readonly JsonValue[]): string => objects.map(yamlOf).join('---\n')

/** Fields whose name says little without that of their parent. */
const PARENTS_SHOWN = ['requests', 'limits', 'labels', 'matchLabels', 'selector', 'nodeSelector', 'strategy', 'sleep']

/** The end of the field's path with its value, or the kind and spec of a whole object. Empty if the value is null. */
export function optionYaml(object: JsonValue, field: string | undefined, value: JsonValue): string {
  if (field === undefined) {
    const { apiVersion: _apiVersion, metadata: _metadata, ...shown } = object as Readonly<Record<string, JsonValue>>
    return value ? yamlOf(shown).trimEnd() : ''
  }
  if (value === null) return ''
  const path = fieldPathOf(field)!
  const last = path.findLastIndex((segment) => typeof segment === 'string')
  if (path[last - 2] === 'env') {
    const variable = jsonAtPath(withField(object, path, value), ...path.slice(0, last)) as JsonValue
    return yamlOf({ env: [variable] }).trimEnd()
  }
  const first = PARENTS_SHOWN.includes(String(path[last - 1])) ? last - 1 : last
  return yamlOf(withField(undefined, path.slice(first), value)).trimEnd()
}
