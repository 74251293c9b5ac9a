/** Shows the changes that a chart needs in its templates: each field by itself, with the file and line where it belongs. */
import type { JsonObject } from '../../../std/json-value.ts'
import { formatYaml } from '../../../std/yaml.ts'
import { titleOf } from '../../model/identity.ts'
import type { FieldChange, ObjectAddition, ObjectChange } from '../../model/remedy.ts'
import type { Secrets } from '../../model/secrets.ts'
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

function fieldLines(change: FieldChange, secrets: Secrets): readonly string[] {
  const manifest = change.target
  // The outermost field that is new, or else the changed one.
  const missing = change.path.findIndex(
    (_, at) => (valueAt(manifest.object, change.path.slice(0, at + 1)) ?? null) === null,
  )
  const path = missing < 0 ? change.path : change.path.slice(0, missing + 1)
  const parent = path.slice(0, -1)
  const side = (sign: '+' | '-', object: JsonObject): readonly string[] => {
    const value = valueAt(maskObject(object, secrets), path) ?? null
    return value === null ? [] : signedLines(sign, object, { [path.at(-1)!]: value }, secrets)
  }
  const { file, line } = manifest.placeOf(missing < 0 ? path : parent)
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
