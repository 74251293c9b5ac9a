/**
 * Each managedFields entry names its paths in one API version. To use such an entry, the object is converted to that version.
 *
 * Upstream: sigs.k8s.io/structured-merge-diff/{merge/update,typed/reconcile_schema}.go
 */
import { changedSet, removedSet } from './compare.ts'
import { type FieldSet, LEAF, setFrom, withoutSubtrees } from './field-set.ts'
import { fieldOf, type Json, type Shape } from './shape.ts'

/** An object in one API version. `shape` is the full type, and `ownedShape` omits unmanaged fields. */
export interface Typed {
  readonly value: Json
  readonly shape: Shape
  readonly ownedShape: Shape
}

/** The object does not fit the schema of a version, or the version does not exist. */
export interface ConversionFailure {
  readonly notConverted: string
}

export const isConversionFailure = (result: object): result is ConversionFailure => 'notConverted' in result

/** Converts an object to another version. It returns the same value if the object has that version. */
export type Converter = (value: Json, apiVersion: string) => Typed | ConversionFailure

export interface Changes {
  readonly changed: FieldSet
  readonly removed: FieldSet
}

/** What a write changes, in the paths of each of these versions. */
export function changesByVersion(
  apiVersions: readonly string[],
  { old, updated, ignored }: { readonly old: Json; readonly updated: Json; readonly ignored: FieldSet },
  convert: Converter,
): ReadonlyMap<string, Changes> | ConversionFailure {
  const changes = new Map<string, Changes>()
  for (const apiVersion of new Set(apiVersions)) {
    const before = convert(old, apiVersion)
    if (isConversionFailure(before)) return { notConverted: `failed to convert old object: ${before.notConverted}` }
    const after = convert(updated, apiVersion)
    if (isConversionFailure(after)) return { notConverted: `failed to convert new object: ${after.notConverted}` }
    changes.set(apiVersion, {
      changed: withoutSubtrees(changedSet(before.value, after.value, before.ownedShape), ignored),
      removed: withoutSubtrees(removedSet(before.value, after.value, before.ownedShape), ignored),
    })
  }
  return changes
}

function shapeBelow(shape: Shape, element: string): Shape | undefined {
  if (element === '.' || shape.kind === 'leaf') return undefined
  return shape.kind === 'struct' ? fieldOf(shape, element.slice(2)) : shape.item
}

/** If a CRD has made a list or map atomic, a manager that owned a part of it owns all of it. */
export function reconcileWithSchema(set: FieldSet, shape: Shape | undefined): FieldSet {
  if (!set || !shape) return set
  const entries = Object.entries(set)
  if (entries.length === 0) return set
  if (shape.kind === 'leaf') return shape.of === 'list' || shape.of === 'map' ? LEAF : set
  const next = entries.map(([name, below]) => [name, reconcileWithSchema(below, shapeBelow(shape, name))!] as const)
  return next.every(([, below], index) => below === entries[index]![1]) ? set : setFrom(next)
}
