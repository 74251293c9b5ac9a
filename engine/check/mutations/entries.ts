/** Reads plain objects for the mutations. Each value comes with its place, so that an edit can change it. */
import { CONTAINER_LISTS, type FieldPath, podTemplatePathOf } from '../../api/pod-template.ts'
import { kindOfObject } from '../../api/schema-table.ts'
import { HELM_HOOK_ANNOTATION } from '../../api/well-known-names.ts'
import {
  isList,
  isMap,
  type JsonObject,
  type JsonValue,
  jsonAtPath,
  jsonKeysAt,
  jsonMapAt,
  jsonTextAt,
} from '../../std/json-value.ts'

export interface Entry {
  readonly index: number
  readonly object: JsonObject
  /** Empty for a custom resource, which may have the name of a built-in kind. */
  readonly kind: string
  readonly name: string
  /** Empty for a cluster-scoped object. */
  readonly namespace: string
  readonly title: string
}

export interface Field {
  readonly entry: Entry
  readonly path: FieldPath
  readonly value: JsonValue | undefined
}

export function entryOf(object: JsonObject, index: number): Entry {
  const kind = jsonTextAt(object, 'kind')
  const served = kindOfObject(jsonTextAt(object, 'apiVersion'), kind)
  const name = jsonTextAt(object, 'metadata', 'name')
  const namespace = served && !served.namespaced ? '' : jsonTextAt(object, 'metadata', 'namespace') || 'default'
  const title = namespace ? `${kind} ${namespace}/${name}` : `${kind} ${name}`
  return { index, object, kind: served ? kind : '', name, namespace, title }
}

export const findEntry = (
  entries: readonly Entry[],
  kind: string,
  namespace: string,
  name: unknown,
): Entry | undefined =>
  entries.find((entry) => entry.kind === kind && entry.name === name && ['', namespace].includes(entry.namespace))

export const fieldAt = (entry: Entry, ...path: FieldPath): Field => ({
  entry,
  path,
  value: jsonAtPath(entry.object, ...path),
})

export const childField = ({ entry, path }: Field, ...steps: FieldPath): Field => fieldAt(entry, ...path, ...steps)

export const siblingField = ({ entry, path }: Field, ...steps: FieldPath): Field =>
  fieldAt(entry, ...path.slice(0, -1), ...steps)

function childFields(field: Field): readonly Field[] {
  const steps = isList(field.value) ? [...field.value.keys()] : jsonKeysAt(field.value)
  return steps.map((step) => childField(field, step))
}

/** The fields that are set below `start`. In a pattern such as `env.*.name`, `*` is each item or key. */
export function fieldsMatching(start: Field, ...patterns: readonly string[]): readonly Field[] {
  const descend = (fields: readonly Field[], step: string): readonly Field[] =>
    fields.flatMap((field) => (step === '*' ? childFields(field) : childField(field, step)))
  return patterns
    .flatMap((pattern) => pattern.split('.').reduce(descend, [start]))
    .filter(({ value }) => value !== undefined && value !== null)
}

export const scalarFields = (field: Field): readonly Field[] =>
  isList(field.value) || isMap(field.value) ? childFields(field).flatMap(scalarFields) : [field]

/** The keys of a ConfigMap or a Secret. */
export const dataFields = (entry: Entry): readonly Field[] =>
  fieldsMatching(fieldAt(entry), 'data.*', 'stringData.*', 'binaryData.*')

export const isWorkloadEntry = ({ kind }: Entry): boolean => podTemplatePathOf(kind) !== undefined

export const podField = (workload: Entry, ...path: FieldPath): Field =>
  fieldAt(workload, ...podTemplatePathOf(workload.kind)!, ...path)

export const containerFields = (workload: Entry): readonly Field[] =>
  CONTAINER_LISTS.flatMap((list) => childFields(podField(workload, 'spec', list)))

/** Whether the application needs Pods of this object. It works without a Helm hook that is not part of an installation. */
export function runsPods(entry: Entry): boolean {
  const { replicas, suspend } = jsonMapAt(entry.object, 'spec')
  const hook = jsonTextAt(entry.object, 'metadata', 'annotations', HELM_HOOK_ANNOTATION)
  return isWorkloadEntry(entry) && replicas !== 0 && suspend !== true && (hook === '' || hook.includes('install'))
}

/** The running workloads that a Service selects. */
export function selectedWorkloads(entries: readonly Entry[], service: Entry): readonly Entry[] {
  const selector = Object.entries(jsonMapAt(service.object, 'spec', 'selector'))
  if (selector.length === 0) return []
  return entries
    .filter((entry) => runsPods(entry) && entry.namespace === service.namespace)
    .filter((entry) => selector.every(([key, value]) => podField(entry, 'metadata', 'labels', key).value === value))
}
