/**
 * The scale subresource, a uniform interface to replicas for autoscalers and `kubectl scale`.
 *
 * Upstream: pkg/registry/apps/{deployment,replicaset,statefulset}/storage/storage.go (ScaleREST)
 */
import { spelledOut } from '../../api/apply/only-writer.ts'
import { atPath, withPath } from '../../api/custom/scale.ts'
import { decode } from '../../api/decode.ts'
import { jsonPatch, type Operation } from '../../api/json-patch.ts'
import { mergePatch } from '../../api/merge-patch.ts'
import type { Draft, KubeObject } from '../../api/object.ts'
import { patchedText } from '../../api/patched-text.ts'
import { countAt, pathsOf, type Scale, scaleOf } from '../../api/scale.ts'
import { failure, isStatus, type Status } from '../../api/status.ts'
import { isPatchMistake, strategicMerge } from '../../api/strategic-merge.ts'
import { invalid as invalidField } from '../../api/validate/problems.ts'
import { type Millis, timestamp } from '../../std/time.ts'
import type { Exchange, Stage } from '../exchange.ts'
import { run, UPDATING } from '../plans.ts'
import { badRequest, internalError, invalid, rejected } from '../refusals.ts'
import { shapeOf } from '../resources.ts'
import { apply } from '../stages/apply.ts'
import { authorize } from '../stages/authorize.ts'
import { find } from '../stages/find.ts'
import { checkOptions } from '../stages/options.ts'
import { managerOfWrite } from '../stages/own.ts'
import { understand } from '../stages/understand.ts'
import { withMetadata } from '../with-metadata.ts'
import type { Door } from './door.ts'
import { bodyOf, expecting, readAs } from './read-body.ts'
import { ownersAfterScaling, type Scaling } from './scale-owners.ts'

const AS_SCALE = expecting('autoscaling', 'v1', 'Scale')

const answerScale: Stage = (exchange) => ({
  ...exchange,
  response: { code: 200, body: scaleOf((exchange.object ?? exchange.old)!, exchange.served) },
})

/** A CRD's specReplicasPath may point to an unset field. */
const hasReplicas: Stage = (exchange) => {
  const path = exchange.served.custom?.subresources?.scale?.specReplicasPath
  if (path === undefined || atPath(exchange.old!, path) !== undefined) return exchange
  return internalError(`the spec replicas field ${JSON.stringify(path)} does not exist`)
}

type Patched = { readonly draft: unknown } | Status

function patchedScale({ request, old, served }: Exchange): Patched {
  const scale = scaleOf(old!, served)
  if (request.patchType === 'merge') return { draft: mergePatch(scale, request.body) }
  if (request.patchType === 'json') {
    const draft = jsonPatch(scale, request.body as readonly Operation[])
    return draft === undefined ? rejected() : { draft }
  }
  const draft = strategicMerge(scale, request.body as Draft, AS_SCALE.type)
  return isPatchMistake(draft) ? failure(draft.code, '', draft.mistake) : { draft }
}

const patchScale: Stage = (exchange) => {
  const patched = patchedScale(exchange)
  if (isStatus(patched)) return patched
  const { object, error } = decode(patched.draft, AS_SCALE.type, 'Warn')
  if (error === undefined) return { ...exchange, body: object }
  const text = patchedText(patched.draft as Draft, AS_SCALE.type, exchange.request.body ?? {})
  return invalid({ group: '', kind: '' }, '', [invalidField('patch', text, error)])
}

const checkScale: Stage = (exchange) => {
  const { metadata, spec } = bodyOf<Scale>(exchange)
  const name = exchange.request.name ?? ''
  if (metadata?.name !== name)
    return badRequest(`the name of the object (${metadata?.name}) does not match the name on the URL (${name})`)
  const replicas = spec?.replicas ?? 0
  if (replicas >= 0) return exchange
  const problem = invalidField('spec.replicas', replicas, 'must be greater than or equal to 0')
  return invalid({ group: 'autoscaling', kind: 'Scale' }, name, [problem])
}

/** Copies the Scale's replicas into the object's spec. */
const rescaled: Stage = (exchange, _server, at) => {
  const scale = bodyOf<Scale>(exchange)
  const old = exchange.old!
  const { uid, resourceVersion } = scale.metadata
  const { specReplicasPath: path } = pathsOf(exchange.served)
  const to = scale.spec?.replicas ?? 0
  const object = withMetadata(withPath(old, path, to), {
    uid: uid || old.metadata.uid,
    resourceVersion: resourceVersion || old.metadata.resourceVersion,
  })
  return { ...exchange, object, owners: ownersAfter(exchange, { from: countAt(old, path), to, path }, at.now) }
}

/** An object without managedFields stays untracked. */
function ownersAfter({ old, request, served }: Exchange, scaling: Scaling, now: Millis): Exchange['owners'] {
  const { managedFields } = old!.metadata
  const entries = managedFields && spelledOut(managedFields, old!, shapeOf(served))
  return entries && ownersAfterScaling(entries, scaling, managerOfWrite(request, served), timestamp(now))
}

const update: Stage = (exchange, server, at) => run(UPDATING, exchange, server, at)

/** Applies to the parent object, so ownership uses the parent's paths. */
const applyScale: Stage = (exchange, server, at) => {
  const config = (exchange.request.body ?? {}) as Scale & Draft
  const { apiVersion, kind } = exchange.old!
  const bare = { apiVersion, kind, metadata: config.metadata } as KubeObject
  const body = withPath(bare, pathsOf(exchange.served).specReplicasPath, config.spec?.replicas ?? 0)
  const applied = apply({ ...exchange, request: { ...exchange.request, body: body as unknown as Draft } }, server, at)
  if (isStatus(applied)) return inScaleTerms(applied, apiVersion)
  return { ...applied, object: applied.body as unknown as KubeObject, request: exchange.request }
}

const inScaleTerms = (status: Status, apiVersion: string): Status =>
  JSON.parse(JSON.stringify(status).replaceAll(`using ${apiVersion}`, 'using autoscaling/v1')) as Status

const patchOrApply: Stage = (exchange, server, at) =>
  exchange.request.patchType === 'apply'
    ? run([applyScale, update, answerScale], exchange, server, at)
    : run([patchScale, checkScale, rescaled, update, answerScale], exchange, server, at)

export const scale: Door = {
  subresource: 'scale',
  plans: {
    get: [authorize, understand, find, hasReplicas, answerScale],
    update: [authorize, understand, checkOptions, readAs(AS_SCALE), checkScale, find, rescaled, update, answerScale],
    patch: [authorize, understand, checkOptions, find, patchOrApply],
  },
}
