/**
 * Sends manifests to the API server of a simulated cluster, as strictly as `kubectl apply --validate=strict` does, and turns rejections
 * into findings. Each write is recorded as a fact in the cluster's replayable History.
 */

import {
  ACCOUNT_LOOKUP_INTERVAL,
  ACCOUNT_LOOKUP_RETRIES,
  lacksDefaultAccount,
} from '../../../api/default-account-wait.ts'
import type { KubeObject } from '../../../api/object.ts'
import type { ServedKind } from '../../../api/schema.ts'
import { joinGroupVersion } from '../../../api/schema-table.ts'
import type { Status } from '../../../api/status.ts'
import type { HttpResponse } from '../../../apiserver/http/message.ts'
import { kindsIn } from '../../../apiserver/resources.ts'
import { answerHttp } from '../../../cluster/api-endpoint.ts'
import type { HttpFact } from '../../../cluster/fact.ts'
import { advanceHistory, type History, recordAction } from '../../../cluster/history.ts'
import { getObject } from '../../../etcd/store.ts'
import { stringifyJson } from '../../../std/int64.ts'
import { jsonEquals } from '../../../std/json-value.ts'
import { type Millis, seconds } from '../../../std/time.ts'
import { duplicateObjectRule } from '../../findings/manifests/duplicate-object.ts'
import { unknownFieldRule } from '../../findings/manifests/unknown-field.ts'
import { createFinding } from '../../findings/rule.ts'
import { withProperties } from '../../load/files/positions.ts'
import { ADMINISTRATOR, collectionPath } from '../../model/applications/api-access.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { AppliedManifest, Substitute } from '../../model/objects/applied-manifest.ts'
import { inApplyOrder } from '../../model/objects/apply-order.ts'
import { builtInKindOf, kindOf, locationIn, nameOf, namespaceOf, objectIdOf } from '../../model/objects/identity.ts'
import { isCustomResource } from '../../model/objects/kinds.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { hasUnknownData } from '../../model/objects/unknown-data.ts'
import { dropsUnknownFields, type UnknownFieldPolicy } from '../../model/objects/unknown-fields.ts'
import { type DryRun, hiddenErrors } from './hidden-errors.ts'
import { fieldErrorFindings, rejectionFindings, warningFinding } from './rejection.ts'
import { unknownKindFinding } from './unknown-kind.ts'

export interface ApplyOptions {
  readonly substitutes?: ReadonlyMap<Manifest, Substitute>
  /** API groups whose CRDs were assumed. The real cluster may serve more kinds and versions of them. */
  readonly assumedGroups?: readonly string[]
  /** An unknown field is dropped with a warning, as with `--validate=warn`. */
  readonly ignoresUnknownFields?: UnknownFieldPolicy | undefined
  /** Most objects exist. An attempt to create one would be refused for its own node port or its own share of a quota. */
  readonly isUpdate?: boolean
}

export interface ApplyResult {
  readonly history: History
  readonly applied: readonly AppliedManifest[]
  readonly rejected: readonly Manifest[]
  /** Custom resources for which the cluster has no CRD. */
  readonly unvalidated: readonly Manifest[]
  readonly findings: readonly Finding[]
}

/** The cluster and the results so far, which each write updates. */
export interface ApplySession extends ApplyOptions {
  history: History
  readonly applied: AppliedManifest[]
  readonly rejected: Manifest[]
  readonly unvalidated: Manifest[]
  readonly findings: Finding[]
  /** The first manifest of each object, to detect duplicates. */
  readonly seen: Map<string, Manifest>
}

/** The field manager of what the checker writes on its own behalf. */
export const CHECKER = 'kubefold-check'

export const newSession = (history: History, options: ApplyOptions): ApplySession => ({
  ...options,
  history,
  applied: [],
  rejected: [],
  unvalidated: [],
  findings: [],
  seen: new Map(),
})

/** Sends a request as a recorded fact. */
export function send(
  session: ApplySession,
  method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE',
  path: string,
  body?: unknown,
  type: string = method === 'PATCH' ? 'application/apply-patch+yaml' : 'application/json',
): HttpResponse {
  const headers = { 'content-type': type, 'user-agent': 'kubefold-check' }
  const request = { method, path, headers, body: body === undefined ? '' : stringifyJson(body) }
  const fact: HttpFact = { type: 'http/arrived', request, user: ADMINISTRATOR }
  for (let retries = 0; ; retries++) {
    const [world, response] = answerHttp(session.history.world, fact)
    if (world !== session.history.world) session.history = recordAction(session.history, fact, world)
    if (retries === ACCOUNT_LOOKUP_RETRIES || !lacksDefaultAccount(response)) return response
    session.history = advanceHistory(session.history, world.now + ACCOUNT_LOOKUP_INTERVAL)
  }
}

export function writeQuery(
  { ignoresUnknownFields }: ApplySession,
  manifest: Manifest,
  manager: string,
  isDryRun: boolean,
): string {
  const validation = dropsUnknownFields(ignoresUnknownFields, manifest) ? 'Warn' : 'Strict'
  const dryRun = isDryRun ? '&dryRun=All' : ''
  return `?fieldValidation=${validation}&fieldManager=${manager}${dryRun}`
}

/** Creates the object, or applies it on top of one that the cluster already has. */
function createOrApply(
  session: ApplySession,
  manifest: Manifest,
  served: ServedKind,
  { isDryRun = false } = {},
): HttpResponse {
  const path = collectionPath(served, namespaceOf(manifest))
  const query = writeQuery(session, manifest, CHECKER, isDryRun)
  if (!session.isUpdate || nameOf(manifest) === undefined) {
    const created = send(session, 'POST', path + query, manifest.object)
    if ((created.body as Status | undefined)?.reason !== 'AlreadyExists') return created
  }
  return send(session, 'PATCH', `${path}/${encodeURIComponent(nameOf(manifest)!)}${query}&force=true`, manifest.object)
}

export const isRejection = ({ code }: HttpResponse): boolean => code >= 400

const customKinds = ({ history }: ApplySession): readonly ServedKind[] =>
  kindsIn(history.world.server.store).filter(({ custom }) => custom !== undefined)

export function servedKindOf(session: ApplySession, manifest: Manifest): ServedKind | undefined {
  const { apiVersion, kind } = manifest.object
  const isMeant = (served: ServedKind): boolean =>
    served.kind === kind && joinGroupVersion(served.group, served.version) === apiVersion
  return builtInKindOf(manifest) ?? customKinds(session).find(isMeant)
}

function skipUnknown(session: ApplySession, manifest: Manifest): void {
  const defined = customKinds(session).filter(({ group }) => !session.assumedGroups?.includes(group))
  const finding = unknownKindFinding(manifest, defined)
  if (finding) session.findings.push(finding)
  if (finding?.severity === 'error') session.rejected.push(manifest)
  else if (isCustomResource(manifest)) session.unvalidated.push(manifest)
}

/** Several files often declare the same Namespace, or repeat an object unchanged. kubectl accepts that. */
export function duplicateFinding(manifest: Manifest, first: Manifest): Finding | undefined {
  const isIdentical = jsonEquals(first.object, manifest.object)
  if (isIdentical && first.place.file !== manifest.place.file) return undefined
  return createFinding(duplicateObjectRule, locationIn(manifest, ['metadata', 'name']), {
    type: 'defined-twice',
    kind: kindOf(manifest),
    earlier: first.place,
    isIdentical,
  })
}

function skipDuplicate(session: ApplySession, manifest: Manifest, first: Manifest): void {
  const finding = duplicateFinding(manifest, first)
  if (finding) session.findings.push(finding)
}

/**
 * Undefined, after recording why, for a manifest of an unknown kind and for one that repeats an object. Also undefined if the user's
 * Kubernetes version refuses the manifest (`rejections`), or serves a kind that the simulation lacks (`isLeftOut`).
 */
export function kindToWrite(session: ApplySession, manifest: Manifest): ServedKind | undefined {
  const { rejections, isLeftOut } = session.substitutes?.get(manifest) ?? {}
  if (rejections) {
    session.rejected.push(manifest)
    session.findings.push(...rejections)
  }
  if (rejections || isLeftOut) return undefined
  const served = servedKindOf(session, manifest)
  if (!served) return void skipUnknown(session, manifest)
  const first = nameOf(manifest) === undefined ? undefined : session.seen.get(objectIdOf(manifest))
  if (first) return void skipDuplicate(session, manifest, first)
  session.seen.set(objectIdOf(manifest), manifest)
  return served
}

/** A warning about an object with unknown data, such as a missing certificate, would be about its stand-in. */
export const warningsIn = ({ headers }: HttpResponse, manifest: Manifest, served: ServedKind): readonly Finding[] =>
  hasUnknownData(manifest.object)
    ? []
    : [headers.Warning ?? []].flat().map((text) => warningFinding(manifest, served, text))

/** The mistakes that a rejection of `sent` does not name yet. The dry runs use a copy of the session, and so leave no trace. */
function hiddenFindings(session: ApplySession, sent: Manifest, served: ServedKind, status: Status): readonly Finding[] {
  const dryRun: DryRun = (object, fieldValidation) => {
    const path = `${collectionPath(served, namespaceOf(sent))}?fieldValidation=${fieldValidation}&dryRun=All`
    const response = send({ ...session }, 'POST', path, object)
    const body: unknown = response.body
    return isRejection(response) ? (body as Status) : undefined
  }
  const isStrict = !dropsUnknownFields(session.ignoresUnknownFields, sent)
  const errors = hiddenErrors(sent.object, served, status, dryRun).filter(
    ({ type }) => isStrict || type !== 'unknown-field',
  )
  return fieldErrorFindings(sent, served, errors)
}

/** Writes a manifest, or the substitute that the simulation runs in its place. In that case a dry run validates what the user wrote. */
export function applyOne(
  session: ApplySession,
  original: Manifest,
  served: ServedKind | undefined = kindToWrite(session, original),
): void {
  if (!served) return
  const substitute = session.substitutes?.get(original)
  const manifest = substitute ? withProperties(original, { object: substitute.object }) : original
  // A substitute has `validated` if the original has fields of another Kubernetes version. It `skipsValidation` if the answer to the
  // original would depend on how the real cluster is set up.
  const toValidate = substitute?.validated ? withProperties(original, { object: substitute.validated }) : original
  const needsDryRun = substitute && !substitute.skipsValidation
  const dryRun = needsDryRun ? createOrApply(session, toValidate, served, { isDryRun: true }) : undefined
  const response = dryRun && isRejection(dryRun) ? dryRun : createOrApply(session, manifest, served)
  const body: unknown = response.body
  if (isRejection(response)) {
    session.rejected.push(original)
    session.findings.push(
      ...rejectionFindings(original, served, body as Status),
      ...hiddenFindings(session, response === dryRun ? toValidate : manifest, served, body as Status),
      ...warningsIn(response, original, served).filter(({ rule }) => rule === unknownFieldRule.name),
    )
    return
  }
  session.applied.push({ manifest, ...(substitute && { original }), served, object: body as KubeObject })
  session.findings.push(...warningsIn(dryRun ?? response, original, served))
}

/** Whether a missing namespace is an error is decided with the other references. */
export function createMissingNamespaces(session: ApplySession, manifests: readonly Manifest[]): void {
  const namespaced = manifests.filter((manifest) => builtInKindOf(manifest)?.namespaced ?? true)
  for (const name of new Set(namespaced.map(namespaceOf)))
    if (!getObject(session.history.world.server.store, 'namespaces', name))
      send(session, 'POST', '/api/v1/namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name } })
}

/** Kinds that take effect only after a controller has seen them. */
const PREPARATION = ['CustomResourceDefinition', 'LimitRange', 'ResourceQuota']

/** Time for a new namespace to get its ServiceAccount, a quota its status, and a CRD its API. */
export const PREPARATION_TIME: Millis = seconds(5)

/** The groups in which objects are written, in this order. `preparation` has the kinds of `PREPARATION`. */
export type ApplyPhase = 'namespaces' | 'preparation' | 'rest'

export function phaseOf(manifest: Manifest): ApplyPhase {
  if (builtInKindOf(manifest)?.kind === 'Namespace') return 'namespaces'
  return PREPARATION.includes(kindOf(manifest)) ? 'preparation' : 'rest'
}

/** Applies namespaces first, then what other objects depend on, then the rest in the order of the input. */
export function applyManifests(
  history: History,
  manifests: readonly Manifest[],
  options: ApplyOptions = {},
): ApplyResult {
  const session = newSession(history, options)
  const inPhase = (phase: ApplyPhase): Manifest[] => manifests.filter((manifest) => phaseOf(manifest) === phase)
  for (const manifest of inPhase('namespaces')) applyOne(session, manifest)
  createMissingNamespaces(session, manifests)
  for (const manifest of inPhase('preparation')) applyOne(session, manifest)
  session.history = advanceHistory(session.history, session.history.world.now + PREPARATION_TIME)
  for (const manifest of inApplyOrder(inPhase('rest'))) applyOne(session, manifest)
  const { applied, rejected, unvalidated, findings } = session
  return { history: session.history, applied, rejected, unvalidated, findings }
}
