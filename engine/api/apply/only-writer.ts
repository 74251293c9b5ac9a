/**
 * Compact managedFields. The sole writer of a status or of an object owns everything that differs from a baseline
 * (`since`), so thousands of objects can share one entry. The paths are computed on read, or when another manager
 * writes.
 *
 * Upstream: none
 */
import type { KubeObject, ManagedFieldsEntry } from '../object.ts'
import { changedSet, hasChanged } from './compare.ts'
import { type FieldSet, union } from './field-set.ts'
import {
  type Entries,
  isSameManager,
  type Manager,
  managedAfterUpdate,
  newShortEntry,
  storedEntries,
} from './managed-fields.ts'
import type { Json, Shape } from './shape.ts'

const STATUS = 'f:status'

type Fields = Readonly<Record<string, Json>>

export type StatusFields = Fields

export type WithStatus = KubeObject & { readonly status?: StatusFields }

interface Versions<Value> {
  readonly old: Value
  readonly now: Value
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
function comesBack(since: Fields, old: Fields, now: Fields): boolean {
  for (const name in since) if (now[name] === since[name] && old[name] !== since[name]) return true
  return false
}

export const statusShape = (shape: Shape): Shape => (shape as Extract<Shape, { is: 'struct' }>).fields.get('status')!

interface Latest {
  readonly who: Manager
  readonly since: Fields
  readonly time: string
  readonly after: Entries
}

const latest = new WeakMap<Entries, Latest>()

/** Cached, so that objects with the same entries and the same write share the result. */
function withStatusOwner(entries: Entries, who: Manager, since: Fields, time: string): Entries {
  const known = latest.get(entries)
  if (known?.time === time && known.since === since && isSameManager(known.who, who)) return known.after
  const before = ownerOfStatus(entries)
  const after = storedEntries([...entries.filter((entry) => entry !== before), newShortEntry(who, since, time)])
  latest.set(entries, { who, since, time, after })
  return after
}

/** The entries after a status update by its sole writer. Undefined if the compact form does not apply. */
export function afterOnlyWriter(
  entries: Entries,
  { old, now, shape }: Versions<StatusFields>,
  who: Manager,
  time: string,
): Entries | undefined {
  const owner = ownerOfStatus(entries)
  const since = owner ? owner.since : old
  if (!since || (owner && !isSameManager(owner, who)) || comesBack(since, old, now)) return undefined
  return owner?.time === time || !hasChanged(old, now, shape) ? entries : withStatusOwner(entries, who, since, time)
}

/** The same for a status update that may also change metadata, which is tracked in a second entry that is no newer. */
export function afterTeller(
  entries: Entries,
  { old, now, shape }: Versions<WithStatus>,
  who: Manager,
  time: string,
): Entries | undefined {
  if (!old.status || !now.status) return undefined
  const told = afterOnlyWriter(entries, { old: old.status, now: now.status, shape: statusShape(shape) }, who, time)
  if (!told || old.metadata === now.metadata) return told
  if (ownerOfStatus(told)?.time !== time) return undefined
  const versions = { old: { metadata: old.metadata }, now: { metadata: now.metadata }, shape }
  return managedAfterUpdate(told, versions, who, time, undefined)
}

/** The compact entry of an object's creator. `empty` is the kind's zero value. */
export const ofMaker = (empty: Fields, who: Manager, time: string): Entries =>
  storedEntries([newShortEntry(who, empty, time)])

/** Whether a compact entry covers the whole object. */
export const hasOneOwner = ([entry]: Entries): boolean => entry?.since !== undefined && !entry.subresource

/**
 * The entries after the creator's update, or undefined if the compact form does not apply. A pure removal keeps the
 * time.
 */
export function afterMaker(
  entries: Entries,
  { old, now, shape }: Versions<KubeObject>,
  who: Manager,
  time: string,
): Entries | undefined {
  const since = hasOneOwner(entries) && entries.length === 1 && entries[0]!.since
  if (!since || !isSameManager(entries[0]!, who)) return undefined
  if (comesBack(since, old as unknown as Fields, now as unknown as Fields)) return undefined
  return hasChanged(old, now, shape) ? ofMaker(since, who, time) : entries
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
export function spelledOut(entries: Entries, object: WithStatus, shape: Shape): Entries {
  const short = entries.find(({ since }) => since)
  if (!short) return entries
  const noted = entries.find((entry) => entry !== short && isSameManager(entry, short as Manager))
  const set = union(noted?.fieldsV1, ownedSince(short, object, shape))
  return entries.flatMap((entry) => {
    if (entry !== short) return entry === noted ? [] : [entry]
    const { since, subresource, ...who } = short
    return set ? [{ ...who, fieldsType: 'FieldsV1', fieldsV1: set, ...(subresource && { subresource }) }] : []
  })
}
