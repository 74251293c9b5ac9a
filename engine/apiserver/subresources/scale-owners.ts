/**
 * Who owns the replicas after somebody wrote a Scale. The Scale shows who owns them in its own terms, the write is judged there, and what
 * came of it is translated back. Who updated the object itself is not recognized then: it loses the replicas, and whoever owns them has them
 * in an entry of their own, without a time. Of two entries of one updater the later is all that the next write sees.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/util/managedfields/scalehandler.go
 */
import { difference, type FieldSet, intersection, LEAF } from '../../api/apply/field-set.ts'
import {
  type Entries,
  isSameManager,
  type Manager,
  managedAfterUpdate,
  setOfEntry,
  storedEntries,
  withSet,
} from '../../api/apply/managed-fields.ts'
import { ownedShape } from '../../api/apply/shape.ts'
import type { ManagedFieldsEntry } from '../../api/object.ts'

const SCALE = 'autoscaling/v1'

const setAt = (path: string): NonNullable<FieldSet> =>
  path
    .replace(/^\./, '')
    .split('.')
    .reduceRight((below, name) => ({ [`f:${name}`]: below }), LEAF)

const IN_SCALE = setAt('.spec.replicas')

/** What a Scale says of replicas: none are not written down. */
const said = (replicas: number) => ({ spec: replicas === 0 ? {} : { replicas } })

const isLatest = (entry: ManagedFieldsEntry, index: number, entries: Entries): boolean =>
  !entries.slice(index + 1).some((later) => isSameManager(later, entry as Manager))

export interface Scaling {
  readonly from: number
  readonly to: number
  /** Where the object keeps its replicas. */
  readonly path: string
}

export function ownersAfterScaling(entries: Entries, { from, to, path }: Scaling, who: Manager, time: string): Entries {
  const replicas = setAt(path)
  const owns = (entry: ManagedFieldsEntry) => intersection(setOfEntry(entry), replicas) !== undefined
  const known = entries.filter(isLatest)
  const before = known.filter(owns).map((entry) => ({ ...entry, apiVersion: SCALE, fieldsV1: IN_SCALE }))
  const versions = { old: said(from), now: said(to), shape: ownedShape('autoscaling.v1.Scale') }
  const after = managedAfterUpdate(before, versions, { ...who, apiVersion: SCALE }, time, undefined)
  const isKept = (entry: ManagedFieldsEntry) => after.some((owner) => isSameManager(owner, entry as Manager))
  const kept = known.flatMap((entry) => {
    const left = owns(entry) && !isKept(entry) ? withSet(entry, difference(setOfEntry(entry), replicas)) : entry
    return left ? [left] : []
  })
  const others = after.filter((owner) => !known.some((entry) => owns(entry) && isSameManager(owner, entry as Manager)))
  const anew = others.map(({ time: _, ...owner }) => ({ ...owner, apiVersion: who.apiVersion, fieldsV1: replicas }))
  return storedEntries([...kept, ...anew])
}
