/**
 * Finds the names of containers and namespaces in a partial object, which no schema can check. If such a name never occurs, the
 * expectation is not reached.
 */

import type { KubeObject } from '../../api/object.ts'
import { listObjects } from '../../etcd/store.ts'
import { closestName } from '../../std/did-you-mean.ts'
import { isList, isMap, type JsonObject, type JsonValue, jsonAtPath } from '../../std/json-value.ts'
import type { Snapshot } from '../functions/objects.ts'
import type { NameReference } from '../name-reference.ts'

const CONTAINER_LISTS = ['containers', 'initContainers', 'containerStatuses', 'initContainerStatuses']

type FindObjects = (snapshot: Snapshot) => readonly KubeObject[]

interface TextField {
  /** Without the positions in lists. */
  readonly path: readonly string[]
  readonly value: string
  readonly hasSiblings: boolean
}

function textFieldsIn(parent: JsonValue | undefined, parentPath: readonly string[]): readonly TextField[] {
  if (isList(parent)) return parent.flatMap((item) => textFieldsIn(item, parentPath))
  if (!isMap(parent)) return []
  const entries = Object.entries(parent)
  return entries.flatMap(([key, value]) => {
    const path = [...parentPath, key]
    return typeof value === 'string' ? { path, value, hasSiblings: entries.length > 1 } : textFieldsIn(value, path)
  })
}

function textsAt(value: unknown, path: readonly string[]): readonly string[] {
  if (Array.isArray(value)) return value.flatMap((item) => textsAt(item, path))
  if (path.length === 0) return typeof value === 'string' ? [value] : []
  return textsAt(jsonAtPath(value, path[0]!), path.slice(1))
}

/** An item that has only a name asks whether the container exists. */
const selectsContainer = ({ path, hasSiblings }: TextField): boolean =>
  hasSiblings && path.at(-1) === 'name' && CONTAINER_LISTS.includes(path.at(-2) ?? '')

function occurrenceReference(
  { path, value }: Pick<TextField, 'path' | 'value'>,
  list: string,
  find: FindObjects,
): NameReference {
  return {
    matches: (snapshot) => textsAt(find(snapshot), path).includes(value),
    mismatchIn: (snapshot) => ({
      type: 'value-never-seen',
      field: path.join('.'),
      value,
      list,
      suggestion: closestName(value, textsAt(find(snapshot), path)),
    }),
  }
}

export const namespaceReference = (namespace: string): NameReference =>
  occurrenceReference({ path: ['metadata', 'name'], value: namespace }, 'the namespaces', ({ world }) =>
    listObjects(world.server.store, 'namespaces'),
  )

/** `selected` finds the objects that the partial object is about. */
export const freeTextReferences = (fields: JsonObject, selected: FindObjects): readonly NameReference[] =>
  textFieldsIn(fields, [])
    .filter(selectsContainer)
    .map((field) => occurrenceReference(field, 'the selected objects', selected))
