/**
 * Finds an object as it is written in its file, and translates changes of the deployed object into changes of that text. The two differ
 * where kustomize or a GitOps tool adds labels, a namespace or a name prefix, or fills in variables.
 */
import { groupBy } from '../../../std/group-by.ts'
import {
  isList,
  isMap,
  type JsonObject,
  type JsonValue,
  jsonAtPath,
  jsonEquals,
  jsonMapAt,
  jsonTextAt,
} from '../../../std/json-value.ts'
import { STDIN_NAME } from '../../load/files/discovery-context.ts'
import { isDumped } from '../../load/files/dumps.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import { fileText } from '../../load/files/text.ts'
import { baseName, join, parentOf } from '../../model/files/paths.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { type Draft, exists, textToEdit, withText } from './draft.ts'
import { type FileText, hasVariable, layoutAround, objectsIn } from './edit-file.ts'
import { withEdit } from './field-edits.ts'
import { documentText } from './layout.ts'
import { notEditable } from './not-editable.ts'

export const nameIn = (object: JsonObject): string => jsonTextAt(object, 'metadata', 'name')

export const writtenId = (object: JsonObject): string =>
  `${object.kind} ${jsonTextAt(object, 'metadata', 'namespace')}/${nameIn(object)}`

export function isSameSet(objects: readonly JsonObject[], wanted: readonly JsonObject[]): boolean {
  const byId = groupBy(objects, writtenId)
  const isBuilt = (object: JsonObject): boolean =>
    byId.get(writtenId(object))?.some((other) => jsonEquals(object, other)) === true
  return objects.length === wanted.length && wanted.every(isBuilt)
}

/** The object at the place of a manifest, before any edit and any transformation. */
function originalOf({ files }: Draft, { place, object }: Manifest): JsonObject | undefined {
  return readManifests(fileText(files, place.file), place.file).manifests.find(
    (one) => one.place.line === place.line && one.place.column === place.column && one.object.kind === object.kind,
  )?.object
}

export interface WrittenObject {
  readonly file: FileText
  /** Among the objects of the file. */
  readonly index: number
  readonly object: JsonObject
}

export function writtenObjectOf(draft: Draft, manifest: Manifest): WrittenObject {
  const path = manifest.place.file
  if (path === STDIN_NAME) throw notEditable('the manifests come from standard input')
  const file = { path, text: textToEdit(draft, path) }
  const original = originalOf(draft, manifest)
  if (!original) throw notEditable(`${titleOf(manifest)} is generated, or cannot be read from ${path} as it is written`)
  if (isDumped(original)) throw notEditable(`${path} is a dump of a cluster`)
  const objects = objectsIn(file)
  const index = objects.findLastIndex((object) => writtenId(object) === writtenId(original))
  return { file, index, object: objects[index]! }
}

export const podLabelsOf = (workload: JsonObject): JsonObject =>
  jsonMapAt(workload, 'spec', 'template', 'metadata', 'labels')

/** Rewrites each set of labels in a value, and each selector. A set that would be empty stays as it is. */
export function withLabels(value: JsonValue, rewrite: (labels: JsonObject) => JsonObject): JsonValue {
  if (isList(value)) return value.map((item) => withLabels(item, rewrite))
  if (!isMap(value)) return value
  const rewritten = (key: string, field: JsonValue): JsonValue => {
    if (!isMap(field) || (key !== 'labels' && key !== 'matchLabels')) return withLabels(field, rewrite)
    return Object.keys(rewrite(field)).length > 0 ? rewrite(field) : field
  }
  return Object.fromEntries(Object.entries(value).map(([key, field]) => [key, rewritten(key, field)]))
}

const labelsOf = (workload: JsonObject): JsonObject => ({
  ...jsonMapAt(workload, 'metadata', 'labels'),
  ...podLabelsOf(workload),
})

/** Labels that are copied from the deployed workload get the form that they have in its file, where they may be missing or variables. */
export function withWrittenLabels(value: JsonValue, deployed: JsonObject, written: JsonObject): JsonValue {
  const asWritten = ([key, label]: [string, JsonValue]): [string, JsonValue | undefined] => [
    key,
    jsonAtPath(labelsOf(deployed), key) === label ? jsonAtPath(labelsOf(written), key) : label,
  ]
  return withLabels(value, (labels) => {
    const entries = Object.entries(labels).map(asWritten)
    return Object.fromEntries(entries.filter(([, label]) => label !== undefined)) as JsonObject
  })
}

export const withMetadata = (object: JsonObject, name: string, namespace: JsonValue | undefined): JsonObject =>
  withEdit(withEdit(object, { path: ['metadata', 'name'], value: name }), {
    path: ['metadata', 'namespace'],
    value: namespace,
  })

/** Undefined if the name does not have the prefix and the suffix. */
export const nameBetween = (name: string, prefix: string, suffix: string): string | undefined =>
  name.startsWith(prefix) && name.endsWith(suffix) ? name.slice(prefix.length, name.length - suffix.length) : undefined

/**
 * The name to write for a new object, given the deployed and the written name of its workload. If `web` is deployed as
 * `prod-web`, then `prod-web-pdb` is written as `web-pdb`.
 */
function writtenName(name: string, deployed: string, written: string): string | undefined {
  if (hasVariable(written)) return name.includes(deployed) ? name.replace(deployed, () => written) : undefined
  const start = deployed.lastIndexOf(written)
  return start < 0 ? undefined : nameBetween(name, deployed.slice(0, start), deployed.slice(start + written.length))
}

/** A new object as it must be written beside a workload, so that it is deployed as `object`. */
export function asWrittenBeside(object: JsonObject, deployed: JsonObject, written: JsonObject): JsonObject {
  const name = writtenName(nameIn(object), nameIn(deployed), nameIn(written))
  if (!name) throw notEditable(`the name of the new ${object.kind} lacks the prefix or suffix that all names get`)
  const labelled = withWrittenLabels(object, deployed, written) as JsonObject
  return withMetadata(labelled, name, jsonAtPath(written, 'metadata', 'namespace'))
}

/** The first of `stem.yaml`, `stem-2.yaml` and so on that does not exist. */
export function unusedPath(draft: Draft, folder: string, stem: string, extension: string): string {
  const safeStem = stem.toLowerCase().replace(/[^\w.-]+/g, '-')
  for (let number = 1; ; number++) {
    const path = join(folder, `${safeStem}${number === 1 ? '' : `-${number}`}${extension}`)
    if (!exists(draft, path)) return path
  }
}

export const shortKindOf = ({ kind }: JsonObject): string =>
  kind === 'PodDisruptionBudget' ? 'pdb' : String(kind).toLowerCase()

const WORKLOAD_KIND = /deployment|statefulset|daemonset|replicaset|\b(?:deploy|sts|rollout)\b/i

/** Beside `deployment.yaml` it is `pdb.yaml`, and beside `web-deployment.yaml` or `web.yaml` it is `web-pdb.yaml`. */
export function withSiblingFile(draft: Draft, { file, index }: WrittenObject, object: JsonObject): Draft {
  const [, stem = '', extension = '.yaml'] = /^(.*?)(\.\w+)?$/.exec(baseName(file.path))!
  const kind = shortKindOf(object)
  const newStem = WORKLOAD_KIND.test(stem) ? stem.replace(WORKLOAD_KIND, kind) : `${stem}-${kind}`
  const layout = layoutAround(file, index)
  const lines = [...(file.text.startsWith('---') ? ['---'] : []), documentText(object, layout), '']
  return withText(draft, unusedPath(draft, parentOf(file.path), newStem, extension), lines.join(layout.lineBreak))
}
