/** Names the object and the field in which a cause lies, and builds the edits that change that field. */

import type { KubeObject } from '../../../../api/object.ts'
import type { FieldPath } from '../../../../api/pod-template.ts'
import { kindOfObject, resourceNameOf } from '../../../../api/schema-table.ts'
import type { Container, Pod } from '../../../../api/types.generated.ts'
import type { World } from '../../../../cluster/world.ts'
import type { NamedObject } from '../../../../diagnosis/causes/runs/definition.ts'
import type { Edit } from '../../../../diagnosis/model/edit.ts'
import { fieldInWorkload } from '../../../../diagnosis/model/pod-owner.ts'
import { type ObjectReference, referenceTo } from '../../../../diagnosis/model/subject.ts'
import { type JsonValue, jsonListAt } from '../../../../std/json-value.ts'
import { distinctBy } from '../../../../std/lists.ts'

/** A field to change. It need not exist yet. */
export interface ObjectField {
  readonly object: ObjectReference
  readonly field: FieldPath
}

/** Refers to a field of an object, or without a path to the whole object. For a custom kind, `resource` is left empty. */
export function fieldOf(object: KubeObject, ...field: FieldPath): ObjectField {
  const served = kindOfObject(object.apiVersion, object.kind)
  return { object: referenceTo(served ? resourceNameOf(served) : '', object), field }
}

/** A field of the Pod's spec, in the template of its workload. */
export const podField = (world: World, pod: Pod, ...path: FieldPath): ObjectField =>
  fieldInWorkload(world, pod, ['spec', ...path])

export const containerField = (world: World, pod: Pod, container: Container, ...path: FieldPath): ObjectField =>
  podField(world, pod, 'containers', pod.spec.containers.indexOf(container), ...path)

/** A field in the spec of a Job, or of the Jobs of a CronJob. */
export const jobField = (workload: KubeObject, name: string): ObjectField =>
  fieldOf(workload, ...(workload.kind === 'CronJob' ? ['spec', 'jobTemplate'] : []), 'spec', name)

/** Sets the field, or the one at `below` within it. Undefined removes it. */
export const setTo = ({ object, field }: ObjectField, value: unknown, ...below: FieldPath): Edit => ({
  type: 'set',
  target: object,
  path: [...field, ...below],
  value: value as JsonValue | undefined,
})

/** Returns the edit that adds an item to the end of a list, or that creates the list if it does not exist yet. */
export function appendTo(object: KubeObject, list: FieldPath, item: unknown): Edit {
  const { length } = jsonListAt(object, ...list)
  return length > 0 ? setTo(fieldOf(object, ...list, length), item) : setTo(fieldOf(object, ...list), [item])
}

export const distinctEdits = (edits: readonly Edit[]): readonly Edit[] =>
  distinctBy(edits, (edit) => JSON.stringify(edit))

/** Only what a sentence needs to name the object. */
export const nameOf = ({ kind, metadata: { name } }: KubeObject): NamedObject => ({ kind, name })
