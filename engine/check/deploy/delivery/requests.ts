/**
 * Sends the API requests with which kubectl, Helm, Flux or Argo CD writes one object to the simulated cluster: create, replace,
 * client-side apply or server-side apply. `live` is the object as the cluster has it now.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/{apply,replace}, helm.sh/helm/v4/pkg/kube/client.go
 */

import { decode } from '../../../api/decode.ts'
import { ARGOCD_MANAGER } from '../../../api/well-known-names.ts'
import type { HttpResponse } from '../../../apiserver/http/message.ts'
import { withOwner } from '../../../helm/kube-client.ts'
import { threeWayPatch, withoutNulls } from '../../../kubectl/commands/apply/client-side.ts'
import { lastAppliedOf, withAppliedConfiguration } from '../../../kubectl/commands/apply/configuration.ts'
import { entriesOf, transferOwnership } from '../../../kubectl/commands/apply/migration.ts'
import { warningValue } from '../../../std/http.ts'
import {
  isList,
  isMap,
  type JsonObject,
  type JsonValue,
  jsonAtPath,
  jsonEquals,
  withJsonAtPath,
} from '../../../std/json-value.ts'
import { collectionPath } from '../../model/applications/api-access.ts'
import type { ReleaseOwner, WriteMethod } from '../../model/applications/delivery.ts'
import { nameOf, namespaceOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { CHECKER, send, writeQuery } from '../apply/apply.ts'
import { conflictsOnlyWith, hasTooLargeAnnotations } from './parse-update-error.ts'
import { apiPathOf, type DeliveryRun, type ManifestWithKind } from './run.ts'

export interface ObjectWrite extends ManifestWithKind {
  readonly method: WriteMethod
  /** The Helm release whose label and annotations the object gets. */
  readonly owner?: ReleaseOwner | undefined
  /** The manifest of the same object in the old revision. */
  readonly previous?: Manifest | undefined
}

export const isUnchangedWrite = ({ manifest, previous }: ObjectWrite): boolean =>
  previous !== undefined && jsonEquals(previous.object, manifest.object)

interface WriteRequest extends ObjectWrite {
  readonly object: JsonObject
  readonly live: JsonObject | undefined
  readonly query: string
  readonly isDryRun: boolean
}

/** `desired` with the live value at a path, in which `*` stands for every item of a list. */
function withLiveValue(
  desired: JsonValue | undefined,
  live: JsonValue | undefined,
  [step, ...rest]: readonly string[],
): JsonValue | undefined {
  if (live === undefined) return desired
  if (step === undefined) return live
  if (isList(desired))
    return desired.map((item, index) =>
      step === '*' || step === String(index) ? withLiveValue(item, jsonAtPath(live, index), rest)! : item,
    )
  if (!isMap(live)) return desired
  const inner = withLiveValue(jsonAtPath(desired, step), jsonAtPath(live, step), rest)
  return inner === undefined ? desired : withJsonAtPath(desired, [step], inner)
}

const sendCreate = (
  { session }: DeliveryRun,
  { manifest, served, query }: WriteRequest,
  object: JsonValue,
): HttpResponse => send(session, 'POST', collectionPath(served, namespaceOf(manifest)) + query, object)

/** A tool that switches to server-side apply first takes over the fields that it wrote on the client side. */
function migrateManagedFields({ session }: DeliveryRun, request: WriteRequest, live: JsonObject): void {
  const { manager } = request.method
  const entries = entriesOf(live)
  if (!entries.some((one) => one.manager === manager && one.operation === 'Update' && !one.subresource)) return
  const patch = [
    { op: 'replace', path: '/metadata/managedFields', value: transferOwnership(entries, manager, manager) },
  ]
  send(session, 'PATCH', apiPathOf(request), patch, 'application/json-patch+json')
}

function applyServerSide(run: DeliveryRun, request: WriteRequest): HttpResponse {
  const { object, live, query, method, isDryRun } = request
  if (live && !isDryRun) migrateManagedFields(run, request, live)
  const apply = (isForced: boolean): HttpResponse =>
    send(run.session, 'PATCH', `${apiPathOf(request)}${query}&force=${isForced}`, object)
  const response = apply(method.forcesConflicts === true)
  // kubefold created this object itself, so its real field managers are unknown and a conflict proves nothing.
  return conflictsOnlyWith(response, CHECKER) ? apply(true) : response
}

/** The response gets a warning for each field that decoding drops, as if the API server had dropped it. */
function applyDecoded(run: DeliveryRun, request: WriteRequest): HttpResponse {
  const { object, strictErrors, error } = decode(request.object, request.served.type, 'Warn')
  if (error !== undefined || strictErrors.length === 0) return applyServerSide(run, request)
  const response = applyServerSide(run, { ...request, object: object as JsonObject })
  const warnings = strictErrors.map(warningValue)
  return { ...response, headers: { ...response.headers, Warning: warnings.concat(response.headers.Warning ?? []) } }
}

function patchThreeWay(run: DeliveryRun, request: WriteRequest, last: JsonObject, desired: JsonObject): HttpResponse {
  const { live, query } = request
  if (!live) return sendCreate(run, request, withoutNulls(desired))
  const { patch, contentType } = threeWayPatch(last, desired, live)
  if (Object.keys(patch).length === 0) return { code: 200, headers: {}, body: live }
  return send(run.session, 'PATCH', apiPathOf(request) + query, patch, contentType)
}

function applyClientSide(run: DeliveryRun, request: WriteRequest): HttpResponse {
  const { object, live, owner, previous, method } = request
  // Helm compares with the manifest of the previous release, and not with the last-applied annotation.
  if (owner && (previous || !live)) return patchThreeWay(run, request, previous?.object ?? {}, object)
  const last = live && lastAppliedOf(live)
  const response = patchThreeWay(run, request, last ?? {}, withAppliedConfiguration(object))
  // An object that is too large for the last-applied annotation is assumed to be applied server-side, unless Argo CD is known to apply
  // it client-side.
  const isKnown = method.manager === ARGOCD_MANAGER && (!live || last !== undefined)
  if (!hasTooLargeAnnotations(response) || isKnown) return response
  return applyServerSide(run, { ...request, method: { ...method, forcesConflicts: true } })
}

function sendReplace(run: DeliveryRun, request: WriteRequest, live: JsonObject): HttpResponse {
  const path = ['metadata', 'resourceVersion']
  const object = withJsonAtPath(request.object, path, jsonAtPath(live, ...path) ?? '')
  return send(run.session, 'PUT', apiPathOf(request) + request.query, object)
}

/** @param written The manifest's object, or the modified copy that the simulation runs in its place. */
export function sendWrite(
  run: DeliveryRun,
  write: ObjectWrite,
  written: JsonObject,
  live: JsonObject | undefined,
  isDryRun: boolean,
): HttpResponse {
  const { method, owner, manifest } = write
  const owned = owner ? withOwner(written, owner) : written
  // The tool leaves the preserved fields as the cluster has them.
  const object = (method.preservedFields ?? []).reduce(
    (all, path) => withLiveValue(all, live, path) as JsonObject,
    owned,
  )
  const request = {
    ...write,
    object,
    live,
    isDryRun,
    query: writeQuery(run.session, manifest, method.manager, isDryRun),
  }
  if (nameOf(manifest) === undefined || method.type === 'create') return sendCreate(run, request, object)
  if (method.decodesFirst) return applyDecoded(run, request)
  if (method.type === 'server-side') return applyServerSide(run, request)
  if (method.type === 'client-side') return applyClientSide(run, request)
  return live ? sendReplace(run, request, live) : sendCreate(run, request, object)
}

/** A dry run of creating the object, under another name if one is given. It validates the object and fills in its defaults. */
export function dryRunCreate(
  { session }: DeliveryRun,
  { manifest, served }: ManifestWithKind,
  object: JsonObject,
  name?: string,
): HttpResponse {
  const path = collectionPath(served, namespaceOf(manifest)) + writeQuery(session, manifest, CHECKER, true)
  return send(session, 'POST', path, name ? withJsonAtPath(object, ['metadata', 'name'], name) : object)
}
