/**
 * The versioned object store: objects by resource and key, one revision per write, secondary indexes, and a change log that serves watches.
 * Stores are immutable, so an old store serves as a stale informer cache. `Sorted` is an immutable sorted map.
 *
 * Upstream: etcd's server/storage/mvcc and kube-apiserver's watch cache
 * (staging/src/k8s.io/apiserver/pkg/storage/cacher)
 * Left out: serialised values, multi-key transactions, etcd leases, time-based compaction (the log keeps about 10,000
 * changes).
 */

import { type Key, type KubeObject, keyOf, nameOf as nameInKey, namespaceOf, type ResourceName } from '../api/object.ts'
import type { StoredObject } from '../api/resource-types.ts'
import type { CompactEvent } from '../kinds/core/event/compact.ts'
import { cacheSlot, memoize } from '../std/cache.ts'
import { getOwn } from '../std/own.ts'
import {
  deleteSorted,
  emptySorted,
  firstSorted,
  getNamed,
  getSorted,
  isLeaf,
  keyInSorted,
  lastKey,
  leaf,
  type Sorted,
  setNamed,
  setSorted,
  sortedKeys,
  sortedPicked,
  visitSorted,
} from '../std/sorted.ts'
import { type Subtrees, subtreesBetween, visitDifferences } from '../std/sorted-differences.ts'
import { type ChangeLog, EMPTY_LOG, latestChanges, logSize, withChange } from './change-log.ts'
import { type Coverage, requireAnswered } from './coverage.ts'
import { type CompactEventChange, EMPTY_EVENT_STORE, EVENTS, type EventStore, putCompactEvent } from './event-store.ts'
import { eventAt, expandEvent, involvedObjectOf, visitEvents, withEvent } from './event-store-reader.ts'

export interface LoggedChange {
  readonly revision: number
  readonly resource: ResourceName
  readonly key: Key
  /** Absent for a creation. */
  readonly before?: KubeObject
  /** Absent for a deletion. */
  readonly after?: KubeObject
}

/** Each key is its own value. */
type KeySet = Sorted<Key>

/** Object keys by index value. */
type Index = Sorted<KeySet>

export interface Collection {
  readonly objects: Sorted<KubeObject>
  readonly indexes: Readonly<Record<string, Index>>
}

export interface Store {
  /** The revision of the latest write. */
  readonly revision: number
  /** All resources except Events, which are in the event store. */
  readonly collections: Sorted<Collection>
  readonly events: EventStore
  /** Watchers that fall behind this log must relist. */
  readonly changeLog: ChangeLog<LoggedChange | CompactEventChange>
  /**
   * Deletion counts by name, such as `deployments.apps default/web`. Generated names are not tracked. The keys that start with
   * a bracket belong to deleted-namespaces.ts and allocation-round.ts in apiserver/.
   */
  readonly deletionCounts: Sorted<number>
  /** Only a store that was read from a real cluster has one. Such a store is never written to. */
  readonly coverage?: Coverage
}

export interface IndexRule {
  readonly name: string
  /** The input of `values`. Reindexing is skipped while it is reference-equal. */
  readonly source: (object: KubeObject) => unknown
  readonly values: (object: KubeObject) => readonly string[]
}

/** The indexes of a resource. Must return the same array for the same resource. */
export type IndexRules = (resource: ResourceName) => readonly IndexRule[]

const EMPTY_COLLECTION: Collection = { objects: emptySorted(), indexes: {} }

export const emptyStore = (): Store => ({
  revision: 0,
  collections: emptySorted(),
  events: EMPTY_EVENT_STORE,
  changeLog: EMPTY_LOG,
  deletionCounts: emptySorted(),
})

export const collectionOf = (store: Store, resource: ResourceName): Collection =>
  getNamed(store.collections, resource) ?? EMPTY_COLLECTION

/** For a caller that only wants to know what has been seen, and concludes nothing from an absence. */
export const lenientStore = (store: Store): Store =>
  store.coverage ? { ...store, coverage: { ...store.coverage, isLenient: true } } : store

export function getObject<R extends ResourceName>(store: Store, resource: R, key: Key): StoredObject<R> | undefined {
  const found = resource === EVENTS ? eventAt(store.events, key) : getSorted(collectionOf(store, resource).objects, key)
  // No object has an empty name, which callers pass for a field that is not set.
  if (found || !store.coverage || nameInKey(key) === '') return found as StoredObject<R> | undefined
  return requireAnswered(store.coverage, { resource, namespace: namespaceOf(key), name: nameInKey(key) })
}

/** `'/'` is the character before `'0'`: the keys of a namespace are those from `ns/` to `ns0`. */
const namespaceRange = (namespace: string): readonly [Key, Key] => [`${namespace}/`, `${namespace}0`]

type Visit = (object: KubeObject, key: Key) => boolean

/** Visits objects with `from <= key < to` in the order of their keys, as etcd lists them, until `visit` returns false. */
const visitObjects = (store: Store, resource: ResourceName, visit: Visit, from?: Key, to?: Key): boolean =>
  resource === EVENTS
    ? visitEvents(store.events, visit, from, to)
    : visitSorted(collectionOf(store, resource).objects, visit, from, to)

export function objectsBetween(store: Store, resource: ResourceName, from?: Key, to?: Key): readonly KubeObject[] {
  const objects: KubeObject[] = []
  visitObjects(store, resource, (object) => objects.push(object) > 0, from, to)
  return objects
}

export function listObjects<R extends ResourceName>(
  store: Store,
  resource: R,
  namespace?: string,
): readonly StoredObject<R>[] {
  if (store.coverage) requireAnswered(store.coverage, { resource, namespace })
  const objects = namespace
    ? objectsBetween(store, resource, ...namespaceRange(namespace))
    : objectsBetween(store, resource)
  return objects as readonly StoredObject<R>[]
}

export interface Page {
  readonly objects: readonly KubeObject[]
  /** The key to continue from, even if no later object matches. Undefined at the end. */
  readonly next: Key | undefined
}

/** Returns at most `limit` objects that match `keep`, starting at key `from`. */
export function pageOfObjects(
  store: Store,
  resource: ResourceName,
  range: { readonly namespace?: string | undefined; readonly from?: Key | undefined },
  limit: number,
  keep: (object: KubeObject) => boolean,
): Page {
  if (store.coverage) requireAnswered(store.coverage, { resource, namespace: range.namespace })
  const [start, end] = range.namespace ? namespaceRange(range.namespace) : [undefined, undefined]
  const objects: KubeObject[] = []
  let next: Key | undefined
  const take = (object: KubeObject, key: Key) => {
    if (objects.length === limit) next = key
    else if (keep(object)) objects.push(object)
    return next === undefined
  }
  visitObjects(store, resource, take, range.from ?? start, end)
  return { objects, next }
}

/** The value of an index is the uid of an owner, or starts with a namespace, or else may be found in the whole cluster. */
export function keysByIndex(store: Store, resource: ResourceName, index: string, value: string): readonly Key[] {
  const { coverage } = store
  if (coverage)
    requireAnswered(coverage, { resource, namespace: getOwn(coverage.namespaceByUid, value) ?? namespaceOf(value) })
  const entries = collectionOf(store, resource).indexes[index]
  const keys = entries && getSorted(entries, value)
  return keys ? keysOf(keys) : []
}

/** Memoized, because large key sets are read often and rarely change. */
const cachedKeys = memoize((keys: KeySet): readonly Key[] => sortedKeys(keys))
const keysOf = (keys: KeySet): readonly Key[] => (isLeaf(keys) ? keys.keys : cachedKeys(keys))

export function objectsByIndex<R extends ResourceName>(
  store: Store,
  resource: R,
  index: string,
  value: string,
): readonly StoredObject<R>[] {
  const { objects } = collectionOf(store, resource)
  const found: readonly KubeObject[] = sortedPicked(objects, keysByIndex(store, resource, index, value))
  return found as readonly StoredObject<R>[]
}

/**
 * The subtrees that hold an index lookup's objects. Small results get their own exactly sized leaf, because callers
 * retain them.
 */
export function subtreesByIndex(
  store: Store,
  resource: ResourceName,
  index: string,
  value: string,
): Subtrees<KubeObject> {
  const { objects, indexes } = collectionOf(store, resource)
  const keys = indexes[index] && getSorted(indexes[index], value)
  if (!keys) return []
  if (keys.height > 0) return subtreesBetween(objects, firstSorted(keys)![0], lastKey(keys)!)
  return [leaf(keys.keys, sortedPicked(objects, keys.keys).slice())]
}

const NO_KEYS: KeySet = emptySorted()

type KeySetUpdate = (keys: KeySet, key: Key) => KeySet

/** The owner and label indexes usually hold the same Pods, so they share one key set. */
function shareResult(change: KeySetUpdate): KeySetUpdate {
  const latest = cacheSlot<{ readonly keys: KeySet; readonly key: Key; readonly result: KeySet }>()
  return (keys, key) => {
    const cached = latest.get()
    if (cached?.keys === keys && cached.key === key) return cached.result
    return latest.set({ keys, key, result: change(keys, key) }).result
  }
}

const withKey = shareResult((keys, key) => setSorted(keys, key, key))
const withoutKey = shareResult((keys, key) => deleteSorted(keys, key))

const addEntry = (index: Index, value: string, key: Key): Index =>
  setSorted(index, value, withKey(getSorted(index, value) ?? NO_KEYS, key))

function dropEntry(index: Index, value: string, key: Key): Index {
  const keys = getSorted(index, value)
  if (!keys) return index
  const rest = withoutKey(keys, key)
  return rest.size === 0 ? deleteSorted(index, value) : setSorted(index, value, rest)
}

const NO_VALUES: readonly string[] = []

function updateIndex(index: Index, key: Key, before: readonly string[], after: readonly string[]): Index {
  for (const value of before) if (!after.includes(value)) index = dropEntry(index, value, key)
  for (const value of after) if (!before.includes(value)) index = addEntry(index, value, key)
  return index
}

const unchanged = (rule: IndexRule, before: KubeObject | undefined, after: KubeObject | undefined): boolean =>
  before !== undefined && after !== undefined && rule.source(before) === rule.source(after)

function reindex(
  collection: Collection,
  rules: readonly IndexRule[],
  key: Key,
  before: KubeObject | undefined,
  after: KubeObject | undefined,
): Collection['indexes'] {
  const { indexes } = collection
  let next: Record<string, Index> | undefined
  for (const rule of rules) {
    if (unchanged(rule, before, after)) continue
    const index = indexes[rule.name] ?? emptySorted<KeySet>()
    const updated = updateIndex(
      index,
      key,
      before ? rule.values(before) : NO_VALUES,
      after ? rule.values(after) : NO_VALUES,
    )
    if (updated !== index) (next ??= { ...indexes })[rule.name] = updated
  }
  return next ?? indexes
}

/** The one function that changes a collection: object and indexes together. */
function withObject(
  collection: Collection,
  rules: readonly IndexRule[],
  key: Key,
  before: KubeObject | undefined,
  after: KubeObject | undefined,
): Collection {
  const objects = after ? setSorted(collection.objects, key, after) : deleteSorted(collection.objects, key)
  return { objects, indexes: reindex(collection, rules, key, before, after) }
}

/** Applies a client's own write to its cache. */
export function applyChange(
  collections: Sorted<Collection>,
  rules: IndexRules,
  resource: ResourceName,
  key: Key,
  after: KubeObject | undefined,
): Sorted<Collection> {
  const collection = getNamed(collections, resource) ?? EMPTY_COLLECTION
  const before = getSorted(collection.objects, key)
  return setNamed(collections, resource, withObject(collection, rules(resource), key, before, after))
}

function changeOf(
  revision: number,
  resource: ResourceName,
  key: Key,
  before: KubeObject | undefined,
  after: KubeObject | undefined,
): LoggedChange {
  if (!before) return { revision, resource, key, after: after! }
  return after ? { revision, resource, key, before, after } : { revision, resource, key, before }
}

type Change = LoggedChange | CompactEventChange

/** The store after a change: it has the change's revision, and the change is appended to its log. */
const after = (store: Store, change: Change, collections: Sorted<Collection>, events: EventStore): Store => ({
  revision: change.revision,
  collections,
  events,
  changeLog: withChange(store.changeLog, change),
  deletionCounts: store.deletionCounts,
})

function writeChange(
  store: Store,
  rules: IndexRules,
  resource: ResourceName,
  requestedKey: Key,
  object: KubeObject | undefined,
): Store {
  const { revision, collections, events } = store
  if (resource === EVENTS) {
    const change = changeOf(revision + 1, resource, requestedKey, eventAt(events, requestedKey), object)
    return after(store, change, collections, withEvent(events, requestedKey, object))
  }
  const collection = collectionOf(store, resource)
  const key = keyInSorted(collection.objects, requestedKey)
  const before = getSorted(collection.objects, key)
  const next = withObject(collection, rules(resource), key, before, object)
  const change = changeOf(revision + 1, resource, key, before, object)
  return after(store, change, setNamed(collections, resource, next), events)
}

/** The resourceVersion of the next write. */
export const nextVersion = ({ revision }: Store): string => String(revision + 1)

const withVersion = (object: KubeObject, resourceVersion: string): KubeObject =>
  object.metadata.resourceVersion === resourceVersion
    ? object
    : { ...object, metadata: { ...object.metadata, resourceVersion } }

/** Writes an object under the next revision, which becomes its resourceVersion. */
export function put(
  store: Store,
  rules: IndexRules,
  resource: ResourceName,
  key: Key,
  object: KubeObject,
): readonly [Store, KubeObject] {
  const written = withVersion(object, nextVersion(store))
  return [writeChange(store, rules, resource, key, written), written]
}

/** Stores a new or repeated compact Event. */
export function storeEvent(
  store: Store,
  involvedObject: KubeObject,
  before: CompactEvent | undefined,
  compact: CompactEvent,
): Store {
  const revision = store.revision + 1
  const event = compact.revision === revision ? compact : { ...compact, revision }
  const change = before
    ? { revision, involvedObject, before, after: event }
    : { revision, involvedObject, after: event }
  return after(store, change, store.collections, putCompactEvent(store.events, involvedObject, before, event))
}

const nameOf = (resource: ResourceName, key: Key): string => `${resource} ${key}`

/** How many objects have had this name before. */
export const deletionCountOf = (store: Store, resource: ResourceName, key: Key): number =>
  getSorted(store.deletionCounts, nameOf(resource, key)) ?? 0

const withRemoval = (store: Store, resource: ResourceName, key: Key, { metadata }: KubeObject): Store =>
  metadata.generateName || resource === EVENTS ? store : withDeletionCounted(store, resource, key)

export function withDeletionCounted(store: Store, resource: ResourceName, key: Key): Store {
  const deletionCounts = setSorted(
    store.deletionCounts,
    nameOf(resource, key),
    deletionCountOf(store, resource, key) + 1,
  )
  return { ...store, deletionCounts }
}

/** Removes an object under the next revision. The change log keeps its last state. */
export function remove(store: Store, rules: IndexRules, resource: ResourceName, key: Key): Store {
  const before = getObject(store, resource, key)
  return before ? withRemoval(writeChange(store, rules, resource, key, undefined), resource, key, before) : store
}

/** Memoized, so that every reader gets a reference-equal change. */
const expandEventChange = memoize(
  ({ revision, involvedObject, before, after: current }: CompactEventChange): LoggedChange => {
    const reference = involvedObjectOf(involvedObject)
    const event = expandEvent(current, reference)
    return changeOf(revision, EVENTS, keyOf(event), before && expandEvent(before, reference), event)
  },
)

/** The key that kube-apiserver's compactor writes. It is no API object. */
const COMPACTION_KEY = 'compact_rev_key'

/** Takes a revision without changing any object, as a compaction does. */
export const recordCompaction = (store: Store): Store =>
  after(store, { revision: store.revision + 1, resource: COMPACTION_KEY, key: '' }, store.collections, store.events)

const isObjectChange = (change: Change): change is LoggedChange =>
  'resource' in change && change.resource !== EVENTS && change.resource !== COMPACTION_KEY

/** Changes after `revision`, oldest first, optionally for one resource. Undefined if the log has been compacted. */
export function changesSince(
  store: Store,
  revision: number,
  onlyResource?: ResourceName,
): readonly LoggedChange[] | undefined {
  const matches = (change: Change): change is Change =>
    onlyResource === undefined
      ? 'involvedObject' in change || change.resource !== COMPACTION_KEY
      : onlyResource === ('involvedObject' in change ? EVENTS : change.resource)
  const changes = latestChanges(store.changeLog, store.revision - revision, matches)
  return changes?.map((change) => ('involvedObject' in change ? expandEventChange(change) : change))
}

/** The Events with this reason that were written after `revision`. Undefined if the log has been compacted. */
export function eventsSince(store: Store, revision: number, reason: string): readonly KubeObject[] | undefined {
  const matches = (change: Change): change is Change =>
    'involvedObject' in change && change.after.template.reason === reason
  return latestChanges(store.changeLog, store.revision - revision, matches)?.flatMap((change) =>
    'involvedObject' in change ? (expandEventChange(change).after ?? []) : [],
  )
}

/** Like `changesSince`, without Events, which no built-in component watches. */
export const objectChangesSince = (store: Store, revision: number): readonly LoggedChange[] | undefined =>
  latestChanges(store.changeLog, store.revision - revision, isObjectChange)

/** One resource at an earlier revision, without indexes. Undefined if that revision has been compacted. */
export function storeAt(store: Store, resource: ResourceName, revision: number): Store | undefined {
  const changes = changesSince(store, revision, resource)?.toReversed()
  if (!changes) return undefined
  if (resource === EVENTS)
    return {
      ...store,
      revision,
      events: changes.reduce((events, { key, before }) => withEvent(events, key, before), store.events),
    }
  let { objects } = collectionOf(store, resource)
  for (const { key, before } of changes) objects = before ? setSorted(objects, key, before) : deleteSorted(objects, key)
  return { ...store, revision, collections: setSorted(store.collections, resource, { objects, indexes: {} }) }
}

/** Changes up to and including this revision are no longer in the change log. */
export const compactedTo = ({ revision, changeLog }: Store): number => revision - logSize(changeLog)

export const withoutChangeLog = (store: Store): Store => ({ ...store, changeLog: EMPTY_LOG })

/** Derives changes by comparing two stores, as an informer does when it relists. */
export function changesByListing(before: Store, after: Store): readonly LoggedChange[] {
  const changes: LoggedChange[] = []
  visitDifferences(
    before.collections,
    after.collections,
    (resource, old = EMPTY_COLLECTION, current = EMPTY_COLLECTION) =>
      visitDifferences(old.objects, current.objects, (key, oldObject, newObject) => {
        changes.push(changeOf(after.revision, resource, key, oldObject, newObject))
      }),
  )
  return changes
}
