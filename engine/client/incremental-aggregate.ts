/**
 * Aggregates over many objects, updated incrementally from the changes since the last read. The result always equals a
 * full recomputation.
 */

import type { KubeObject, ResourceName } from '../api/object.ts'
import { boundedWeakCache, cacheSlot } from '../std/cache.ts'
import { emptySorted, type Sorted } from '../std/sorted.ts'
import { type Subtrees, visitDifferences, visitSubtreeDifferences } from '../std/sorted-differences.ts'
import type { IndexName, View } from './controller.ts'

/** An object whose spec selects the aggregated objects. */
type SelectingObject = KubeObject & { readonly spec: object }

/** `Sum` is mutated in place and must not depend on the order of changes. */
export interface AggregateSpec<Subject extends SelectingObject, T extends KubeObject, Sum> {
  readonly resource: ResourceName
  /** An index lookup that returns a superset of the selected objects. */
  readonly found: (subject: Subject) => readonly [index: IndexName, value: string]
  readonly belongsTo: (subject: Subject, object: T) => boolean
  readonly begin: (view: View, subject: Subject, objects: readonly T[]) => Sum
  readonly change: (view: View, sum: Sum, before: T | undefined, after: T | undefined) => void
  /** An additional dependency. When it changes, the aggregate is recomputed. */
  readonly basis?: (view: View) => unknown
}

interface CachedAggregate<Sum> {
  readonly uid: string
  readonly place: readonly [index: IndexName, value: string]
  parts: Subtrees<KubeObject>
  readonly basis: unknown
  readonly sum: Sum
}

export function incrementalAggregate<Subject extends SelectingObject, T extends KubeObject, Sum>(
  spec: AggregateSpec<Subject, T, Sum>,
): (view: View, subject: Subject) => Sum {
  const { resource, found, belongsTo, begin, change } = spec
  const cache = boundedWeakCache<object, CachedAggregate<Sum>>()
  const fromScratch = (view: View, subject: Subject, basis: unknown): Sum => {
    const lookup = found(subject)
    const objects = view.byIndex<T>(resource, ...lookup).filter((object) => belongsTo(subject, object))
    const sum = begin(view, subject, objects)
    const parts = view.subtreesByIndex?.(resource, ...lookup)
    if (parts) cache.set(subject.spec, { uid: subject.metadata.uid, place: lookup, parts, basis, sum })
    return sum
  }
  return (view, subject) => {
    const basis = spec.basis?.(view)
    const cached = cache.get(subject.spec)
    if (cached?.uid !== subject.metadata.uid || cached.basis !== basis || !view.subtreesByIndex)
      return fromScratch(view, subject, basis)
    const parts = view.subtreesByIndex(resource, ...cached.place)
    visitSubtreeDifferences(cached.parts, parts, (_, before, after) => {
      const was = before && belongsTo(subject, before as T) ? (before as T) : undefined
      const is = after && belongsTo(subject, after as T) ? (after as T) : undefined
      if (was || is) change(view, cached.sum, was, is)
    })
    cached.parts = parts
    return cached.sum
  }
}

/**
 * An incremental aggregate over all objects of a resource. `change` mutates it in place and must be order-independent.
 */
export function resourceAggregate<T extends KubeObject, Tally>(
  resource: ResourceName,
  begin: () => Tally,
  change: (aggregate: Tally, before: T | undefined, after: T | undefined) => void,
): (view: View) => Tally {
  const cache = cacheSlot<{ objects: Sorted<KubeObject>; readonly aggregate: Tally }>()
  return (view) => {
    const objects = view.snapshot?.(resource)
    if (!objects) {
      const fromScratch = begin()
      for (const object of view.list<T>(resource)) change(fromScratch, undefined, object)
      return fromScratch
    }
    const cached = cache.get() ?? cache.set({ objects: emptySorted(), aggregate: begin() })
    visitDifferences(cached.objects, objects, (_, before, after) => change(cached.aggregate, before as T, after as T))
    cached.objects = objects
    return cached.aggregate
  }
}
