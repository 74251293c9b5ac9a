/** A name or a selector in a condition. If it matches nothing in any state, the condition was not tested, usually because of a typo. */

import type { KubeObject } from '../api/object.ts'
import { closestName } from '../std/did-you-mean.ts'
import { isOneSlipFrom } from '../std/similar-name.ts'
import type { Snapshot } from './functions/objects.ts'
import type { NameMismatch } from './problems/name-mismatch.ts'
import { matcherFor, type Selection } from './selection.ts'

export interface NameReference {
  /** If it never matches, the Check is invalid, and not only inconclusive. */
  readonly isRequired?: true
  /** It may be meant to match nothing, so that is only worth a remark. */
  readonly isOptional?: true
  readonly matches: (snapshot: Snapshot) => boolean
  /** What to report if it never matched. */
  readonly mismatchIn: (snapshot: Snapshot) => NameMismatch
  readonly involvedObjects?: (snapshot: Snapshot) => readonly KubeObject[]
}

type FindObjects = (snapshot: Snapshot) => readonly KubeObject[]

export const objectsReference = (find: FindObjects, mismatchIn: NameReference['mismatchIn']): NameReference => ({
  matches: (snapshot) => find(snapshot).length > 0,
  mismatchIn,
  involvedObjects: find,
})

/** The one of `names` that `name` is probably a typo for. */
export const misspeltAs = (name: string, names: readonly string[]): string | undefined =>
  names.includes(name) ? undefined : names.find((other) => isOneSlipFrom(name, other))

/** A name whose absence a condition tests. It need not occur, unless it looks like a typo for one that does. */
export const absentNameReference = (
  sought: { readonly field: string; readonly value: string; readonly list: string },
  namesIn: (snapshot: Snapshot) => readonly string[],
): NameReference => ({
  matches: (snapshot) => misspeltAs(sought.value, namesIn(snapshot)) === undefined,
  mismatchIn: (snapshot) => ({
    type: 'value-never-seen',
    ...sought,
    suggestion: misspeltAs(sought.value, namesIn(snapshot)),
  }),
})

/** The label that is closest to the first term of the selector that no candidate has. */
function closestLabel(selector: string, candidates: readonly KubeObject[]): string | undefined {
  const labels = candidates.flatMap(({ metadata }) =>
    Object.entries(metadata.labels ?? {}).map(([key, value]) => `${key}=${value}`),
  )
  const unknown = selector.split(',').find((term) => !labels.includes(term.trim())) ?? selector
  return closestName(unknown.trim(), labels)
}

/** `list` is the source text of the list that is filtered, if the condition has one. */
export function selectorReference(selection: Selection, candidates: FindObjects, list?: string): NameReference {
  const { selector } = selection
  const matches = matcherFor(selection)
  return objectsReference(
    (snapshot) => (typeof matches === 'string' ? [] : candidates(snapshot).filter(matches)),
    (snapshot) => ({
      type: 'unmatched-selector',
      selector,
      list,
      suggestion: closestLabel(selector, candidates(snapshot)),
    }),
  )
}
