/**
 * Aggregates over many objects, updated incrementally from the changes since the last read. The result always equals a
 * full recomputation.
 */

import type { KubeObject, ResourceName } from '../api/object.ts'
import { forgetful } from '../std/remembered.ts'
import { emptySorted } from '../std/sorted.ts'
import { type Parts, visitDifferences, visitPartDifferences } from '../std/sorted-differences.ts'
import type { IndexName, View } from './controller.ts'

/** An object whose spec selects the aggregated objects. */
type Asking = KubeObject & { readonly spec: object }

/** `Sum` is mutated in place and must not depend on the order of changes. */
export interface Followed<Subject extends Asking, T extends KubeObject, Sum> {
  readonly resource: ResourceName
  /** An index lookup that returns a superset of the selected objects. */
  readonly found: (subject: Subject) => readonly [index: IndexName, value: string]
  readonly isAbout: (subject: Subject, object: T) => boolean
  readonly begin: (view: View, subject: Subject, objects: readonly T[]) => Sum
  readonly change: (view: View, sum: Sum, before: T | undefined, after: T | undefined) => void
  /** An additional dependency. When it changes, the aggregate is recomputed. */
  readonly basis?: (view: View) => unknown
}

interface Known<Sum> {
  readonly uid: string
  readonly place: readonly [index: IndexName, value: string]
  parts: Parts<KubeObject>
  readonly basis: unknown
  readonly sum: Sum
}

export function following<Subject extends Asking, T extends KubeObject, Sum>(
  followed: Followed<Subject, T, Sum>,
): (view: View, subject: Subject) => Sum {
  const { resource, found, isAbout, begin, change } = followed
  const memory = forgetful<object, Known<Sum>>()
  const anew = (view: View, subject: Subject, basis: unknown): Sum => {
    const place = found(subject)
    const objects = view.by<T>(resource, ...place).filter((object) => isAbout(subject, object))
    const sum = begin(view, subject, objects)
    const parts = view.parts?.(resource, ...place)
    if (parts) memory.set(subject.spec, { uid: subject.metadata.uid, place, parts, basis, sum })
    return sum
  }
  return (view, subject) => {
    const basis = followed.basis?.(view)
    const known = memory.get(subject.spec)
    if (known?.uid !== subject.metadata.uid || known.basis !== basis || !view.parts) return anew(view, subject, basis)
    const parts = view.parts(resource, ...known.place)
    visitPartDifferences(known.parts, parts, (_, before, after) => {
      const was = before && isAbout(subject, before as T) ? (before as T) : undefined
      const is = after && isAbout(subject, after as T) ? (after as T) : undefined
      if (was || is) change(view, known.sum, was, is)
    })
    known.parts = parts
    return known.sum
  }
}

/**
 * An incremental aggregate over all objects of a resource. `change` mutates it in place and must be order-independent.
 */
export function tallying<T extends KubeObject, Tally>(
  resource: ResourceName,
  begin: () => Tally,
  change: (tally: Tally, before: T | undefined, after: T | undefined) => void,
): (view: View) => Tally {
  let known = emptySorted<KubeObject>()
  const tally = begin()
  return (view) => {
    const objects = view.version?.(resource)
    if (!objects) {
      const anew = begin()
      for (const object of view.list<T>(resource)) change(anew, undefined, object)
      return anew
    }
    visitDifferences(known, objects, (_, before, after) => change(tally, before as T, after as T))
    known = objects
    return tally
  }
}
