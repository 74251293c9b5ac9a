/**
 * Migrates managed fields from client-side apply to server-side apply, so that a field removed from the manifest is
 * also removed from the object.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/apply/apply.go, staging/src/k8s.io/client-go/util/csaupgrade
 */
import { isList, isMap, type Tree, type TreeMap, treeAt } from '../../../std/tree.ts'
import { isRefusal, messageOf, type Refusal } from '../../refusal.ts'
import { ask, type Session, warn } from '../../session.ts'
import { type Target, targetPath } from '../../targets.ts'
import { LAST_APPLIED } from '../create/generator.ts'

const SERVER_SIDE = 'kubectl'
const NOTE_KEEPER = 'kubectl-last-applied'

/** Repeats the server-side apply request. */
type Apply = () => TreeMap | Refusal

interface Migration {
  readonly session: Session
  readonly target: Target
  readonly manager: string
  readonly query: Readonly<Record<string, string>>
}

const entriesOf = (object: TreeMap): readonly TreeMap[] => {
  const entries = treeAt(object, 'metadata', 'managedFields')
  return isList(entries) ? entries.filter(isMap) : []
}

/** The managedFields entries that own the last-applied-configuration annotation. */
const ownersOfNote = (object: TreeMap, operation: 'Apply' | 'Update'): readonly TreeMap[] =>
  entriesOf(object).filter(
    (entry) =>
      entry.operation === operation &&
      treeAt(entry, 'fieldsV1', 'f:metadata', 'f:annotations', `f:${LAST_APPLIED}`) !== undefined,
  )

const union = (a: Tree | undefined, b: Tree | undefined): Tree =>
  isMap(a) && isMap(b)
    ? Object.fromEntries(
        [...new Set([...Object.keys(a), ...Object.keys(b)])].map((key) => [key, union(a[key], b[key])]),
      )
    : (a ?? b ?? null)

/** Transfers all fields owned by `old` to `manager`. */
function handedOver(entries: readonly TreeMap[], old: Tree | undefined, manager: string): readonly TreeMap[] {
  const isOld = (entry: TreeMap): boolean => entry.manager === old && entry.operation === 'Update' && !entry.subresource
  const isNew = (entry: TreeMap): boolean => entry.manager === manager && entry.operation === 'Apply'
  const heir = entries.find(isNew) ?? entries.find(isOld)
  const estate = entries.filter((entry) => isOld(entry) && entry.apiVersion === heir?.apiVersion)
  const fieldsV1 = estate.reduce<Tree | undefined>((fields, entry) => union(fields, entry.fieldsV1), heir?.fieldsV1)
  return entries.flatMap((entry) =>
    entry === heir ? [{ ...entry, manager, operation: 'Apply', fieldsV1: fieldsV1! }] : isOld(entry) ? [] : [entry],
  )
}

/** Gives the annotation its own field manager. Otherwise it would be pruned with the old manager's fields. */
function keepNote({ session, target, manager, query }: Migration, object: TreeMap): TreeMap | Refusal {
  const note = treeAt(object, 'metadata', 'annotations', LAST_APPLIED)
  if (manager !== SERVER_SIDE || note === undefined || ownersOfNote(object, 'Apply').length > 0) return object
  const { name, namespace, resource } = target
  const metadata = { annotations: { [LAST_APPLIED]: note }, name, ...(namespace && { namespace }) }
  return ask(session, {
    method: 'PATCH',
    path: targetPath(target),
    query: { ...query, fieldManager: NOTE_KEEPER },
    contentType: 'application/apply-patch+yaml',
    body: { apiVersion: object.apiVersion!, kind: resource.kind, metadata },
  })
}

function handOver({ session, target, manager, query }: Migration, object: TreeMap): TreeMap | Refusal | undefined {
  const owners = [...new Set(ownersOfNote(object, 'Update').map((entry) => entry.manager))]
  if (owners.length === 0) return undefined
  const value = owners.reduce<readonly TreeMap[]>(
    (entries, old) => handedOver(entries, old, manager),
    entriesOf(object),
  )
  return ask(session, {
    method: 'PATCH',
    path: targetPath(target),
    query,
    contentType: 'application/json-patch+json',
    body: [
      { op: 'replace', path: '/metadata/managedFields', value },
      {
        op: 'replace',
        path: '/metadata/resourceVersion',
        value: treeAt(object, 'metadata', 'resourceVersion') ?? null,
      },
    ],
  })
}

const AGAIN = 'This is non-fatal and will be retried next time you apply. Error:'

/** Migrates the applied object's managed fields and applies it again. Failures produce only warnings. */
export function migrated(migration: Migration, applied: TreeMap, apply: Apply): TreeMap {
  const failed = (what: string, refusal: Refusal): TreeMap => {
    warn(migration.session, `${what}. ${AGAIN} ${messageOf(refusal)}`)
    return applied
  }
  const kept = keepNote(migration, applied)
  if (isRefusal(kept)) return failed(`failed to migrate ${LAST_APPLIED} for Server-Side Apply`, kept)
  const given = handOver(migration, kept)
  if (given === undefined) return kept
  if (isRefusal(given)) return failed('server rejected managed fields migration to Server-Side Apply', given)
  const again = apply()
  return isRefusal(again)
    ? failed('failed to re-apply configuration after performing Server-Side Apply migration', again)
    : again
}
