/** Shows changes field by field for the templates of a chart, with the file and line of each. */

import type { JsonObject } from '../../../std/json-value.ts'
import { formatYaml } from '../../../std/yaml.ts'
import type { FieldChange, ObjectAddition, ObjectChange } from '../../model/applications/remedy.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { Secrets } from '../../model/objects/secrets.ts'
import { maskObject } from '../../report/mask/mask-object.ts'
import { maskSource } from '../../report/mask/mask-source.ts'
import { fieldName, valueAt, withEdit } from './field-edits.ts'

/** The masked lines of `fields`. Without the type of their object, they would be masked like the values of a chart. */
function signedLines(sign: '+' | '-', object: JsonObject, fields: JsonObject, secrets: Secrets): readonly string[] {
  const type = { apiVersion: String(object.apiVersion), kind: String(object.kind) }
  const { lines } = maskSource('object.yaml', formatYaml({ ...type, ...fields }, { keepOrder: true }), secrets)
  return lines
    .slice('kind' in fields ? 0 : 2)
    .filter(Boolean)
    .map((line) => `${sign} ${line}`)
}

/** The outermost field that is new, or else the changed one. */
function shownFieldOf({ target, path }: FieldChange): { readonly path: readonly string[]; readonly isNew: boolean } {
  const missing = path.findIndex((_, at) => (valueAt(target.object, path.slice(0, at + 1)) ?? null) === null)
  return { path: missing < 0 ? path : path.slice(0, missing + 1), isNew: missing >= 0 }
}

function fieldLines(change: FieldChange, secrets: Secrets): readonly string[] {
  const manifest = change.target
  const { path, isNew } = shownFieldOf(change)
  const parent = path.slice(0, -1)
  const side = (sign: '+' | '-', object: JsonObject): readonly string[] => {
    const value = valueAt(maskObject(object, secrets), path) ?? null
    return value === null ? [] : signedLines(sign, object, { [path.at(-1)!]: value }, secrets)
  }
  const { file, line } = manifest.placeOf(isNew ? parent : path)
  return [
    secrets.mask(`@@ ${file}:${line}: in ${fieldName(parent)} of ${titleOf(manifest)}`),
    ...side('-', manifest.object),
    ...side('+', withEdit(manifest.object, change)),
  ]
}

const additionLines = ({ object, beside }: ObjectAddition, secrets: Secrets): readonly string[] => [
  secrets.mask(`@@ a new template beside ${beside.place.file}`),
  ...signedLines('+', object, maskObject(object, secrets), secrets),
]

export const templateEditLines = (changes: readonly ObjectChange[], secrets: Secrets): readonly string[] =>
  changes.flatMap((change) => (change.type === 'set' ? fieldLines(change, secrets) : additionLines(change, secrets)))
