/**
 * FieldSpecs: slash-separated paths such as `spec/template/metadata/labels`, optionally restricted to a kind. A list
 * along the path matches each of its items.
 *
 * Upstream: sigs.k8s.io/kustomize/api/types/fieldspec.go, api/filters/fieldspec
 */
import { enforce, NESTING_DEPTH } from '../../std/budget.ts'
import { isList, isMap, type JsonValue } from '../../std/json-value.ts'
import { getOwn, hasOwn } from '../../std/own.ts'
import { groupVersionOf, kindOf, type Resource, withObject } from './resource.ts'

/** A group, version and kind filter. An empty field matches anything. */
export type GvkFilter = {
  readonly group?: string
  readonly version?: string
  readonly kind?: string
}

export type FieldSpec = GvkFilter & {
  readonly path: string
  /** Create missing maps along the path. */
  readonly create?: boolean
}

export function matchesGvk({ group, version, kind }: GvkFilter, resource: Resource): boolean {
  if (kind && kind !== kindOf(resource)) return false
  const own = groupVersionOf(resource)
  return (!group || group === own.group) && (!version || version === own.version)
}

/** Builds FieldSpecs with the same path for several kinds, written like `StatefulSet.apps Pod`. */
export const fieldSpecsFor = (kinds: string, path: string, create = false): readonly FieldSpec[] =>
  kinds.split(' ').map((text) => {
    const [kind = '', ...group] = text.split('.')
    return { path, kind, ...(group.length > 0 && { group: group.join('.') }), create }
  })

type Change = (value: JsonValue | undefined) => JsonValue | undefined

/** Splits a path at slashes. A backslash escapes a slash in a name. */
export const splitFieldPath = (path: string): readonly string[] =>
  path.split(/(?<!\\)\//).map((step) => step.replaceAll('\\/', '/'))

function updateAt(
  value: JsonValue | undefined,
  path: readonly string[],
  create: boolean,
  change: Change,
): JsonValue | undefined {
  enforce(NESTING_DEPTH, path.length)
  if (isList(value) && path.length > 0) return value.map((item) => updateAt(item, path, create, change) ?? item)
  const [step, ...rest] = path
  if (step === undefined) return change(value)
  if (value !== undefined && value !== null && !isMap(value)) return value
  const name = step.replace(/\[\]$/, '')
  if (!(create && name === step) && !hasOwn(value, name)) return value
  const inner = updateAt(getOwn(value, name), rest, create, change)
  return inner === undefined ? value : { ...value, [name]: inner }
}

/** Updates the value at a path if it exists or `create` is set. */
export const updatePath = (value: JsonValue, path: string, create: boolean, change: Change): JsonValue =>
  updateAt(value, splitFieldPath(path), create, change) ?? value

/** Applies a change at every FieldSpec that matches the resource. Missing fields are created only with `creates`. */
export function updateFieldSpecs(
  resource: Resource,
  specs: readonly FieldSpec[],
  change: Change,
  creates = false,
): Resource {
  const object = specs
    .filter((spec) => matchesGvk(spec, resource))
    .reduce(
      (tree: JsonValue, { path, create = false }) => updatePath(tree, path, creates && create, change),
      resource.object,
    )
  return withObject(resource, object)
}

/** Reads FieldSpecs from a configuration file's value. */
export const parseFieldSpecs = (value: JsonValue | undefined): readonly FieldSpec[] =>
  isList(value)
    ? value.flatMap((item) => (isMap(item) ? ({ ...item, path: String(item.path ?? '') } as FieldSpec) : []))
    : []
