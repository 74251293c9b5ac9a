/** Says what a user has changed in an object, by comparing it before and after the write. */
import { differingPaths, pathStartsWith } from '../../api/differing-paths.ts'
import type { KubeObject } from '../../api/object.ts'
import type { FieldPath } from '../../api/pod-template.ts'
import { LAST_APPLIED_ANNOTATION } from '../../api/well-known-names.ts'
import { isList, isMap, type JsonValue, jsonAtPath } from '../../std/json-value.ts'
import type { Edit } from './act.ts'

/** These record a change instead of making one. A change of `replicas` is an act of its own. */
const IGNORED: readonly FieldPath[] = [
  ['metadata', 'managedFields'],
  ['metadata', 'resourceVersion'],
  ['metadata', 'generation'],
  ['metadata', 'annotations', LAST_APPLIED_ANNOTATION],
  ['spec', 'replicas'],
]

/** These say nothing about the field below them. */
const GENERAL_FIELDS: readonly string[] = ['spec', 'metadata', 'template', 'jobTemplate', 'containers']

const specificNamesIn = (path: FieldPath): readonly string[] =>
  path.filter((step) => typeof step === 'string').filter((name) => !GENERAL_FIELDS.includes(name))

/** The last two names of the path, such as `requests.cpu`. The key of an annotation loses its prefix. */
function fieldNameOf(path: FieldPath): string {
  const names = specificNamesIn(path).slice(-2)
  // An object has annotations too, but only those of its Pod template start a rollout, as with `kubectl rollout restart`.
  if (path.includes('template') && path.includes('annotations')) return 'template.annotations'
  return names.map((name) => name.split('/').at(-1)).join('.') || String(path.at(-1))
}

const isLabel = (path: FieldPath): boolean => path.length === 3 && pathStartsWith(path, ['metadata', 'labels'])

const isImage = (path: FieldPath): boolean => path[0] === 'spec' && path.at(-1) === 'image'

/** The values of data, variables and annotations may be confidential. A Secret has no `spec`. */
const showsValue = (path: FieldPath): boolean =>
  isLabel(path) || (path[0] === 'spec' && !path.includes('env') && !path.includes('annotations'))

function editAt(path: FieldPath, object: JsonValue): Edit {
  const value = jsonAtPath(object, ...path)
  const isShown = value !== undefined && !isMap(value) && !isList(value) && showsValue(path)
  return {
    ...(isLabel(path) ? { part: 'label', name: String(path[2]) } : { part: 'field', name: fieldNameOf(path) }),
    ...(isImage(path) && { part: 'image' }),
    ...(isShown && { value: String(value) }),
    ...(value === undefined && { isRemoved: true }),
  }
}

const hasValueAt = (object: JsonValue, path: FieldPath): boolean => (jsonAtPath(object, ...path) ?? '') !== ''

function commonPrefixOf(paths: readonly FieldPath[]): FieldPath {
  const first = paths[0]!
  const end = first.findIndex((step, index) => paths.some((path) => path[index] !== step))
  return end < 0 ? first : first.slice(0, end)
}

/**
 * Several changes within one field, such as a new probe, are a change of that field. Otherwise, an image stands for all of them, or
 * else a field of the spec. Undefined if nothing but bookkeeping has changed.
 */
export function editBetween(before: KubeObject, after: KubeObject): Edit | undefined {
  const object = after as unknown as JsonValue
  const paths = differingPaths(before as unknown as JsonValue, object).filter(
    (path) => !IGNORED.some((ignored) => pathStartsWith(path, ignored)),
  )
  if (paths.length === 0) return undefined
  const common = commonPrefixOf(paths)
  if (paths.length === 1 || specificNamesIn(common).length > 0) return editAt(common, object)
  const inSpec = paths.filter(([first]) => first === 'spec')
  // The API server fills in and clears fields, such as a `nodePort`. So a field that has a value both before and after the write is
  // likelier to be the user's change.
  const hadValue = inSpec.filter((path) => hasValueAt(before as unknown as JsonValue, path))
  const replaced = hadValue.find((path) => hasValueAt(object, path))
  const main = paths.find(isImage) ?? replaced ?? hadValue[0] ?? inSpec[0] ?? paths[0]!
  return { ...editAt(main, object), hasOthers: true }
}
