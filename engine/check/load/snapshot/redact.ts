/**
 * Removes the secret values from an object that was read from a real cluster, and fills them in again for the simulation. The values of
 * a Secret and all that looks like a credential become `MASK`. Keys stay, so that a missing one is found.
 */
import { LAST_APPLIED_ANNOTATION } from '../../../api/well-known-names.ts'
import { base64OfText } from '../../../std/base64.ts'
import { parsePlainJson } from '../../../std/json.ts'
import {
  isList,
  isMap,
  type JsonObject,
  type JsonValue,
  jsonAtPath,
  jsonListAt,
  jsonMapAt,
  withJsonAtPath,
} from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import { annotationText } from '../../model/objects/metadata.ts'
import { MASK } from '../../model/objects/secrets.ts'
import { mapCredentials, maskCredentials } from '../secrets/credentials.ts'

const isSecretObject = ({ apiVersion, kind }: JsonObject): boolean => apiVersion === 'v1' && kind === 'Secret'

const mapValues = (map: JsonObject, change: (value: JsonValue, key: string) => JsonValue): JsonObject =>
  Object.fromEntries(Object.entries(map).map(([key, value]) => [key, change(value ?? null, key)]))

/** The fields that identify an item of a list when it is merged. */
const MERGE_KEY = /^(name|mountPath|containerPort|port)$/

/** Only which fields are set. */
function shapeOf(value: JsonValue, isMergeKey = false, isItem = false): JsonValue {
  if (isList(value)) return value.map((item) => shapeOf(item, false, true))
  if (isMap(value)) return mapValues(value, (inner, key) => shapeOf(inner, isItem && MERGE_KEY.test(key)))
  return isMergeKey || value === null ? value : true
}

/** Finalizers are merged by their names, so those are kept. */
function appliedShapeOf(applied: JsonObject): JsonValue {
  const path = ['metadata', 'finalizers']
  const finalizers = jsonAtPath(applied, ...path)
  return isList(finalizers) ? withJsonAtPath(shapeOf(applied), path, finalizers)! : shapeOf(applied)
}

/** Annotations in which a tool keeps a copy of the object, as kapp and Rancher do. */
const COPY_ANNOTATION = /(applied|original|last-handled)[\w-]*$/

/**
 * Any other annotation of a Secret may repeat one of its values.
 *
 * So a Secret keeps only the names of its keys, its labels, and the annotations of Helm, Flux and Argo CD.
 */
const OWNER_ANNOTATION = /^(meta\.helm\.sh|helm\.sh|argocd\.argoproj\.io|kustomize\.toolkit\.fluxcd\.io)\//

export function safeAnnotations(object: JsonObject): JsonObject {
  const kept = Object.entries(jsonMapAt(object, 'metadata', 'annotations')).filter(
    ([key]) => !COPY_ANNOTATION.test(key),
  )
  const annotations = Object.fromEntries(kept)
  if (!isSecretObject(object)) return annotations
  return mapValues(annotations, (value, key) => (OWNER_ANNOTATION.test(key) ? value : MASK))
}

const maskedLines = (text: string): readonly string[] => maskCredentials(text.split('\n'))

function withMaskedTexts(value: JsonValue): JsonValue {
  if (typeof value === 'string') return maskedLines(value).join('\n')
  if (isList(value)) return value.map(withMaskedTexts)
  return isMap(value) ? mapValues(value, withMaskedTexts) : value
}

/** These hold schemas and expressions, in which a word such as `password` is no credential. */
const HOLDS_ONLY_RULES = /^(CustomResourceDefinition|(Validating|Mutating)AdmissionPolicy(Binding)?)$/

function withoutCredentials(object: JsonObject, isCustom: boolean): JsonObject {
  if (!isCustom && HOLDS_ONLY_RULES.test(String(object.kind))) return object
  return withMaskedTexts(mapCredentials(object, isCustom, () => MASK)) as JsonObject
}

/** Only a server-side apply depends on who manages a field. The entries hold the names of fields, and no values. */
function fieldManagersOf(live: JsonObject): readonly JsonObject[] {
  const entries = jsonListAt(live, 'metadata', 'managedFields')
    .filter(isMap)
    .filter(({ subresource }) => subresource !== 'status')
  if (!entries.some(({ operation }) => operation === 'Apply')) return []
  return entries.map(({ manager = null, operation = null, subresource, fieldsV1 = null }) => ({
    manager,
    operation,
    ...(subresource && { subresource }),
    fieldsV1,
  }))
}

function statusForAdmission({ kind, status }: JsonObject): JsonObject {
  if (kind === 'ResourceQuota') return { status: { used: jsonMapAt(status, 'used') } }
  const isTerminating = kind === 'Namespace' && jsonAtPath(status, 'phase') === 'Terminating'
  return isTerminating ? { status: { phase: 'Terminating' } } : {}
}

/** Of the status, only what admission reads is kept. What a tool applied is reduced to the names of its fields. */
export function redacted(live: JsonObject, isCustom: boolean): JsonObject {
  const { status: _status, metadata: _metadata, ...body } = live
  const { name, namespace, labels, ownerReferences, finalizers } = jsonMapAt(live, 'metadata')
  const safe = withoutCredentials({ ...body, metadata: { annotations: safeAnnotations(live) } }, isCustom)
  const applied = parsePlainJson(annotationText(live, LAST_APPLIED_ANNOTATION) ?? 'null')
  const annotations = {
    ...jsonMapAt(safe, 'metadata', 'annotations'),
    ...(isMap(applied) && { [LAST_APPLIED_ANNOTATION]: JSON.stringify(appliedShapeOf(applied)) }),
  }
  const managedFields = fieldManagersOf(live)
  const metadata = {
    name: name!,
    ...(namespace && { namespace }),
    ...(labels && { labels }),
    ...(Object.keys(annotations).length > 0 && { annotations }),
    ...(ownerReferences && { ownerReferences }),
    ...(finalizers && { finalizers }),
    ...(managedFields.length > 0 && { managedFields }),
  }
  return { ...safe, metadata, ...(!isCustom && statusForAdmission(live)) }
}

/** It is valid as the value of a label too. */
const MADE_UP_VALUE = 'not-read-from-the-cluster'

/** Whether the line has the text around the masks of `masked`, in that order. */
function fitsMasks(line: string, masked: string): boolean {
  const [first = '', ...pieces] = masked.split(MASK)
  const last = pieces.pop()
  if (last === undefined || !line.startsWith(first) || !line.endsWith(last)) return false
  let offset = first.length
  for (const piece of pieces) {
    const start = line.indexOf(piece, offset)
    if (start < 0) return false
    offset = start + piece.length
  }
  return offset <= line.length - last.length
}

/** A masked line is taken to be the line of `next` that looks the same when it is masked, or else one that has the same text around the masks. */
function filledText(text: string, next: JsonValue | undefined): JsonValue {
  if (text === MASK) return next === undefined || typeof next === 'object' ? MADE_UP_VALUE : next
  if (!text.includes(MASK) || typeof next !== 'string') return text
  const lines = next.split('\n')
  const masked = maskedLines(next)
  const originalOf = (line: string, index: number): string =>
    lines[masked[index] === line ? index : masked.indexOf(line)] ??
    [lines[index] ?? '', ...lines].find((candidate) => fitsMasks(candidate, line)) ??
    line
  return text.split('\n').map(originalOf).join('\n')
}

function counterpartIn(next: JsonValue | undefined, item: JsonValue, index: number): JsonValue | undefined {
  const name = jsonAtPath(item, 'name')
  if (!isList(next)) return undefined
  return name === undefined ? next[index] : next.find((other) => jsonAtPath(other, 'name') === name)
}

function filled(value: JsonValue, next: JsonValue | undefined): JsonValue {
  if (typeof value === 'string') return filledText(value, next)
  if (isList(value)) return value.map((item, index) => filled(item, counterpartIn(next, item, index)))
  return isMap(value) ? mapValues(value, (inner, key) => filled(inner, jsonAtPath(next, key))) : value
}

/** The API server requires JSON under these keys. */
const REGISTRY_LOGIN_KEY = /^\.docker(cfg|configjson)$/

function secretValue(key: string, next: JsonObject | undefined): JsonValue {
  const plain = getOwn(jsonMapAt(next, 'stringData'), key)
  if (typeof plain === 'string') return base64OfText(plain)
  return getOwn(jsonMapAt(next, 'data'), key) ?? base64OfText(REGISTRY_LOGIN_KEY.test(key) ? '{}' : MADE_UP_VALUE)
}

const binaryValue = (value: JsonValue): JsonValue =>
  value === MADE_UP_VALUE || String(value).includes(MASK) ? base64OfText(MADE_UP_VALUE) : value

/**
 * The annotations that were dropped are taken from `next`. An object without a manifest loses its finalizers, because their controllers do
 * not run in the simulation.
 */
function withMetadataOf(live: JsonObject, next: JsonObject | undefined): JsonObject {
  const { finalizers: _, ...metadata } = jsonMapAt(live, 'metadata')
  if (!next) return { ...live, metadata }
  const dropped = Object.entries(jsonMapAt(next, 'metadata', 'annotations')).filter(([key]) =>
    COPY_ANNOTATION.test(key),
  )
  if (dropped.length === 0) return live
  const annotations = { ...Object.fromEntries(dropped), ...jsonMapAt(metadata, 'annotations') }
  return withJsonAtPath(live, ['metadata', 'annotations'], annotations) as JsonObject
}

/** Each masked value becomes the one in `next`, the manifest of the same object, so that it counts as unchanged. Any other is made up. */
export function withValuesFilledIn(live: JsonObject, next: JsonObject | undefined): JsonObject {
  const object = withMetadataOf(filled(live, next) as JsonObject, next)
  if (live.kind === 'ConfigMap' && isMap(object.binaryData))
    return { ...object, binaryData: mapValues(object.binaryData, binaryValue) }
  if (!isSecretObject(live) || !isMap(live.data)) return object
  return { ...object, data: mapValues(live.data, (_mask, key) => secretValue(key, next)) }
}
