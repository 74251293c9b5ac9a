/** Sends manifests to the API server of a simulated cluster, as strictly as `kubectl apply --validate=strict` does. */

import type { KubeObject } from '../../api/object.ts'
import type { ServedKind } from '../../api/schema.ts'
import { joinGroupVersion } from '../../api/schema-table.ts'
import type { Status } from '../../api/status.ts'
import type { HttpResponse } from '../../apiserver/http/message.ts'
import { kindsIn } from '../../apiserver/resources.ts'
import { answerHttp, type HttpFact } from '../../cluster/api-endpoint.ts'
import { advanceHistory, type History, recordAction } from '../../cluster/history.ts'
import { getObject } from '../../etcd/store.ts'
import { stringifyJson } from '../../std/int64.ts'
import { type JsonObject, jsonEquals } from '../../std/json-value.ts'
import { seconds } from '../../std/time.ts'
import { type Finding, placeText } from './finding.ts'
import { builtInKindOf, findingAt, groupOf, kindOf, nameOf, namespaceOf, titleOf } from './identity.ts'
import type { Manifest } from './manifest.ts'
import { rejectionFindings, warningFinding } from './rejection.ts'
import { isCustomResource, unknownKindFinding } from './unknown-kind.ts'

export { titleOf }

/** A manifest that is now an object of the cluster. */
export interface Applied {
  readonly manifest: Manifest
  readonly served: ServedKind
  /** As the API server stored it. */
  readonly object: KubeObject
}

/** What the simulation stores in place of a manifest that it cannot run as written. */
export interface Substitute {
  readonly object: JsonObject
  /** Whether the API server accepts the original depends on how the cluster is set up, so only the substitute is validated. */
  readonly skipsValidation?: true
}

export interface ApplyOptions {
  readonly substitutes?: ReadonlyMap<Manifest, Substitute>
  /** API groups whose CRDs were assumed. The real cluster may serve more kinds and versions of them. */
  readonly assumedGroups?: readonly string[]
  /** An unknown field is dropped with a warning, as with `--validate=warn`. */
  readonly ignoresUnknownFields?: boolean | undefined
}

export interface ApplyResult {
  readonly history: History
  readonly applied: readonly Applied[]
  readonly rejected: readonly Manifest[]
  /** Custom resources for which the cluster has no CRD. */
  readonly unvalidated: readonly Manifest[]
  readonly findings: readonly Finding[]
}

interface Session extends ApplyOptions {
  history: History
  readonly applied: Applied[]
  readonly rejected: Manifest[]
  readonly unvalidated: Manifest[]
  readonly findings: Finding[]
  /** The first manifest of each object. */
  readonly seen: Map<string, Manifest>
}

export const ADMINISTRATOR = { name: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] }

function send(session: Session, method: 'POST' | 'PATCH', path: string, body: unknown): HttpResponse {
  const type = method === 'POST' ? 'application/json' : 'application/apply-patch+yaml'
  const headers = { 'content-type': type, 'user-agent': 'kubefold-check' }
  const request = { method, path, headers, body: stringifyJson(body) }
  const fact: HttpFact = { type: 'http/arrived', request, user: ADMINISTRATOR }
  const [world, response] = answerHttp(session.history.world, fact)
  if (world !== session.history.world) session.history = recordAction(session.history, fact, world)
  return response
}

export function collectionPath({ group, version, plural, namespaced }: ServedKind, namespace: string): string {
  const root = group ? `/apis/${group}/${version}` : `/api/${version}`
  return `${root}${namespaced ? `/namespaces/${encodeURIComponent(namespace)}` : ''}/${plural}`
}

/** Creates the object, or applies it on top of one that the cluster already has. */
function write(session: Session, manifest: Manifest, served: ServedKind, isDryRun: boolean): HttpResponse {
  const path = collectionPath(served, namespaceOf(manifest))
  const validation = session.ignoresUnknownFields ? 'Warn' : 'Strict'
  const query = `?fieldValidation=${validation}&fieldManager=kubefold-check${isDryRun ? '&dryRun=All' : ''}`
  const created = send(session, 'POST', path + query, manifest.object)
  if ((created.body as Status | undefined)?.reason !== 'AlreadyExists') return created
  return send(session, 'PATCH', `${path}/${encodeURIComponent(nameOf(manifest)!)}${query}&force=true`, manifest.object)
}

const isRejection = ({ code }: HttpResponse): boolean => code >= 400

const customKinds = ({ history }: Session): readonly ServedKind[] =>
  kindsIn(history.world.server.store).filter(({ custom }) => custom !== undefined)

function servedKindOf(session: Session, manifest: Manifest): ServedKind | undefined {
  const { apiVersion, kind } = manifest.object
  const isMeant = (one: ServedKind): boolean =>
    one.kind === kind && joinGroupVersion(one.group, one.version) === apiVersion
  return builtInKindOf(manifest) ?? customKinds(session).find(isMeant)
}

function skipUnknown(session: Session, manifest: Manifest): void {
  const defined = customKinds(session).filter(({ group }) => !session.assumedGroups?.includes(group))
  const finding = unknownKindFinding(manifest, defined)
  if (finding) session.findings.push(finding)
  if (finding?.severity === 'error') session.rejected.push(manifest)
  else if (isCustomResource(manifest)) session.unvalidated.push(manifest)
}

/** Several files often declare the same Namespace, or repeat an object unchanged. kubectl accepts that. */
export function duplicateFinding(manifest: Manifest, first: Manifest): Finding | undefined {
  const isRepeated = first.place.file !== manifest.place.file && jsonEquals(first.object, manifest.object)
  if (isRepeated) return undefined
  return findingAt(manifest, ['metadata', 'name'], kindOf(manifest) === 'Namespace' ? 'warning' : 'error', {
    rule: 'duplicate-object',
    message: `the object is already defined at ${placeText(first.place)}`,
    fix: 'Rename or remove one of the two: the one that is applied last overwrites the other.',
  })
}

function skipDuplicate(session: Session, manifest: Manifest, first: Manifest): void {
  const finding = duplicateFinding(manifest, first)
  if (finding) session.findings.push(finding)
}

function applyOne(session: Session, original: Manifest): void {
  const served = servedKindOf(session, original)
  if (!served) return skipUnknown(session, original)
  const identity = `${groupOf(original)} ${titleOf(original)}`
  const first = nameOf(original) === undefined ? undefined : session.seen.get(identity)
  if (first) return skipDuplicate(session, original, first)
  session.seen.set(identity, original)
  const substitute = session.substitutes?.get(original)
  const manifest = substitute ? { ...original, object: substitute.object } : original
  const validated = substitute && !substitute.skipsValidation ? write(session, original, served, true) : undefined
  const response = validated && isRejection(validated) ? validated : write(session, manifest, served, false)
  const body: unknown = response.body
  if (isRejection(response)) {
    session.rejected.push(original)
    session.findings.push(...rejectionFindings(original, served, body as Status))
    return
  }
  session.applied.push({ manifest, served, object: body as KubeObject })
  const warnings = [(validated ?? response).headers.Warning ?? []].flat()
  session.findings.push(...warnings.map((text) => warningFinding(original, served, text)))
}

/** Whether a missing namespace is an error is decided with the other references. */
function createMissingNamespaces(session: Session, manifests: readonly Manifest[]): void {
  const namespaced = manifests.filter((manifest) => builtInKindOf(manifest)?.namespaced ?? true)
  for (const name of new Set(namespaced.map(namespaceOf)))
    if (!getObject(session.history.world.server.store, 'namespaces', name))
      send(session, 'POST', '/api/v1/namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name } })
}

/** Kinds that take effect only after a controller has seen them. */
const PREPARATION = ['CustomResourceDefinition', 'LimitRange', 'ResourceQuota']

/** Time for a new namespace to get its ServiceAccount, a quota its status, and a CRD its API. */
const PREPARATION_TIME = seconds(5)

/** Kinds that admission or the kubelet looks up, in the order in which they are applied. */
const EARLY = ['PriorityClass', 'RuntimeClass', 'IngressClass', 'StorageClass', 'ServiceAccount', 'Secret', 'ConfigMap']

const rankOf = (manifest: Manifest): number =>
  EARLY.includes(kindOf(manifest)) ? EARLY.indexOf(kindOf(manifest)) : EARLY.length

const phaseOf = (manifest: Manifest): number =>
  builtInKindOf(manifest)?.kind === 'Namespace' ? 0 : PREPARATION.includes(kindOf(manifest)) ? 1 : 2

/** Applies namespaces first, then what other objects depend on, then the rest in the order of the input. */
export function applyManifests(
  history: History,
  manifests: readonly Manifest[],
  options: ApplyOptions = {},
): ApplyResult {
  const session: Session = {
    ...options,
    history,
    applied: [],
    rejected: [],
    unvalidated: [],
    findings: [],
    seen: new Map(),
  }
  const inPhase = (phase: number): Manifest[] => manifests.filter((manifest) => phaseOf(manifest) === phase)
  for (const manifest of inPhase(0)) applyOne(session, manifest)
  createMissingNamespaces(session, manifests)
  for (const manifest of inPhase(1)) applyOne(session, manifest)
  session.history = advanceHistory(session.history, session.history.world.now + PREPARATION_TIME)
  for (const manifest of inPhase(2).sort((one, other) => rankOf(one) - rankOf(other))) applyOne(session, manifest)
  const { applied, rejected, unvalidated, findings } = session
  return { history: session.history, applied, rejected, unvalidated, findings }
}
