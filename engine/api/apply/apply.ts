/**
 * The server-side apply algorithm. The manager owns the fields in its configuration and releases those it omits. Changing another manager's
 * field is a conflict unless forced.
 *
 * Upstream: sigs.k8s.io/structured-merge-diff/merge/update.go, apimachinery/pkg/util/managedfields
 */
import { goQuote } from '../../std/go-text.ts'
import type { ManagedFieldsEntry } from '../object.ts'
import { failure, type Status } from '../status.ts'
import { configuredSet } from './compare.ts'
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
import {
  type Changes,
  type ConversionFailure,
  type Converter,
  changesByVersion,
  isConversionFailure,
  reconcileWithSchema,
} from './versions.ts'

export interface Configuration {
  readonly live: Json
  readonly config: Json
  /** `shape` is the full type. `ownedShape` omits unmanaged fields. */
  readonly shape: Shape
  readonly ownedShape: Shape
  /** Paths that this subresource cannot write. */
  readonly ignored: FieldSet
  readonly convert: Converter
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
  const remaining = managerText(a.entry)
  const right = managerText(b.entry)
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

/** The message sorts the managers. The causes keep the order of managedFields, the likeliest order of upstream's map. */
function conflictStatus(found: readonly Conflict[]): Status {
  const conflicts = [...found].sort(byManager)
  const causes = found.flatMap(({ entry, set }) =>
    pathsOf(set).map((path) => ({
      reason: 'FieldManagerConflict',
      message: `conflict with ${managerText(entry)}`,
      field: path,
    })),
  )
  return failure(409, 'Conflict', conflictText(conflicts, causes.length), { causes })
}

/** Entries with the paths that they have in the current schema. The live object must fit each entry's version. */
function reconciled(entries: Entries, { live, convert }: Configuration): Entries | ConversionFailure {
  const result: ManagedFieldsEntry[] = []
  for (const entry of entries) {
    const typed = convert(live, entry.apiVersion ?? '')
    if (isConversionFailure(typed)) return typed
    result.push(withSet(entry, reconcileWithSchema(setOfEntry(entry), typed.shape)) ?? entry)
  }
  return result
}

/** The merged object, without the fields that the applier has released. */
function mergedValue(
  entries: Entries,
  applier: Manager,
  configured: FieldSet,
  { live, config, shape, convert }: Configuration,
): { readonly value: Json } | ConversionFailure {
  const merged = mergeConfiguration(live, config, shape)
  const own = entries.find((entry) => isSameManager(entry, applier))
  const set = own && setOfEntry(own)
  if (!set) return { value: merged }
  const owned = new Map([[applier.apiVersion, configured]])
  for (const entry of entries) {
    const { apiVersion = '' } = entry
    if (entry !== own) owned.set(apiVersion, union(owned.get(apiVersion), setOfEntry(entry)))
  }
  const pruned = pruneReleasedFields(merged, { set, apiVersion: own.apiVersion ?? '' }, owned, convert)
  const result = isConversionFailure(pruned) ? pruned : convert(pruned.value, applier.apiVersion)
  return isConversionFailure(result) ? { notConverted: `failed to prune fields: ${result.notConverted}` } : result
}

/** The merged value and the ownership changes of an apply. */
interface Outcome {
  readonly value: Json
  readonly set: FieldSet
  readonly own: ManagedFieldsEntry | undefined
  /** Each other manager, with the changes in the paths of its version. */
  readonly others: readonly (Changes & { readonly entry: ManagedFieldsEntry })[]
  readonly hasChanges: boolean
}

function computeOutcome(stored: Entries, applier: Manager, configuration: Configuration): Outcome | ConversionFailure {
  const { live, config, shape, ignored, convert } = configuration
  const entries = reconciled(stored, configuration)
  if (isConversionFailure(entries)) return entries
  const configured = withoutSubtrees(configuredSet(config, shape), ignored)
  const merged = mergedValue(entries, applier, configured, configuration)
  if (isConversionFailure(merged)) return merged
  const own = entries.find((entry) => isSameManager(entry, applier))
  const others = entries.filter((entry) => entry !== own)
  const apiVersions = [applier, ...others].map(({ apiVersion = '' }) => apiVersion)
  const changes = changesByVersion(apiVersions, { old: live, updated: merged.value, ignored }, convert)
  if (isConversionFailure(changes)) return changes
  const { changed, removed } = changes.get(applier.apiVersion)!
  return {
    value: merged.value,
    set: difference(configured, SERVER_FIELDS),
    own,
    others: others.map((entry) => ({ entry, ...changes.get(entry.apiVersion ?? '')! })),
    hasChanges: changed !== undefined || removed !== undefined,
  }
}

/** Removes changed fields from other managers and records the applier's set. */
function entriesAfter(applier: Manager, { set, own, others, hasChanges }: Outcome, time: string): Entries {
  const remaining = others.flatMap(
    ({ entry, changed, removed }) => withSet(entry, difference(difference(setOfEntry(entry), changed), removed)) ?? [],
  )
  if (!set) return inStoredOrder(remaining)
  const isFirst = !own && others.length === 0
  return inStoredOrder([...remaining, newEntry(applier, set, hasChanges || isFirst ? time : own?.time)])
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
  if (isConversionFailure(found)) return failure(500, '', found.notConverted)
  const conflicts = found.others.flatMap(({ entry, changed }) => {
    const set = difference(intersection(setOfEntry(entry), changed), allowed)
    return set ? [{ entry, set }] : []
  })
  if (!force && conflicts.length > 0) return conflictStatus(conflicts)
  return { value: found.value, entries: entriesAfter(applier, found, time) }
}
