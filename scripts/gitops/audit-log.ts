/** Reads what Flux or Argo CD applied and pruned from the audit log of the real API server. */

import { readFileSync } from 'node:fs'
import {
  HELM_HOOK_ANNOTATION,
  HELM_RELEASE_SECRET_TYPE,
  LAST_APPLIED_ANNOTATION,
} from '../../engine/api/well-known-names.ts'
import {
  isMap,
  type JsonObject,
  type JsonValue,
  jsonListAt,
  jsonMapAt,
  jsonTextAt,
} from '../../engine/std/json-value.ts'
import { objectTitle, type RecordedRevision } from './case.ts'

interface AuditEvent {
  readonly verb: string
  readonly requestURI: string
  readonly objectRef: { resource: string; apiGroup?: string; namespace?: string; name?: string; subresource?: string }
  readonly responseStatus: { code: number }
  readonly requestObject?: JsonValue
  readonly responseObject?: JsonObject
}

interface AppliedObject {
  readonly title: string
  readonly content: JsonObject | null
  readonly isHook: boolean
}

const HOOK_ANNOTATIONS = [HELM_HOOK_ANNOTATION, 'argocd.argoproj.io/hook']

export const auditPolicy = (user: string): JsonObject => ({
  apiVersion: 'audit.k8s.io/v1',
  kind: 'Policy',
  omitStages: ['RequestReceived'],
  omitManagedFields: true,
  rules: [
    {
      level: 'None',
      resources: [{ group: '', resources: ['events'] }, { group: 'events.k8s.io' }, { group: 'authorization.k8s.io' }],
    },
    { level: 'RequestResponse', users: [user], verbs: ['create', 'update', 'patch', 'delete'] },
  ],
})

function storedWrites(path: string): readonly AuditEvent[] {
  // The last line is empty, or is still being written.
  const lines = readFileSync(path, 'utf8').split('\n').slice(0, -1)
  return lines
    .map((line): AuditEvent => JSON.parse(line))
    .filter(({ responseStatus, objectRef }) => responseStatus.code < 300 && !objectRef.subresource)
    .filter(({ requestURI }) => !requestURI.includes('dryRun='))
}

/** The manifest of a server-side or a client-side apply. The log has other requests only as patches, or with defaults. */
function appliedContent({ verb, requestObject }: AuditEvent): JsonObject | null {
  const lastApplied = jsonTextAt(requestObject, 'metadata', 'annotations', LAST_APPLIED_ANNOTATION)
  if (lastApplied) return JSON.parse(lastApplied)
  return verb === 'patch' && isMap(requestObject) && requestObject.kind ? requestObject : null
}

/** The tools also store Helm releases, generate HelmCharts, and patch finalizers and field managers. */
function isBookkeeping(event: AuditEvent): boolean {
  const { objectRef, requestObject, responseObject } = event
  if (responseObject?.type === HELM_RELEASE_SECRET_TYPE || Array.isArray(requestObject)) return true
  const owners = jsonListAt(responseObject, 'metadata', 'ownerReferences')
  if (owners.some((owner) => jsonTextAt(owner, 'kind') === 'ApplicationSet')) return event.verb !== 'create'
  if (objectRef.resource === 'helmcharts' && !event.requestURI.includes('fieldManager=kustomize-controller'))
    return true
  return /fluxcd|argoproj/.test(objectRef.apiGroup ?? '') && appliedContent(event) === null
}

function appliedObject(event: AuditEvent): AppliedObject {
  const metadata = jsonMapAt(event.responseObject, 'metadata')
  const name = jsonTextAt(metadata, 'generateName') || jsonTextAt(metadata, 'name')
  return {
    title: objectTitle(jsonTextAt(event.responseObject, 'kind'), jsonTextAt(metadata, 'namespace'), name),
    content: appliedContent(event),
    isHook: HOOK_ANNOTATIONS.some((key) => jsonTextAt(metadata, 'annotations', key) !== ''),
  }
}

/** The log gives a Namespace as its own namespace, except when it is created. */
const storageKey = ({ objectRef: { apiGroup, resource, namespace, name } }: AuditEvent): string =>
  [apiGroup, resource, resource === 'namespaces' ? '' : namespace, name].join('/')

export function readApplied(path: string): RecordedRevision['applied'] {
  const objects = new Map<string, AppliedObject>()
  for (const event of storedWrites(path)) {
    const key = storageKey(event)
    if (event.verb === 'delete') {
      if (!objects.get(key)?.isHook) objects.delete(key)
    } else if (!isBookkeeping(event)) objects.set(key, appliedObject(event))
  }
  const sorted = [...objects.values()].sort((one, other) => one.title.localeCompare(other.title, 'en'))
  return Object.fromEntries(sorted.map(({ title, content }) => [title, content]))
}
