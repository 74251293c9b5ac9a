/**
 * Sends generated objects to a copy of the API server, and says which stage turned one down. The sender is an ordinary user who may only
 * create and patch such objects, because policies often exempt administrators.
 */
import type { Draft, KubeObject } from '../../../../api/object.ts'
import type { ServedKind } from '../../../../api/schema.ts'
import { kindOfObject, resourceNameOf } from '../../../../api/schema-table.ts'
import { isStatus, type Status } from '../../../../api/status.ts'
import { webhookBackendOf } from '../../../../apiserver/admission/policies/assumed-webhooks.ts'
import { matchesWebhook, webhooksIn } from '../../../../apiserver/admission/policies/webhooks.ts'
import { ensureBootstrappedFor } from '../../../../apiserver/bootstrap/on-demand.ts'
import { dispatch, newRequestContext } from '../../../../apiserver/dispatch.ts'
import { indexRules } from '../../../../apiserver/indexes.ts'
import { runPipeline } from '../../../../apiserver/pipelines.ts'
import type { Request } from '../../../../apiserver/request.ts'
import type { RequestContext } from '../../../../apiserver/request-context.ts'
import type { ObservedStep } from '../../../../apiserver/request-observer.ts'
import { resourceIn } from '../../../../apiserver/resources.ts'
import { type ApiServer, type ServerContext, withStore } from '../../../../apiserver/server.ts'
import { apply } from '../../../../apiserver/stages/apply.ts'
import { decode } from '../../../../apiserver/stages/decode.ts'
import { applyDefaults } from '../../../../apiserver/stages/defaulting.ts'
import { simulationContextOf, type World } from '../../../../cluster/world.ts'
import { put } from '../../../../etcd/store.ts'
import { createJsonMergePatch, createTwoWayMergePatch } from '../../../../kubectl/strategic-diff.ts'
import { type JsonObject, jsonListAt, jsonMapAt, jsonTextAt, withoutKey } from '../../../../std/json-value.ts'
import { RBAC_GROUP } from '../space/examples.ts'

/** A request to create an object of one kind in one namespace, which lacks only its body. */
export interface Endpoint {
  readonly server: ApiServer
  readonly env: ServerContext
  readonly ctx: RequestContext
}

export interface Answer {
  /** `invalid`: it failed before a policy could judge it, as in validation or for want of its ServiceAccount. */
  readonly outcome: 'admitted' | 'refused' | 'invalid'
  readonly status?: Status | undefined
  readonly warnings: readonly string[]
  /** A warning is from an admission policy or from Pod Security, and not from the API's own validation. */
  readonly hasPolicyWarning?: boolean
  /** The request as validating admission saw it. */
  readonly validated?: RequestContext | undefined
  /** A webhook that was not called, and whose answer could change the outcome. */
  readonly webhook?: string | undefined
}

const SENDER = 'kubefold-generator'

const PHASES = ['mutating', 'validating'] as const

/** Writes to the store directly, because a policy might refuse the role. */
function withSenderRole(server: ApiServer, { group, plural }: ServedKind): ApiServer {
  const common = { apiVersion: `${RBAC_GROUP}/v1`, metadata: { name: SENDER, uid: SENDER } }
  const rules = [
    { apiGroups: [group], resources: [plural], verbs: ['create', 'patch'] },
    { apiGroups: [''], resources: ['pods/ephemeralcontainers'], verbs: ['patch'] },
    { apiGroups: [RBAC_GROUP], resources: ['roles', 'clusterroles'], verbs: ['bind', 'escalate'] },
  ]
  const roleRef = { apiGroup: RBAC_GROUP, kind: 'ClusterRole', name: SENDER }
  const objects = {
    clusterroles: { ...common, kind: 'ClusterRole', rules },
    clusterrolebindings: { ...common, kind: 'ClusterRoleBinding', roleRef, subjects: [{ kind: 'User', name: SENDER }] },
  }
  let { store } = server
  for (const [resource, object] of Object.entries(objects))
    [store] = put(store, indexRules, `${resource}.${RBAC_GROUP}`, SENDER, object as unknown as KubeObject)
  return withStore(server, store)
}

export function endpointFor(world: World, kind: ServedKind, namespace: string | undefined): Endpoint {
  const webhooks = PHASES.flatMap((phase) => webhooksIn(world.server.store, phase))
  const assumed = webhooks.map(({ clientConfig }) => [webhookBackendOf(clientConfig), 'admits' as const])
  const env = { ...simulationContextOf(world), assumedWebhooks: Object.fromEntries(assumed) }
  const request: Request = {
    verb: 'create',
    resource: resourceNameOf(kind),
    version: kind.version,
    ...(namespace !== undefined && { namespace }),
    user: { name: SENDER, groups: ['system:authenticated'] },
  }
  const server = withSenderRole(ensureBootstrappedFor(world.server, request, env), kind)
  const resource = resourceIn(server.store, request.resource, kind.version)!
  return { server, env, ctx: newRequestContext(server, request, resource) as RequestContext }
}

/** The object with the defaults of the API, and before admission changes it. Undefined if it cannot be decoded. */
export function withApiDefaults({ server, env, ctx }: Endpoint, object: JsonObject): KubeObject | undefined {
  const request = { ...ctx.request, body: object as Draft }
  const result = runPipeline([decode, applyDefaults], { ...ctx, request }, server, env)
  return result.rejection ? undefined : result.object
}

/** Server-side apply is stricter than a create: it needs a name, and rejects items of a list that have the same key. */
export function whyNotApplicable({ server, env, ctx }: Endpoint, object: JsonObject): string | undefined {
  const name = jsonTextAt(object, 'metadata', 'name')
  const options = { fieldManager: SENDER }
  const request: Request = { ...ctx.request, verb: 'patch', patchType: 'apply', name, body: object as Draft, options }
  return name === '' ? 'it has no name' : runPipeline([apply], { ...ctx, request }, server, env).rejection?.message
}

function send(server: ApiServer, request: Request, env: ServerContext): readonly [ApiServer, Answer, unknown] {
  const steps: ObservedStep[] = []
  const observer = { onStep: (step: ObservedStep) => void steps.push(step), onAnswered: () => {} }
  const [after, { body, warnings = [] }] = dispatch(server, request, { ...env, observer })
  const status = isStatus(body) ? body : undefined
  const failed = steps.find((step) => isStatus(step.after) || step.after.rejection)
  const isRefused = failed?.phase === 'validating' || failed?.plugin === 'MutatingAdmissionPolicy'
  if (status && !isRefused) return [after, { outcome: 'invalid', status, warnings }, body]
  const validated = steps.find(({ phase }) => phase === 'validating')?.before
  // A validating webhook cannot undo a refusal.
  const webhook = (status ? (['mutating'] as const) : PHASES)
    .flatMap((phase) => webhooksIn(server.store, phase))
    .find((one) => validated && matchesWebhook(one, validated))?.name
  const hasPolicyWarning = steps.some(
    (step) =>
      step.phase === 'validating' && !isStatus(step.after) && step.after.warnings.length > step.before.warnings.length,
  )
  return [
    after,
    { outcome: status ? 'refused' : 'admitted', status, warnings, hasPolicyWarning, validated, webhook },
    body,
  ]
}

export interface Requests {
  readonly created: JsonObject
  /** For the subresource `ephemeralcontainers`, since a Pod cannot be created with such containers. */
  readonly patch?: JsonObject
}

export function requestsFor(object: JsonObject): Requests {
  const ephemeralContainers = jsonListAt(object, 'spec', 'ephemeralContainers')
  if (object.kind !== 'Pod' || ephemeralContainers.length === 0) return { created: object }
  const spec = withoutKey(jsonMapAt(object, 'spec'), 'ephemeralContainers')
  return { created: { ...object, spec }, patch: { spec: { ephemeralContainers } } }
}

export function submit({ server, env, ctx: { request } }: Endpoint, object: JsonObject): Answer {
  const { created, patch } = requestsFor(object)
  const [withObject, answer, stored] = send(server, { ...request, body: created as Draft }, env)
  if (!patch || answer.outcome !== 'admitted') return answer
  const patching: Request = {
    ...request,
    verb: 'patch',
    patchType: 'strategic',
    subresource: 'ephemeralcontainers',
    name: jsonTextAt(stored, 'metadata', 'name'),
    body: patch as Draft,
  }
  const [, patched] = send(withObject, patching, env)
  return patched.outcome === 'admitted' ? { ...patched, webhook: patched.webhook ?? answer.webhook } : patched
}

export interface Update {
  readonly patch: JsonObject
  readonly patchType: 'strategic' | 'merge'
  readonly answer: Answer
  /** The object as it was stored by each of the two requests. */
  readonly before: JsonObject
  readonly after: JsonObject
}

/** Creates one object, and patches it with what differs in the other. Undefined unless the API server accepts both requests. */
export function submitUpdate(
  { server, env, ctx: { request } }: Endpoint,
  from: JsonObject,
  to: JsonObject,
): Update | undefined {
  const [withObject, creation, before] = send(server, { ...request, body: from as Draft }, env)
  if (creation.outcome !== 'admitted') return undefined
  const type = kindOfObject(jsonTextAt(from, 'apiVersion'), jsonTextAt(from, 'kind'))?.type
  const patch = type ? createTwoWayMergePatch(from, to, type) : createJsonMergePatch(from, to)
  const patchType = type ? 'strategic' : 'merge'
  const name = jsonTextAt(before, 'metadata', 'name')
  const [, patched, after] = send(withObject, { ...request, verb: 'patch', patchType, name, body: patch as Draft }, env)
  if (patched.outcome !== 'admitted') return undefined
  const answer = { ...patched, webhook: patched.webhook ?? creation.webhook }
  return { patch, patchType, answer, before: before as JsonObject, after: after as JsonObject }
}
