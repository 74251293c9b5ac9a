/**
 * Finds the objects that the grader of a course exercise examines, and compares their fields with expected values. A
 * `Subject` selects objects by resource, namespace, name or labels, and a `Where` maps field paths to expected values.
 */

import type { KubeObject } from '../api/object.ts'
import { storeOf, type World } from '../cluster/world.ts'
import { getObject, listObjects, objectsByIndex } from '../etcd/store.ts'
import { jsonAtPath } from '../std/json-value.ts'
import { getOwn } from '../std/own.ts'
import { MEMBERS, membersOf } from './etcd-members.ts'
import type { Subject, Where } from './exercise.ts'
import { type FieldKeys, isSameValue, matchesValue } from './values.ts'

/** A key, an index, or the element of a list in which a field, such as `name` or `resource.name`, has a value. */
type PathSegment = string | number | { readonly field: string; readonly value: string }

/** In a `Where`, any item of a list. A path that is read on its own takes the first. */
const SOME_ITEM = '[*]'

const PATH_SEGMENT = /\["([^"]+)"\]|\[(\d+)\]|\[([\w.]+)=([^\]]+)\]|([^.[\]]+)/g

/**
 * Splits a path such as `spec.containers[0].image`, `metadata.labels["app"]` or `status.conditions[type=Ready].status`.
 */
export const parsePath = (path: string): readonly PathSegment[] =>
  [...path.replaceAll(SOME_ITEM, '[0]').matchAll(PATH_SEGMENT)].map(([, quoted, index, field, value, name]) => {
    if (field !== undefined) return { field, value: value! }
    return index === undefined ? (quoted ?? name)! : Number(index)
  })

export const keysOf = (path: string): FieldKeys => parsePath(path).filter((step) => typeof step === 'string')

/** `value` is not a glob: `rules[verbs=*]` is the rule that has the verb `*`. */
function findItem(list: unknown, field: string, value: string): unknown {
  const keys = field.split('.')
  const hasValue = (found: unknown): boolean => String(found) === value || isSameValue(keys, found, value)
  return Array.isArray(list) ? list.find((item) => hasValue(jsonAtPath(item, ...keys))) : undefined
}

export function valueAt(object: object, path: string): unknown {
  let current: unknown = object
  for (const step of parsePath(path))
    current = typeof step === 'object' ? findItem(current, step.field, step.value) : jsonAtPath(current, step)
  return current
}

/** Every way to replace `[*]` with a position. Paths through the same list get the same item. */
function withPositions(object: object, paths: readonly string[]): readonly (readonly string[])[] {
  const list = paths.find((path) => path.includes(SOME_ITEM))?.split(SOME_ITEM)[0]
  if (list === undefined) return [paths]
  const items = valueAt(object, list)
  const positions = Array.isArray(items) && items.length > 0 ? [...items.keys()] : [0]
  const choose = (path: string, at: number) =>
    path.startsWith(list + SOME_ITEM) ? path.replace(SOME_ITEM, `[${at}]`) : path
  return positions.flatMap((at) =>
    withPositions(
      object,
      paths.map((path) => choose(path, at)),
    ),
  )
}

/** With `[*]`, the paths that fail for the item that matches best. */
export function failingPaths(object: object, where: Where = {}): readonly string[] {
  const paths = Object.keys(where)
  return withPositions(object, paths)
    .map((chosen) =>
      paths.filter((path, at) => !matchesValue(keysOf(path), valueAt(object, chosen[at]!), where[path]!)),
    )
    .reduce((best, failing) => (failing.length < best.length ? failing : best))
}

const hasLabels = (object: KubeObject, labels: Readonly<Record<string, string>>): boolean =>
  Object.entries(labels).every(([name, value]) => getOwn(object.metadata.labels, name) === value)

export const isSubject = (object: KubeObject, { namespace = 'default', name, labels = {} }: Subject): boolean =>
  (name === undefined || object.metadata.name === name) &&
  (object.metadata.namespace === undefined || object.metadata.namespace === namespace) &&
  hasLabels(object, labels)

export function objectsOf(world: World, subject: Subject): readonly KubeObject[] {
  const { resource, namespace = 'default', name, labels } = subject
  const store = storeOf(world)
  if (resource === MEMBERS) return membersOf(world).filter((member) => isSubject(member, subject))
  if (name !== undefined) {
    const object = getObject(store, resource, `${namespace}/${name}`) ?? getObject(store, resource, name)
    return object ? [object] : []
  }
  const [label] = Object.entries(labels ?? {})
  const narrowed = label && objectsByIndex(store, resource, 'label', `${namespace}/${label[0]}=${label[1]}`)
  const candidates = narrowed && narrowed.length > 0 ? narrowed : listObjects(store, resource)
  return candidates.filter((object) => isSubject(object, subject))
}

export const subjectName = ({ resource, name, labels }: Subject): string =>
  name ??
  `${resource} ${Object.entries(labels ?? {})
    .map(([key, value]) => `${key}=${value}`)
    .join(',')}`

/** A field's value as it is shown in a message. */
export function valueText(value: unknown): string {
  if (value === undefined) return '<none>'
  return typeof value === 'object' ? JSON.stringify(value) : String(value)
}
