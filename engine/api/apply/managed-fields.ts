/**
 * Maintains metadata.managedFields. Every write records its manager on the paths it changed, so that server-side apply
 * can detect conflicts. A compact entry stores a baseline value (`since`) instead of paths, and its manager owns every
 * field that differs from it.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/util/managedfields
 */
import { boundedWeakCache, memoize } from '../../std/cache.ts'
import type { FieldsV1, ManagedFieldsEntry } from '../object.ts'
import { changedSet, removedSet } from './compare.ts'
import { difference, type FieldSet, union, withoutSubtrees } from './field-set.ts'
import type { Json, Shape } from './shape.ts'
import type { Changes } from './versions.ts'

/** The identity of a field manager. */
export interface Manager {
  readonly manager: string
  readonly operation: 'Apply' | 'Update'
  readonly apiVersion: string
  readonly subresource?: string | undefined
}

export type Entries = readonly ManagedFieldsEntry[]

/** An Apply manager's identity does not include the API version. */
export const isSameManager = (entry: Partial<Manager>, writer: Manager): boolean =>
  entry.manager === writer.manager &&
  entry.operation === writer.operation &&
  (entry.subresource ?? '') === (writer.subresource ?? '') &&
  (writer.operation === 'Apply' || entry.apiVersion === writer.apiVersion)

/** An empty map at the top level is the empty set, not a leaf. */
export function setOfEntry({ fieldsV1 }: ManagedFieldsEntry): FieldSet {
  for (const _ in fieldsV1) return fieldsV1
  return undefined
}

/** The same entry if the set is the same; undefined if nothing is left to own. */
export function withSet(entry: ManagedFieldsEntry, set: FieldSet): ManagedFieldsEntry | undefined {
  if (!set) return undefined
  return set === entry.fieldsV1 ? entry : { ...entry, fieldsV1: set }
}

type MakeEntry<Owned> = (writer: Manager, owned: Owned, time: string | undefined) => ManagedFieldsEntry

/** Identical entries written within one second are shared between objects. */
function internEntries<Owned extends object>(make: MakeEntry<Owned>): MakeEntry<Owned> {
  const lastEntries = boundedWeakCache<Owned, ManagedFieldsEntry>()
  return (writer, owned, time) => {
    const last = lastEntries.get(owned)
    const isSame = last?.time === time && last && isSameManager(last, writer) && last.apiVersion === writer.apiVersion
    if (isSame) return last
    const entry = make(writer, owned, time)
    lastEntries.set(owned, entry)
    return entry
  }
}

/** An apply that changes nothing has no time. */
export const newEntry = internEntries((writer, set: FieldsV1, time) => ({
  manager: writer.manager,
  operation: writer.operation,
  apiVersion: writer.apiVersion,
  ...(time !== undefined && { time }),
  fieldsType: 'FieldsV1',
  fieldsV1: set,
  ...(writer.subresource && { subresource: writer.subresource }),
}))

/** A compact entry whose manager owns everything that differs from `since`. */
export const newCompactEntry = internEntries((writer, since: NonNullable<ManagedFieldsEntry['since']>, time) => ({
  manager: writer.manager,
  operation: writer.operation,
  apiVersion: writer.apiVersion,
  time: time!,
  ...(writer.subresource && { subresource: writer.subresource }),
  since,
}))

const compareText = (a = '', b = ''): number => (a < b ? -1 : a > b ? 1 : 0)

/** Appliers first, then by time, then by name: the order in which they are stored. */
const byStoredOrder = (a: ManagedFieldsEntry, b: ManagedFieldsEntry): number =>
  compareText(a.operation, b.operation) ||
  compareText(a.time, b.time) ||
  compareText(a.manager, b.manager) ||
  compareText(a.apiVersion, b.apiVersion) ||
  compareText(a.subresource, b.subresource)

export const inStoredOrder = (entries: Entries): Entries =>
  entries.length < 2 ? entries : [...entries].sort(byStoredOrder)

/** Older Update entries beyond this limit are merged into `ancient-changes`. */
const MAX_UPDATE_MANAGERS = 10
const ANCIENT = 'ancient-changes'

/** Joins the oldest updaters of a version when there are too many of them. */
export function capUpdateManagers(entries: Entries): Entries {
  const updaters = entries.filter((entry) => entry.operation === 'Update')
  if (updaters.length <= MAX_UPDATE_MANAGERS) return entries
  const oldest = [...updaters].sort(byStoredOrder).slice(0, updaters.length - MAX_UPDATE_MANAGERS + 1)
  const ancient = new Map<string, ManagedFieldsEntry>()
  for (const entry of oldest) {
    const version = entry.apiVersion ?? ''
    const before = ancient.get(version)
    const set = union(before && setOfEntry(before), setOfEntry(entry))
    ancient.set(version, { ...entry, manager: ANCIENT, ...(set && { fieldsV1: set }) })
  }
  return inStoredOrder([...entries.filter((entry) => !oldest.includes(entry)), ...ancient.values()])
}

/**
 * Removes changed and removed paths from another manager's entry. Compact entries have a sole writer and are
 * unaffected.
 */
const removeOwnership = (entry: ManagedFieldsEntry, { changed, removed }: Changes): ManagedFieldsEntry | undefined =>
  entry.since ? entry : withSet(entry, difference(difference(setOfEntry(entry), changed), removed))

const NONE: Entries = []

const singletonOf = memoize((entry: ManagedFieldsEntry): Entries => [entry])

const lastPairs = boundedWeakCache<ManagedFieldsEntry, Entries>()

function pairOf(first: ManagedFieldsEntry, second: ManagedFieldsEntry): Entries {
  const last = lastPairs.get(first)
  if (last?.[1] === second) return last
  const pair = [first, second]
  lastPairs.set(first, pair)
  return pair
}

/** The entries in the order in which they are stored. Most objects have one or two, and share the list with others. */
export function storedEntries(entries: Entries): Entries {
  const [first, second] = entries
  if (entries.length > 2) return capUpdateManagers(inStoredOrder(entries))
  if (!first || !second) return first ? singletonOf(first) : NONE
  return byStoredOrder(first, second) > 0 ? pairOf(second, first) : pairOf(first, second)
}

function afterChanges(entries: Entries, writer: Manager, changes: Changes, time: string | undefined): Entries {
  const rest: ManagedFieldsEntry[] = []
  let own: FieldSet
  for (const entry of entries) {
    const isWriter = changes.changed !== undefined && !entry.since && isSameManager(entry, writer)
    if (isWriter) own = difference(setOfEntry(entry), changes.removed)
    const remaining = isWriter ? undefined : removeOwnership(entry, changes)
    if (remaining) rest.push(remaining)
  }
  if (changes.changed) rest.push(newEntry(writer, union(own, changes.changed)!, time))
  return storedEntries(rest)
}

/**
 * The entries after an update, or the same entries if nothing changed. `ignored` holds the paths that this subresource
 * cannot write.
 */
export function managedAfterUpdate(
  entries: Entries | undefined,
  versions: { readonly old: Json; readonly updated: Json; readonly shape: Shape },
  writer: Manager,
  time: string | undefined,
  ignored: FieldSet,
): Entries {
  const { old, updated, shape } = versions
  const changed = withoutSubtrees(changedSet(old, updated, shape), ignored)
  const removed = withoutSubtrees(removedSet(old, updated, shape), ignored)
  if (!changed && !removed) return entries ?? NONE
  return afterChanges(entries ?? NONE, writer, { changed, removed }, time)
}
