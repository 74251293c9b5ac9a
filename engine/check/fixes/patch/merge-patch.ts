/** Shows changes as YAML documents: a strategic merge patch for each changed object, and each new object in full. */
import { flowYaml, yamlScalar } from '../../../std/flow-yaml.ts'
import { groupBy } from '../../../std/group-by.ts'
import { isList, type JsonObject, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import { formatYaml } from '../../../std/yaml.ts'
import type { FieldChange, ObjectChange } from '../../model/applications/remedy.ts'
import { titleOf } from '../../model/objects/identity.ts'
import { MASK, type Secrets } from '../../model/objects/secrets.ts'
import { maskObject } from '../../report/mask/mask-object.ts'
import { maskSource } from '../../report/mask/mask-source.ts'
import { editsBetween, withEdit } from './field-edits.ts'
import { withMergedField } from './kustomize-patches.ts'
import { hasEntries, indented } from './layout.ts'
import { nameIn, withMetadata } from './written-object.ts'

const MAX_FLOW_LENGTH = 40

/** Block style, except that a short value stays on the line of its key. */
function foldedLines(value: JsonValue): readonly string[] {
  if (!hasEntries(value)) return [flowYaml(value)]
  if (isList(value))
    return value.flatMap((item) => foldedLines(item).map((line, index) => (index === 0 ? '- ' : '  ') + line))
  return Object.entries(value as Record<string, JsonValue>).flatMap(([key, field]) =>
    hasEntries(field) && (key === 'spec' || flowYaml(field).length > MAX_FLOW_LENGTH)
      ? [`${yamlScalar(key)}:`, ...indented(foldedLines(field), '  ')]
      : `${yamlScalar(key)}: ${flowYaml(field)}`,
  )
}

/** Secrets are recognised in block style, so a document that holds one keeps that style. */
function documentLines(object: JsonObject, secrets: Secrets): readonly string[] {
  const masked = maskObject(object, secrets)
  const block = maskSource('object.yaml', formatYaml(masked, { keepOrder: true }), secrets).lines.filter(Boolean)
  return block.length === 0 || block.some((line) => line.includes(MASK)) ? block : foldedLines(masked)
}

function mergePatchOf(changes: readonly FieldChange[]): JsonObject {
  const { object } = changes[0]!.target
  const changed = changes.reduce(withEdit, object)
  const type = { apiVersion: String(object.apiVersion), kind: String(object.kind) }
  const header = withMetadata(type, nameIn(object), jsonAtPath(object, 'metadata', 'namespace'))
  return editsBetween(object, changed).reduce((patch, edit) => withMergedField(patch, changed, edit), header)
}

export function mergePatchLines(changes: readonly ObjectChange[], secrets: Secrets): readonly string[] {
  const fields = changes.filter((change) => change.type === 'set')
  const patches = [...groupBy(fields, ({ target }) => titleOf(target)).values()].map(mergePatchOf)
  const added = changes.filter((change) => change.type === 'add')
  return [
    ...patches.map((patch) => documentLines(patch, secrets)),
    ...added.map(({ object }) => ['# A new object', ...documentLines(object, secrets)]),
  ].flatMap((lines, index) => (index === 0 ? lines : ['---', ...lines]))
}
