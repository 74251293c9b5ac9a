/**
 * The agenda is the simulation's timer queue: a persistent priority queue ordered by virtual milliseconds, FIFO within
 * one millisecond. The order is total, so runs are deterministic.
 */
import { type AppendList, EMPTY_APPEND_LIST, entriesOf, withLast } from './append-list.ts'
import {
  deleteSorted,
  emptySorted,
  firstSorted,
  getSorted,
  replaced,
  type Sorted,
  setSorted,
  sortedEntries,
} from './sorted.ts'
import { END_OF_TIME, type Millis } from './time.ts'

/** The items due in one millisecond, in insertion order. */
type Bucket<T> = AppendList<T>

export interface Agenda<T> {
  readonly size: number
  /** The time of the current bucket, `present`. */
  readonly due: Millis
  readonly present: readonly T[]
  /** The number of items taken from `present`. */
  readonly taken: number
  /** Buckets for the current and next few milliseconds, where most items are scheduled. */
  readonly soon: readonly Bucket<T>[]
  readonly later: Sorted<Bucket<T>, Millis>
}

const SOON: Millis = 4

const EMPTY: readonly never[] = []

const EMPTY_BUCKETS: readonly Bucket<never>[] = Array.from({ length: SOON }, () => EMPTY_APPEND_LIST)

export const emptyAgenda = <T>(): Agenda<T> => ({
  size: 0,
  due: 0,
  present: EMPTY,
  taken: 0,
  soon: EMPTY_BUCKETS,
  later: emptySorted(),
})

/** Adds `item` after all items already due at `time`. Delays come from users, so `time` may be fractional, past or huge. */
export function schedule<T>(agenda: Agenda<T>, time: Millis, item: T): Agenda<T> {
  const { size, due: now, present, taken, soon, later } = agenda
  const due = time > now ? Math.min(Math.ceil(time), END_OF_TIME) : now
  const ahead = due - now
  return ahead < SOON
    ? { size: size + 1, due: now, present, taken, soon: replaced(soon, ahead, withLast(soon[ahead]!, item)), later }
    : {
        size: size + 1,
        due: now,
        present,
        taken,
        soon,
        later: setSorted(later, due, withLast(getSorted(later, due) ?? EMPTY_APPEND_LIST, item)),
      }
}

export function nextDue<T>({ due, present, taken, soon, later }: Agenda<T>): Millis | undefined {
  if (taken < present.length) return due
  for (let ahead = 0; ahead < SOON; ahead++) if (soon[ahead]!.latest.length > 0) return due + ahead
  return firstSorted(later)?.[0]
}

/** Advances to the next non-empty bucket; undefined if the agenda is empty. */
function advance<T>(agenda: Agenda<T>): Agenda<T> | undefined {
  const due = nextDue(agenda)
  if (due === undefined) return undefined
  const passed = due - agenda.due
  const soon: Bucket<T>[] = EMPTY_BUCKETS.slice()
  for (let i = passed; i < SOON; i++) soon[i - passed] = agenda.soon[i]!
  let { later } = agenda
  for (let next = firstSorted(later); next && next[0] < due + SOON; next = firstSorted(later)) {
    soon[next[0] - due] = next[1]
    later = deleteSorted(later, next[0])
  }
  const present = entriesOf(soon[0]!)
  soon[0] = EMPTY_APPEND_LIST
  return { size: agenda.size, due, present, taken: 0, soon, later }
}

interface Taken<T> {
  readonly item: T
  readonly due: Millis
  readonly rest: Agenda<T>
}

/** Removes the earliest item. */
export function takeNext<T>(agenda: Agenda<T>): Taken<T> | undefined {
  const open = agenda.taken < agenda.present.length ? agenda : advance(agenda)
  if (!open) return undefined
  const { size, due, present, taken, soon, later } = open
  return { item: present[taken]!, due, rest: { size: size - 1, due, present, taken: taken + 1, soon, later } }
}

/** All items in order. The event loop does not use this. */
export const upcoming = <T>({ due, present, taken, soon, later }: Agenda<T>): (readonly [Millis, T])[] => [
  ...present.slice(taken).map((item) => [due, item] as const),
  ...[...soon.map((bucket, ahead) => [due + ahead, bucket] as const), ...sortedEntries(later)].flatMap(([at, bucket]) =>
    entriesOf(bucket).map((item) => [at, item] as const),
  ),
]

/** Removes the items that match `drop`. O(n), so only faults use it. */
export const withoutItems = <T>(agenda: Agenda<T>, drop: (item: T) => boolean): Agenda<T> =>
  upcoming(agenda)
    .filter(([, item]) => !drop(item))
    .reduce((rest, [due, item]) => schedule(rest, due, item), emptyAgenda<T>())
