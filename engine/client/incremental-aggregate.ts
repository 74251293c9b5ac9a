/**
 * Aggregates over many objects, updated incrementally from the changes since the last read. The result always equals a
 * full recomputation. The store keeps objects in an immutable search tree, so changes are found by comparing its
 * subtrees with those of the last read.
 */

import type { KubeObject, ResourceName } from '../api/object.ts'
import { boundedWeakCache, cacheSlot } from '../std/cache.ts'
import { emptySorted, type Sorted } from '../std/sorted.ts'
import { type Subtrees, visitDifferences, visitSubtreeDifferences } from '../std/sorted-differences.ts'
import type { IndexName, View } from './controller.ts'

/** An object whose spec selects the aggregated objects. */
type SelectingObject = KubeObject & { readonly spec: object }

/** `Sum` is mutated in place and must not depend on the order of changes. */
export interface AggregateSpec<Owner extends SelectingObject, T extends KubeObject, Sum> {
  readonly resource: ResourceName
  /** An index lookup that returns a superset of the selected objects. */
  readonly indexQuery: (owner: Owner) => readonly [index: IndexName, value: string]
  readonly belongsTo: (owner: Owner, object: T) => boolean
  readonly initialize: (view: View, owner: Owner, objects: readonly T[]) => Sum
  readonly update: (view: View, sum: Sum, before: T | undefined, after: T | undefined) => void
  /** An additional dependency. When it changes, the aggregate is recomputed. */
  readonly dependency?: (view: View) => unknown
}

interface CachedAggregate<Sum> {
  readonly uid: string
  readonly query: readonly [index: IndexName, value: string]
  subtrees: Subtrees<KubeObject>
  readonly dependency: unknown
  readonly sum: Sum
}

/** Returns a function that gives the aggregate of an owner's objects, such as the Pod counts of a ReplicaSet. */
export function incrementalAggregate<Owner extends SelectingObject, T extends KubeObject, Sum>(
  spec: AggregateSpec<Owner, T, Sum>,
): (view: View, owner: Owner) => Sum {
  const { resource, indexQuery, belongsTo, initialize, update } = spec
  const cache = boundedWeakCache<object, CachedAggregate<Sum>>()
  const fromScratch = (view: View, owner: Owner, dependency: unknown): Sum => {
    const lookup = indexQuery(owner)
    const objects = view.byIndex<T>(resource, ...lookup).filter((object) => belongsTo(owner, object))
    const sum = initialize(view, owner, objects)
    const subtrees = view.subtreesByIndex?.(resource, ...lookup)
    if (subtrees) cache.set(owner.spec, { uid: owner.metadata.uid, query: lookup, subtrees, dependency, sum })
    return sum
  }
  return (view, owner) => {
    const dependency = spec.dependency?.(view)
    const cached = cache.get(owner.spec)
    if (cached?.uid !== owner.metadata.uid || cached.dependency !== dependency || !view.subtreesByIndex)
      return fromScratch(view, owner, dependency)
    const subtrees = view.subtreesByIndex(resource, ...cached.query)
    visitSubtreeDifferences(cached.subtrees, subtrees, (_, before, after) => {
      const oldObject = before && belongsTo(owner, before as T) ? (before as T) : undefined
      const newObject = after && belongsTo(owner, after as T) ? (after as T) : undefined
      if (oldObject || newObject) update(view, cached.sum, oldObject, newObject)
    })
    cached.subtrees = subtrees
    return cached.sum
  }
}

/**
 * An incremental aggregate over all objects of a resource. `update` mutates it in place and must be order-independent.
 */
export function resourceAggregate<T extends KubeObject, Sum>(
  resource: ResourceName,
  initialize: () => Sum,
  update: (aggregate: Sum, before: T | undefined, after: T | undefined) => void,
): (view: View) => Sum {
  const cache = cacheSlot<{ objects: Sorted<KubeObject>; readonly aggregate: Sum }>()
  return (view) => {
    const objects = view.snapshot?.(resource)
    if (!objects) {
      const fromScratch = initialize()
      for (const object of view.list<T>(resource)) update(fromScratch, undefined, object)
      return fromScratch
    }
    const cached = cache.get() ?? cache.set({ objects: emptySorted(), aggregate: initialize() })
    visitDifferences(cached.objects, objects, (_, before, after) => update(cached.aggregate, before as T, after as T))
    cached.objects = objects
    return cached.aggregate
  }
}
