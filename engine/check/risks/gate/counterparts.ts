/** Pairs the objects of two revisions of an application, also if they were renamed or moved to another namespace. */
import { withoutTagAndDigest } from '../../../images/registry/image-reference.ts'
import { bestMatches } from '../../changes/select/pairs.ts'
import { kindOf, nameOf, titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { Workload } from '../../model/objects/workload.ts'

/** Maps an object of the new revision to that of the old one. */
export type Counterparts = ReadonlyMap<Manifest, Manifest>

/** A path, such as `.spec.replicas`, and its value. */
type Field = readonly [string, string]

/** The scalar fields of a value. Images have no tags. */
export function fieldsOf(value: unknown, path = ''): readonly Field[] {
  if (typeof value !== 'object' || value === null)
    return [[path, path.endsWith('.image') ? withoutTagAndDigest(String(value)) : String(value)]]
  const inner = Object.entries(value).flatMap(([key, one]) => fieldsOf(one, `${path}.${key}`))
  return inner.length > 0 ? inner : [[path, '']]
}

/** An object with another name is the same one only if it runs the same images. */
function likeness(old: Manifest, next: Manifest): number {
  if (kindOf(old) !== kindOf(next)) return 0
  const oldFields = new Map(fieldsOf(old.object))
  const fields = fieldsOf(next.object)
  const changed = fields.filter(([path, value]) => oldFields.get(path) !== value)
  const share = 1 - changed.length / fields.length
  if (nameOf(old) === nameOf(next)) return 1 + share
  return changed.some(([path]) => path.endsWith('.image')) ? 0 : share
}

export function counterpartsOf(before: readonly Manifest[], after: readonly Manifest[]): Counterparts {
  const old = new Map(before.map((one) => [titleOf(one), one]))
  const titles = new Set(after.map(titleOf))
  const kept = after.filter((one) => old.has(titleOf(one))).map((one) => [one, old.get(titleOf(one))!] as const)
  const removed = before.filter((one) => !titles.has(titleOf(one)))
  const added = after.filter((one) => !old.has(titleOf(one)))
  return new Map([...kept, ...bestMatches(removed, added, likeness)])
}

/** The workloads of the old revision, by their titles in the new one. */
export function oldWorkloadsOf(before: readonly Manifest[], after: readonly Manifest[]): ReadonlyMap<string, Workload> {
  const titles = new Map([...counterpartsOf(before, after)].map(([next, old]) => [old, titleOf(next)]))
  const kept = indexManifests(before).workloads.filter(({ manifest }) => titles.has(manifest))
  return new Map(kept.map((workload) => [titles.get(workload.manifest)!, workload]))
}
