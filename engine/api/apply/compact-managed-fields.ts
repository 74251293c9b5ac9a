/**
 * A compact stored form of `metadata.managedFields`. If only one field manager writes an object or its status, its
 * entry holds a baseline value (`since`) instead of a list of paths, and it owns every field that differs from that
 * baseline. Thousands of objects can then share one entry, and the paths are computed only on read or when another
 * manager writes.
 * `compact-managed-fields.long.test.ts` compares it with the full form.
 *
 * Upstream: none
 */
import { optimizationsEnabled, weakCache } from '../../std/cache.ts'
import type { KubeObject, ManagedFieldsEntry } from '../object.ts'
import { changedSet, hasChanged } from './compare.ts'
import { type FieldSet, union } from './field-set.ts'
import {
  type Entries,
  isSameManager,
  type Manager,
  managedAfterUpdate,
  newCompactEntry,
  storedEntries,
} from './managed-fields.ts'
import type { Json, Shape } from './shape.ts'

const STATUS = 'f:status'

type Fields = Readonly<Record<string, Json>>

export type StatusFields = Fields

export type WithStatus = KubeObject & { readonly status?: StatusFields }

interface Versions<Value> {
  readonly old: Value
  readonly updated: Value
  readonly shape: Shape
}

function ownerOfStatus(entries: Entries): ManagedFieldsEntry | undefined {
  for (const entry of entries) if (entry.since || entry.fieldsV1?.[STATUS]) return entry
  return undefined
}

/**
 * Whether a field returns to its baseline value. The writer would still own it, which a compact entry cannot express.
 * Conditions never do, because they carry timestamps.
 */
function revertsToBaseline(since: Fields, old: object, updated: object): boolean {
  for (const name in since)
    if ((updated as Fields)[name] === since[name] && (old as Fields)[name] !== since[name]) return true
  return false
}

export const statusShape = (shape: Shape): Shape => (shape as Extract<Shape, { kind: 'struct' }>).fields.get('status')!

interface CachedEntries {
  readonly manager: Manager
  readonly since: Fields
  readonly time: string
  readonly after: Entries
}

const latest = weakCache<Entries, CachedEntries>()

/** Cached, so that objects with the same entries and the same write share the result. */
function withStatusOwner(entries: Entries, manager: Manager, since: Fields, time: string): Entries {
  const cached = latest.get(entries)
  if (cached?.time === time && cached.since === since && isSameManager(cached.manager, manager)) return cached.after
  const before = ownerOfStatus(entries)
  const after = storedEntries([...entries.filter((entry) => entry !== before), newCompactEntry(manager, since, time)])
  latest.set(entries, { manager, since, time, after })
  return after
}

/** The entries after a status update by its sole writer. Undefined if the compact form does not apply. */
export function compactAfterStatusChange(
  entries: Entries,
  { old, updated, shape }: Versions<StatusFields>,
  manager: Manager,
  time: string,
): Entries | undefined {
  if (!optimizationsEnabled()) return undefined
  const owner = ownerOfStatus(entries)
  const since = owner ? owner.since : old
  if (!since || (owner && !isSameManager(owner, manager)) || revertsToBaseline(since, old, updated)) return undefined
  return owner?.time === time || !hasChanged(old, updated, shape)
    ? entries
    : withStatusOwner(entries, manager, since, time)
}

/** The same for a status update that may also change metadata, which is tracked in a second entry that is no newer. */
export function compactAfterStatusUpdate(
  entries: Entries,
  { old, updated, shape }: Versions<WithStatus>,
  manager: Manager,
  time: string,
): Entries | undefined {
  if (!old.status || !updated.status) return undefined
  const afterStatus = compactAfterStatusChange(
    entries,
    { old: old.status, updated: updated.status, shape: statusShape(shape) },
    manager,
    time,
  )
  if (!afterStatus || old.metadata === updated.metadata) return afterStatus
  if (ownerOfStatus(afterStatus)?.time !== time) return undefined
  const versions = { old: { metadata: old.metadata }, updated: { metadata: updated.metadata }, shape }
  return managedAfterUpdate(afterStatus, versions, manager, time, undefined)
}

/** The compact entry of an object's creator. `empty` is the kind's zero value. */
export const compactCreatorEntries = (empty: Fields, manager: Manager, time: string): Entries =>
  storedEntries([newCompactEntry(manager, empty, time)])

/** Whether a compact entry covers the whole object. */
export const hasOneOwner = ([entry]: Entries): boolean => entry?.since !== undefined && !entry.subresource

/**
 * The entries after the creator's update, or undefined if the compact form does not apply. A pure removal keeps the
 * time.
 */
export function compactAfterCreatorUpdate(
  entries: Entries,
  { old, updated, shape }: Versions<KubeObject>,
  manager: Manager,
  time: string,
): Entries | undefined {
  const since = hasOneOwner(entries) && entries.length === 1 && entries[0]!.since
  if (!since || !optimizationsEnabled() || !isSameManager(entries[0]!, manager)) return undefined
  if (revertsToBaseline(since, old, updated)) return undefined
  return hasChanged(old, updated, shape) ? compactCreatorEntries(since, manager, time) : entries
}

const ownedSince = ({ since, subresource }: ManagedFieldsEntry, object: WithStatus, shape: Shape): FieldSet => {
  if (!subresource) return changedSet(since, object, shape)
  const set = changedSet(since, object.status, statusShape(shape))
  return set && { [STATUS]: set }
}

/**
 * Expands compact entries and merges a status writer's metadata entry into them. Returns the same reference if there
 * are none.
 */
export function expandManagedFields(entries: Entries, object: WithStatus, shape: Shape): Entries {
  const compact = entries.find(({ since }) => since)
  if (!compact) return entries
  const metadataEntry = entries.find((entry) => entry !== compact && isSameManager(entry, compact as Manager))
  const set = union(metadataEntry?.fieldsV1, ownedSince(compact, object, shape))
  return entries.flatMap((entry) => {
    if (entry !== compact) return entry === metadataEntry ? [] : [entry]
    const { since, subresource, ...manager } = compact
    return set ? [{ ...manager, fieldsType: 'FieldsV1', fieldsV1: set, ...(subresource && { subresource }) }] : []
  })
}
