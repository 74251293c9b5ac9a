/**
 * Follows each item of a `forEach` through a run, because each meets its deadline by itself. A checkpoint copies a monitor only shallowly, so
 * the progress is replaced and never changed.
 *
 * The list is evaluated again whenever the cluster changes.
 */
import type { ConditionValue } from '../../../conditions/evaluate.ts'
import type { Millis } from '../../../std/time.ts'

/** By the title of an item. `when`: since when its `then` has been awaited. `eventually` and `sometimes`: when it was first satisfied. */
export type ItemTimes = ReadonlyMap<string, Millis>

type Items = NonNullable<ConditionValue['items']>

/** An item that leaves the list, such as a deleted Pod, is no longer awaited. */
export function awaitedItems(
  before: ItemTimes | undefined,
  triggered: readonly string[],
  consequences: Items,
  now: Millis,
): ItemTimes {
  const awaited = [...consequences].filter(
    ([title, { mustHold }]) => !mustHold && (before?.has(title) || triggered.includes(title)),
  )
  return new Map(awaited.map(([title]) => [title, before?.get(title) ?? now]))
}

export function satisfiedItems(
  before: ItemTimes | undefined,
  items: Items,
  isSatisfied: (value: ConditionValue) => boolean,
  now: Millis,
): ItemTimes {
  const added = [...items].filter(([title, value]) => !before?.has(title) && isSatisfied(value))
  return before && added.length === 0
    ? before
    : new Map([...(before ?? []), ...added.map(([title]) => [title, now] as const)])
}
