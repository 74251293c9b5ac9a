/**
 * The server-side apply algorithm. The manager owns the fields in its configuration and releases those it omits.
 * Changing another manager's field is a conflict unless forced.
 *
 * Upstream: sigs.k8s.io/structured-merge-diff/merge/update.go, apimachinery/pkg/util/managedfields
 */
import { goQuote } from '../../std/go-text.ts'
import type { ManagedFieldsEntry } from '../object.ts'
import { failure, type Status } from '../status.ts'
import { changedSet, configuredSet, removedSet } from './compare.ts'
import { difference, type FieldSet, intersection, pathsOf, union, withoutSubtrees } from './field-set.ts'
import {
  type Entries,
  inStoredOrder,
  isSameManager,
  type Manager,
  newEntry,
  setOfEntry,
  withSet,
} from './managed-fields.ts'
import { mergeConfiguration, pruneReleasedFields } from './merge.ts'
import { type Json, SERVER_FIELDS, type Shape } from './shape.ts'

export interface Configuration {
  readonly live: Json
  readonly config: Json
  /** `shape` is the full type. `ownedShape` omits unmanaged fields. */
  readonly shape: Shape
  readonly ownedShape: Shape
  /** Paths that this subresource cannot write. */
  readonly ignored: FieldSet
}

interface Conflict {
  readonly entry: ManagedFieldsEntry
  readonly set: NonNullable<FieldSet>
}

const managerText = ({ manager = '', subresource, operation, apiVersion }: ManagedFieldsEntry): string => {
  const through = subresource ? ` with subresource ${goQuote(subresource)}` : ''
  return goQuote(manager) + through + (operation === 'Update' ? ` using ${apiVersion}` : '')
}

const byManager = (a: Conflict, b: Conflict): number => {
  const [remaining, right] = [managerText(a.entry), managerText(b.entry)]
  return remaining < right ? -1 : remaining > right ? 1 : 0
}

function conflictText(conflicts: readonly Conflict[], count: number): string {
  const [first] = conflicts
  if (count === 1)
    return `Apply failed with 1 conflict: conflict with ${managerText(first!.entry)}: ${pathsOf(first!.set)[0]}`
  const lines = conflicts.flatMap(({ entry, set }) => [
    `conflicts with ${managerText(entry)}:`,
    ...pathsOf(set).map((path) => `- ${path}`),
  ])
  return `Apply failed with ${count} conflicts: ${lines.join('\n')}`
}

function conflictStatus(found: readonly Conflict[]): Status {
  const conflicts = [...found].sort(byManager)
  const causes = conflicts.flatMap(({ entry, set }) =>
    pathsOf(set).map((path) => ({
      reason: 'FieldManagerConflict',
      message: `conflict with ${managerText(entry)}`,
      field: path,
    })),
  )
  return failure(409, 'Conflict', conflictText(conflicts, causes.length), { causes })
}

/** The merged value and the ownership changes of an apply. */
interface Outcome {
  readonly value: Json
  readonly set: FieldSet
  readonly changed: FieldSet
  readonly removed: FieldSet
  readonly conflicts: readonly Conflict[]
}

function computeOutcome(entries: Entries, applier: Manager, configuration: Configuration): Outcome {
  const { live, config, shape, ownedShape, ignored } = configuration
  const configured = withoutSubtrees(configuredSet(config, shape), ignored)
  const set = difference(configured, SERVER_FIELDS)
  const own = entries.find((entry) => isSameManager(entry, applier))
  const others = entries.filter((entry) => entry !== own)
  const owned = others.reduce<FieldSet>((all, entry) => union(all, setOfEntry(entry)), configured)
  const value = pruneReleasedFields(mergeConfiguration(live, config, shape), shape, own && setOfEntry(own), owned)
  const changed = withoutSubtrees(changedSet(live, value, ownedShape), ignored)
  const removed = withoutSubtrees(removedSet(live, value, ownedShape), ignored)
  const conflicts = others.flatMap((entry) => {
    const both = intersection(setOfEntry(entry), changed)
    return both ? [{ entry, set: both }] : []
  })
  return { value, set, changed, removed, conflicts }
}

/** Removes changed fields from other managers and records the applier's set. */
function entriesAfter(entries: Entries, applier: Manager, { set, changed, removed }: Outcome, time: string): Entries {
  const own = entries.find((entry) => isSameManager(entry, applier))
  const others = entries
    .filter((entry) => entry !== own)
    .map((entry) => withSet(entry, difference(difference(setOfEntry(entry), changed), removed)))
    .filter((entry) => entry !== undefined)
  if (!set) return inStoredOrder(others)
  const applierEntry = newEntry(applier, set, changed || removed || entries.length === 0 ? time : own?.time)
  return inStoredOrder([...others, applierEntry])
}

export interface Applied {
  readonly value: Json
  readonly entries: Entries
}

/** Conflicts on paths in `allowed` do not count; `force` allows all. */
export function apply(
  entries: Entries,
  applier: Manager,
  configuration: Configuration,
  time: string,
  { force, allowed }: { readonly force: boolean; readonly allowed?: FieldSet },
): Applied | Status {
  const found = computeOutcome(entries, applier, configuration)
  const remaining = found.conflicts.flatMap(({ entry, set }) => {
    const rest = difference(set, allowed)
    return rest ? [{ entry, set: rest }] : []
  })
  if (!force && remaining.length > 0) return conflictStatus(remaining)
  return { value: found.value, entries: entriesAfter(entries, applier, found, time) }
}
