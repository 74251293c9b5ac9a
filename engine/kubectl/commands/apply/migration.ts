/**
 * Migrates managed fields from client-side apply to server-side apply, so that a field removed from the manifest is
 * also removed from the object.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/apply/apply.go, staging/src/k8s.io/client-go/util/csaupgrade
 */
import { LAST_APPLIED_ANNOTATION } from '../../../api/well-known-names.ts'
import { isList, isMap, type JsonObject, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import { isKubectlError, type KubectlError, messageOf } from '../../errors.ts'
import { type Target, targetPath } from '../../resource-builder.ts'
import { requestObject, type Session, warn } from '../../session.ts'

const SERVER_SIDE = 'kubectl'
const LAST_APPLIED_MANAGER = 'kubectl-last-applied'

/** Repeats the server-side apply request. */
type Apply = () => JsonObject | KubectlError

interface Migration {
  readonly session: Session
  readonly target: Target
  readonly manager: string
  readonly query: Readonly<Record<string, string>>
}

export const entriesOf = (object: JsonObject): readonly JsonObject[] => {
  const entries = jsonAtPath(object, 'metadata', 'managedFields')
  return isList(entries) ? entries.filter(isMap) : []
}

/** The managedFields entries that own the last-applied-configuration annotation. */
const lastAppliedOwners = (object: JsonObject, operation: 'Apply' | 'Update'): readonly JsonObject[] =>
  entriesOf(object).filter(
    (entry) =>
      entry.operation === operation &&
      jsonAtPath(entry, 'fieldsV1', 'f:metadata', 'f:annotations', `f:${LAST_APPLIED_ANNOTATION}`) !== undefined,
  )

const union = (a: JsonValue | undefined, b: JsonValue | undefined): JsonValue =>
  isMap(a) && isMap(b)
    ? Object.fromEntries(
        [...new Set([...Object.keys(a), ...Object.keys(b)])].map((key) => [key, union(a[key], b[key])]),
      )
    : (a ?? b ?? null)

/** Transfers all fields owned by `old` to `manager`. */
export function transferOwnership(
  entries: readonly JsonObject[],
  old: JsonValue | undefined,
  manager: string,
): readonly JsonObject[] {
  const isOld = (entry: JsonObject): boolean =>
    entry.manager === old && entry.operation === 'Update' && !entry.subresource
  const isNew = (entry: JsonObject): boolean => entry.manager === manager && entry.operation === 'Apply'
  const receiver = entries.find(isNew) ?? entries.find(isOld)
  const transferred = entries.filter((entry) => isOld(entry) && entry.apiVersion === receiver?.apiVersion)
  const fieldsV1 = transferred.reduce<JsonValue | undefined>(
    (fields, entry) => union(fields, entry.fieldsV1),
    receiver?.fieldsV1,
  )
  return entries.flatMap((entry) =>
    entry === receiver ? [{ ...entry, manager, operation: 'Apply', fieldsV1: fieldsV1! }] : isOld(entry) ? [] : [entry],
  )
}

/** Gives the annotation its own field manager. Otherwise it would be pruned with the old manager's fields. */
function saveLastAppliedAnnotation(
  { session, target, manager, query }: Migration,
  object: JsonObject,
): JsonObject | KubectlError {
  const annotation = jsonAtPath(object, 'metadata', 'annotations', LAST_APPLIED_ANNOTATION)
  if (manager !== SERVER_SIDE || annotation === undefined || lastAppliedOwners(object, 'Apply').length > 0)
    return object
  const { name, namespace, resource } = target
  const metadata = { annotations: { [LAST_APPLIED_ANNOTATION]: annotation }, name, ...(namespace && { namespace }) }
  return requestObject(session, {
    method: 'PATCH',
    path: targetPath(target),
    query: { ...query, fieldManager: LAST_APPLIED_MANAGER },
    contentType: 'application/apply-patch+yaml',
    body: { apiVersion: object.apiVersion!, kind: resource.kind, metadata },
  })
}

function upgradeManagedFields(
  { session, target, manager, query }: Migration,
  object: JsonObject,
): JsonObject | KubectlError | undefined {
  const owners = [...new Set(lastAppliedOwners(object, 'Update').map((entry) => entry.manager))]
  if (owners.length === 0) return undefined
  const value = owners.reduce<readonly JsonObject[]>(
    (entries, old) => transferOwnership(entries, old, manager),
    entriesOf(object),
  )
  return requestObject(session, {
    method: 'PATCH',
    path: targetPath(target),
    query,
    contentType: 'application/json-patch+json',
    body: [
      { op: 'replace', path: '/metadata/managedFields', value },
      {
        op: 'replace',
        path: '/metadata/resourceVersion',
        value: jsonAtPath(object, 'metadata', 'resourceVersion') ?? null,
      },
    ],
  })
}

const RETRY_NOTICE = 'This is non-fatal and will be retried next time you apply. Error:'

/** Migrates the applied object's managed fields and applies it again. Failures produce only warnings. */
export function migrateToServerSideApply(migration: Migration, applied: JsonObject, apply: Apply): JsonObject {
  const failed = (summary: string, error: KubectlError): JsonObject => {
    warn(migration.session, `${summary}. ${RETRY_NOTICE} ${messageOf(error)}`)
    return applied
  }
  const saved = saveLastAppliedAnnotation(migration, applied)
  if (isKubectlError(saved)) return failed(`failed to migrate ${LAST_APPLIED_ANNOTATION} for Server-Side Apply`, saved)
  const upgraded = upgradeManagedFields(migration, saved)
  if (upgraded === undefined) return saved
  if (isKubectlError(upgraded)) return failed('server rejected managed fields migration to Server-Side Apply', upgraded)
  const reapplied = apply()
  return isKubectlError(reapplied)
    ? failed('failed to re-apply configuration after performing Server-Side Apply migration', reapplied)
    : reapplied
}
