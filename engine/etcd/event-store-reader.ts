/**
 * Reads Event objects by key from the event store, which keeps most Events as compact records in one flat array (a
 * bucket) per involved object. A bucket has `HEADER_SLOTS` entries for the object's namespace and name, then
 * `SLOTS_PER_EVENT` entries per Event. The index from keys to records is updated incrementally between reads.
 */

import type { Key, KubeObject } from '../api/object.ts'
import type { CompactEvent } from '../kinds/core/event/compact.ts'
import { eventKeyOf, expandEvent, type InvolvedObject, involvedObjectOf } from '../kinds/core/event/expand.ts'
import {
  compactEventAt,
  HEADER_SLOTS,
  offsetOfRevision,
  type PackedEvents,
  SLOTS_PER_EVENT,
} from '../kinds/core/event/packed-events.ts'
import { cacheSlot } from '../std/cache.ts'
import { deleteSorted, emptySorted, getSorted, type Sorted, setSorted, visitSorted } from '../std/sorted.ts'
import { visitDifferences } from '../std/sorted-differences.ts'
import { EMPTY_EVENT_STORE, type EventBuckets, type EventStore } from './event-store.ts'

export { expandEvent, involvedObjectOf }

interface CompactEntry {
  /** The location in the store: creation second and bucket id. */
  readonly second: number
  readonly id: string
  readonly involvedObject: InvolvedObject
  readonly event: CompactEvent
}

/** A compact Event, or a full Event written by a user. */
type IndexEntry = CompactEntry | KubeObject

const isCompact = (entry: IndexEntry): entry is CompactEntry => 'event' in entry

const eventOf = (entry: IndexEntry): KubeObject =>
  isCompact(entry) ? expandEvent(entry.event, entry.involvedObject) : entry

const NO_BUCKETS: EventBuckets = emptySorted()
const EMPTY_BUCKET: PackedEvents = []

/** Whether `others` holds an identical copy of the record at `offset`. Slot 5 of a record is its revision. */
function containsRecord(others: PackedEvents, records: PackedEvents, offset: number): boolean {
  const otherOffset = offsetOfRevision(others, records[offset + 5] as number)
  for (let field = 0; field < SLOTS_PER_EVENT; field++)
    if (others[otherOffset + field] !== records[offset + field]) return false
  return true
}

/** The records that are in `bucket` but not identically in `other`. */
function recordsOnlyIn(
  bucket: PackedEvents = EMPTY_BUCKET,
  other: PackedEvents = EMPTY_BUCKET,
  second: number,
  id: string,
): readonly CompactEntry[] {
  const [namespace, name] = bucket as readonly string[]
  const involvedObject = { uid: id.includes('/') ? '' : id, namespace: namespace!, name: name! }
  const compact: CompactEntry[] = []
  for (let offset = HEADER_SLOTS; offset < bucket.length; offset += SLOTS_PER_EVENT)
    if (!containsRecord(other, bucket, offset))
      compact.push({ second, id, involvedObject, event: compactEventAt(bucket, offset) })
  return compact
}

interface KeyIndex {
  readonly eventStore: EventStore
  readonly entries: Sorted<IndexEntry>
}

const EMPTY_KEY_INDEX: KeyIndex = { eventStore: EMPTY_EVENT_STORE, entries: emptySorted() }

const latestKeyIndex = cacheSlot<KeyIndex>()

/** Updates the index of the most recently read store with the differences between the two. */
function keyIndexOf(eventStore: EventStore): Sorted<IndexEntry> {
  const previous = latestKeyIndex.get() ?? EMPTY_KEY_INDEX
  let { entries } = previous
  const added: (readonly [Key, IndexEntry])[] = []
  const drop = (key: Key) => {
    entries = deleteSorted(entries, key)
  }
  visitDifferences(
    previous.eventStore.bucketsBySecond,
    eventStore.bucketsBySecond,
    (second, old = NO_BUCKETS, current = NO_BUCKETS) =>
      visitDifferences(old, current, (id, before, after) => {
        for (const { event: compactEvent, involvedObject } of recordsOnlyIn(before, after, second, id))
          drop(eventKeyOf(compactEvent, involvedObject))
        for (const compact of recordsOnlyIn(after, before, second, id))
          added.push([eventKeyOf(compact.event, compact.involvedObject), compact])
      }),
  )
  visitDifferences(previous.eventStore.fullEvents, eventStore.fullEvents, (key, _, event) =>
    event ? added.push([key, event]) : drop(key),
  )
  for (const [key, entry] of added) entries = setSorted(entries, key, entry)
  return latestKeyIndex.set({ eventStore, entries }).entries
}

export function eventAt(eventStore: EventStore, key: Key): KubeObject | undefined {
  const entry = getSorted(keyIndexOf(eventStore), key)
  return entry && eventOf(entry)
}

/** Visits Events with `from <= key < to` in order, until `visit` returns false. */
export const visitEvents = (
  eventStore: EventStore,
  visit: (event: KubeObject, key: Key) => boolean,
  from?: Key,
  to?: Key,
): boolean => visitSorted(keyIndexOf(eventStore), (entry, key) => visit(eventOf(entry), key), from, to)

/** Replaces or deletes the Event under a key. */
export function withEvent(eventStore: EventStore, key: Key, event: KubeObject | undefined): EventStore {
  const entry = getSorted(keyIndexOf(eventStore), key)
  return {
    ...eventStore,
    bucketsBySecond:
      entry && isCompact(entry) ? removeRecord(eventStore.bucketsBySecond, entry) : eventStore.bucketsBySecond,
    fullEvents: event ? setSorted(eventStore.fullEvents, key, event) : deleteSorted(eventStore.fullEvents, key),
  }
}

function removeRecord(
  bucketsBySecond: EventStore['bucketsBySecond'],
  { second, id, event }: CompactEntry,
): EventStore['bucketsBySecond'] {
  const ofSecond = getSorted(bucketsBySecond, second)!
  const bucket = getSorted(ofSecond, id)!
  const rest = bucket.toSpliced(offsetOfRevision(bucket, event.revision), SLOTS_PER_EVENT)
  const others = rest.length > HEADER_SLOTS ? setSorted(ofSecond, id, rest) : deleteSorted(ofSecond, id)
  return others.size > 0 ? setSorted(bucketsBySecond, second, others) : deleteSorted(bucketsBySecond, second)
}
