/** Builds the edits with which the cure of a story can be tried. */

import type { KubeObject } from '../../../../api/object.ts'
import { type FieldPath, podTemplatePathOf } from '../../../../api/pod-template.ts'
import { type JsonValue, jsonAtPath, jsonListAt } from '../../../../std/json-value.ts'
import type { FieldEdit } from './model.ts'

export const fieldEdit = (
  { kind, metadata: { namespace, name } }: KubeObject,
  path: FieldPath,
  value: JsonValue | undefined,
): FieldEdit => ({ object: { kind, namespace, name }, path, value })

/** There is none for a container that the manifest lacks, such as an injected one. */
export function containerEdits(
  workload: KubeObject,
  container: string,
  path: FieldPath,
  value: JsonValue | undefined,
): readonly FieldEdit[] {
  const list = [...(podTemplatePathOf(workload.kind) ?? []), 'spec', 'containers']
  const index = jsonListAt(workload, ...list).findIndex((one) => jsonAtPath(one, 'name') === container)
  return index < 0 ? [] : [fieldEdit(workload, [...list, index, ...path], value)]
}
