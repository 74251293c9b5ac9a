/**
 * Merges an apply configuration into the live value and prunes fields that its manager no longer specifies.
 *
 * Upstream: sigs.k8s.io/structured-merge-diff/{typed,merge}
 */
import { getOwn, setOwn } from '../../std/own.ts'
import { configuredSet } from './compare.ts'
import { difference, type FieldSet, intersection, isMember, LEAF, setFrom, union } from './field-set.ts'
import {
  fieldOf,
  isAtomic,
  isEmptyMap,
  itemElement,
  type Json,
  type JsonMap,
  type Shape,
  valueElement,
} from './shape.ts'
import { type ConversionFailure, type Converter, isConversionFailure, type Typed } from './versions.ts'

type List = readonly Json[]

const elementOf = (shape: Shape, item: Json): string =>
  (shape.kind === 'keyed' ? itemElement(shape, item) : valueElement(item)) ?? ''

/** The shape of a child. Undefined for unknown fields, which are copied as they are. */
const childShapeOf = (shape: Shape, name: string): Shape | undefined => {
  if (shape.kind === 'struct') return fieldOf(shape, name)
  return shape.kind === 'map' || shape.kind === 'keyed' ? shape.item : undefined
}

function mergeMaps(live: JsonMap, config: JsonMap, shape: Shape): JsonMap {
  const result: Record<string, Json> = { ...live }
  for (const name of Object.keys(config)) {
    const part = childShapeOf(shape, name)
    setOwn(result, name, part ? mergeConfiguration(getOwn(live, name), config[name], part) : config[name])
  }
  return result
}

/** Shared items follow the configuration's order. Other items keep their positions. */
function mergeLists(live: List, config: List, shape: Shape): List {
  const names = live.map((item) => elementOf(shape, item))
  const configNames = config.map((item) => elementOf(shape, item))
  const shared = configNames.filter((name) => names.includes(name))
  const result: Json[] = []
  let l = 0
  let r = 0
  let next = 0
  const take = (name: string, item: Json) => {
    result.push(mergedItem(live[names.indexOf(name)], item, shape))
    if (shared[next] === name) next++
  }
  while (l < live.length || r < config.length) {
    const name = names[l]
    const isShared = name !== undefined && configNames.includes(name)
    if (isShared && r < config.length && name !== configNames[r] && shared[next] !== name) l++
    else if (isShared && name === configNames[r]) {
      l++
      take(name, config[r++])
    } else if (name !== undefined && !isShared) result.push(live[l++])
    else if (r < config.length) take(configNames[r]!, config[r++])
    else l++
  }
  return result
}

const mergedItem = (live: Json, config: Json, shape: Shape): Json =>
  shape.kind === 'keyed' ? mergeConfiguration(live, config, shape.item) : config

/** A null does not clear a map or list whose items are merged one by one. */
export function mergeConfiguration(live: Json, config: Json, shape: Shape): Json {
  if (live === undefined || live === null || isAtomic(live, shape)) return config
  if (config === null) return isEmptyMap(live as object) ? null : live
  if (isAtomic(config, shape)) return config
  if (Array.isArray(live)) return mergeLists(live, config as List, shape)
  return mergeMaps(live as JsonMap, config as JsonMap, shape)
}

/** Removes a set's paths. A container that becomes empty turns into null. */
export function withoutPaths(value: Json, set: FieldSet, shape: Shape): Json {
  if (!set || isAtomic(value, shape) || value === null || value === undefined) return value
  return Array.isArray(value) ? itemsWithout(value, set, shape) : fieldsWithout(value as JsonMap, set, shape)
}

function itemsWithout(list: List, set: NonNullable<FieldSet>, shape: Shape): Json {
  const kept = list
    .filter((item) => !isNamedIn(set, elementOf(shape, item)))
    .map((item) => withoutPaths(item, set[elementOf(shape, item)], shape.kind === 'keyed' ? shape.item : shape))
  return kept.length > 0 ? kept : null
}

const isNamedIn = (set: NonNullable<FieldSet>, element: string): boolean =>
  set[element] !== undefined && isMember(set[element])

function fieldsWithout(map: JsonMap, set: NonNullable<FieldSet>, shape: Shape): Json {
  const kept = Object.keys(map).filter((name) => !isNamedIn(set, `f:${name}`))
  const entries = kept.map((name) => {
    const part = childShapeOf(shape, name)
    return [name, part ? withoutPaths(map[name], set[`f:${name}`], part) : map[name]] as const
  })
  return entries.length > 0 ? Object.fromEntries(entries) : null
}

/** Makes a struct field a member if any of its descendants is. */
export function withNamedFields(set: FieldSet, shape: Shape | undefined): FieldSet {
  if (!set || set === LEAF) return set
  const entries = Object.entries(set).map(([element, below]) => {
    if (element === '.') return [element, below] as const
    const name = element.slice(2)
    const part =
      shape && (element.startsWith('f:') ? childShapeOf(shape, name) : shape.kind === 'keyed' ? shape.item : undefined)
    const deeper = withNamedFields(below, part) ?? LEAF
    const isField = shape?.kind === 'struct' && shape.fields.has(name)
    return [
      element,
      isField && !isMember(deeper) ? setFrom([...Object.entries(deeper), ['.', LEAF]])! : deeper,
    ] as const
  })
  return setFrom(entries)
}

const namedPathsOf = ({ value, shape }: Typed): FieldSet => withNamedFields(configuredSet(value, shape), shape)

/** Starting from `pruned`, restores the fields that some manager owns. Each version has its own paths. */
function addBackOwnedFields(
  merged: Json,
  pruned: Json,
  owned: ReadonlyMap<string, FieldSet>,
  convert: Converter,
): Pick<Typed, 'value'> | ConversionFailure {
  let value = pruned
  for (const [apiVersion, set] of owned) {
    const failure = (description: string, { notConverted }: ConversionFailure) => ({
      notConverted: `failed add back owned items: failed to convert ${description} object at version ${apiVersion}: ${notConverted}`,
    })
    const whole = convert(merged, apiVersion)
    if (isConversionFailure(whole)) return failure('merged', whole)
    const rest = convert(value, apiVersion)
    if (isConversionFailure(rest)) return failure('pruned', rest)
    const keep = union(namedPathsOf(rest), withNamedFields(set, whole.shape))
    value = withoutPaths(whole.value, difference(namedPathsOf(whole), keep), whole.shape)
  }
  return { value }
}

/**
 * Removes fields that were in the manager's last configuration and that no manager owns any more. `owned` has the paths
 * of all managers by API version. The result has the version of the last configuration.
 */
export function pruneReleasedFields(
  merged: Json,
  last: { readonly set: FieldSet; readonly apiVersion: string },
  owned: ReadonlyMap<string, FieldSet>,
  convert: Converter,
): Pick<Typed, 'value'> | ConversionFailure {
  const whole = convert(merged, last.apiVersion)
  if (isConversionFailure(whole))
    return { notConverted: `failed to convert merged object to last applied version: ${whole.notConverted}` }
  const { value, shape } = whole
  const previous = withNamedFields(last.set, shape)
  const lastVersionFirst = new Map(
    [...owned].sort(([a], [b]) => Number(b === last.apiVersion) - Number(a === last.apiVersion)),
  )
  const restored = addBackOwnedFields(merged, withoutPaths(value, previous, shape), lastVersionFirst, convert)
  const kept = isConversionFailure(restored) ? restored : convert(restored.value, last.apiVersion)
  if (isConversionFailure(kept)) return kept
  const dropped = difference(namedPathsOf(whole), namedPathsOf(kept))
  return { value: withoutPaths(value, intersection(dropped, previous), shape) }
}
