/**
 * Validating and mutating admission webhooks. Calls are served by simulated Pods, or by the host application.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/{generic,validating,mutating}
 * Left out, for webhooks in simulated Pods: certificate chain verification (any caBundle is accepted); the latency of
 * calls for requests from the scheduler and the kubelets.
 */

import { cel } from '../../../api/expressions/lazy.ts'
import type { Expression } from '../../../api/expressions/policy.ts'
import type { Operation } from '../../../api/json-patch.ts'
import type { Draft, KubeObject, ResourceName } from '../../../api/object.ts'
import type { ServedKind } from '../../../api/schema.ts'
import { failure, isStatus, type Status } from '../../../api/status.ts'
import type { MutatingWebhook, Service, ValidatingWebhook, WebhookClientConfig } from '../../../api/types.generated.ts'
import { getObject, listObjects, type Store } from '../../../etcd/store.ts'
import { textOfBase64 } from '../../../std/base64.ts'
import { memoize } from '../../../std/cache.ts'
import { randomUid } from '../../../std/draw.ts'
import { stringifyJson } from '../../../std/int64.ts'
import { parsePlainJson } from '../../../std/json.ts'
import { type Millis, seconds } from '../../../std/time.ts'
import { type RequestContext, withWarnings } from '../../request-context.ts'
import { deadlineError, spendTime } from '../../request-timer.ts'
import type { ServerContext } from '../../server.ts'
import { forbidden, internalError } from '../../status-errors.ts'
import type { ProxyResponse } from '../../subresources/proxy.ts'
import { applyAdmissionPatch, withMutatedObject } from './apply-mutation.ts'
import { type AdmissionAttributes, admissionAttributesOf, buildAdmissionRequest, displayNameOf } from './attributes.ts'
import { activationFor, evaluateMatchConditions } from './cel-activation.ts'
import { matchedVersion } from './match.ts'

export type Webhook = ValidatingWebhook & Partial<MutatingWebhook>

type Configuration = KubeObject & { readonly webhooks?: readonly Webhook[] }

export function webhooksIn(store: Store, which: 'validating' | 'mutating'): readonly Webhook[] {
  const resource: ResourceName = `${which}webhookconfigurations.admissionregistration.k8s.io`
  return (listObjects(store, resource) as readonly Configuration[]).flatMap(({ webhooks = [] }) => webhooks)
}

const conditionsFor = memoize(({ matchConditions }: Webhook): readonly Expression[] =>
  cel().compileMatchConditions(matchConditions, ''),
)

type WebhookTarget = Pick<Webhook, 'clientConfig' | 'timeoutSeconds'>

/** A serialized AdmissionReview or ConversionReview. */
export interface Review {
  readonly phase: 'mutating' | 'validating' | 'conversion'
  /** Identifies the call within its request. It changes if an earlier answer is no longer valid. */
  readonly key: string
  readonly uid: string
  readonly body: string
}

export interface WebhookCall extends Review {
  /** Absent for a webhook that is configured by URL. */
  readonly service?: Service
  readonly url: string
  readonly timeoutSeconds: number
  readonly caBundle?: string | undefined
}

interface WebhookFailure {
  readonly problem: string
  readonly after?: Millis
  /** The cause is a limit of kubefold. A real API server might have reached the webhook. */
  readonly isNotCalled?: true
}

/** `uid` is set if the host made the call, and is the one that it sent. */
export type WebhookResult = (ProxyResponse | WebhookFailure) & { readonly uid?: string }

const urlOf = ({ url, service }: WebhookClientConfig): string =>
  url ?? `https://${service!.name}.${service!.namespace}.svc:${service!.port ?? 443}${service!.path ?? ''}`

const ONLY_IN_CLUSTER = 'kubefold calls webhooks outside the cluster only for the clients of kubefold serve'

/** The dial error for a URL that nothing in the simulation serves. */
function dialErrorFor(url: string): string {
  const [, host = '', port = '443'] = /^https:\/\/(\[[^\]]*\]|[^:/]+)(?::(\d+))?/.exec(url) ?? []
  return /^[\d.]+$|^\[/.test(host)
    ? `dial tcp ${host}:${port}: connect: connection refused`
    : `dial tcp: lookup ${host}: no such host (${ONLY_IN_CLUSTER})`
}

const UNTRUSTED = 'tls: failed to verify certificate: x509: certificate signed by unknown authority'

/** The reason why the API server cannot turn a Service port into an address; undefined if it can. */
function resolutionError({ metadata, spec = {} }: Service, port: number): string | undefined {
  if (spec.type === 'ExternalName') return dialErrorFor(`https://${spec.externalName}:${port}`)
  if (spec.clusterIP === 'None') return 'cannot route to service with ClusterIP "None"'
  if (spec.ports?.some((one) => one.port === port)) return undefined
  return `no service port ${port} found for service ${JSON.stringify(metadata.name)}`
}

function callService(
  { service: reference }: WebhookClientConfig,
  call: WebhookCall,
  store: Store,
  at: ServerContext,
): WebhookResult {
  const { namespace, name, port = 443 } = reference!
  const service = getObject(store, 'services', `${namespace}/${name}`) as Service | undefined
  if (!service) return { problem: `service ${JSON.stringify(name)} not found` }
  const problem = resolutionError(service, port)
  if (problem) return { problem }
  const result = at.call?.('webhook', { ...call, service }) as WebhookResult | undefined
  return result ?? { problem: `dial tcp ${service.spec?.clusterIP}:${port}: connect: connection refused` }
}

/** Fails the call if there is no caBundle or it takes longer than the timeout. */
function checkTlsAndTimeout(
  result: WebhookResult,
  { clientConfig, timeoutSeconds = 10 }: WebhookTarget,
): WebhookResult {
  if (result.uid !== undefined) return result
  if (!('problem' in result) && !clientConfig.caBundle) return { problem: UNTRUSTED }
  const timeout = seconds(timeoutSeconds)
  return (result.after ?? 0) > timeout ? { problem: 'context deadline exceeded', after: timeout } : result
}

/** Calls a webhook and adds the time that the call takes to the request's timer. */
export function postToWebhook(webhook: WebhookTarget, review: Review, store: Store, at: ServerContext): WebhookResult {
  const { clientConfig, timeoutSeconds = 10 } = webhook
  const url = `${urlOf(clientConfig)}?timeout=${timeoutSeconds}s`
  const call: WebhookCall = { ...review, url, timeoutSeconds, caBundle: clientConfig.caBundle }
  const raw = clientConfig.service
    ? callService(clientConfig, call, store, at)
    : ((at.call?.('webhook', call) as WebhookResult | undefined) ?? { problem: dialErrorFor(url), isNotCalled: true })
  const result = checkTlsAndTimeout(raw, webhook)
  spendTime(at.timer, result.after ?? 0)
  return 'problem' in result ? { ...result, problem: `Post "${url}": ${result.problem}` } : result
}

interface AdmissionResponse {
  readonly uid?: string
  readonly allowed?: boolean
  readonly status?: Partial<Status>
  readonly warnings?: readonly string[]
  readonly patch?: string
  readonly patchType?: string
}

/** A call error or invalid response, which is subject to failurePolicy. */
interface CallError {
  readonly fault: string
  readonly warning?: string
}

const fault = (text: string): CallError => ({ fault: text })
const callFailed = (text: string): CallError => fault(`failed to call webhook: ${text}`)

const CODES: Readonly<Record<number, string>> = {
  400: 'the server rejected our request for an unknown reason',
  401: 'the server has asked for the client to provide credentials',
  404: 'the server could not find the requested resource',
}

export const messageForResponse = ({ code }: ProxyResponse): string =>
  CODES[code] ??
  (code >= 500
    ? 'an error on the server ("unknown") has prevented the request from succeeding'
    : `the server responded with the status code ${code} but did not return more information`)

const NO_KIND =
  `couldn't get version/kind; json parse error: json: cannot unmarshal string into Go value of type ` +
  'struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }'

export const tryParseJson = (text: string): Draft | undefined => parsePlainJson(text) as Draft | undefined

/** The first version of the webhook's list that the API server speaks. */
export const reviewVersionOf = (versions: readonly string[]): string =>
  versions.find((version) => version === 'v1' || version === 'v1beta1') ?? 'v1'

const VERSION = 'admission.k8s.io/v1'

function decodeReview(result: WebhookResult): Draft | CallError {
  if ('problem' in result) return callFailed(result.problem)
  const { code, body } = result
  if (code < 200 || code > 299) return callFailed(messageForResponse(result))
  if (body === '') return callFailed(`0-length response with status code: ${code} and content type: application/json`)
  const review = tryParseJson(body)
  if (typeof review !== 'object' || review === null) return callFailed(NO_KIND)
  if (review.apiVersion === VERSION) return review
  const version = String(review.apiVersion ?? '').split('/')[1] ?? ''
  return callFailed(`converting (${version}.AdmissionReview) to (v1.AdmissionReview): unknown conversion`)
}

function verifyAdmissionResponse(
  admissionResponse: AdmissionResponse | undefined,
  uid: string,
  mayPatch: boolean,
): string | undefined {
  if (!admissionResponse) return 'webhook response was absent'
  if (admissionResponse.uid !== uid)
    return `expected response.uid="${uid}", got ${JSON.stringify(admissionResponse.uid ?? '')}`
  if (!mayPatch && admissionResponse.patch) return 'validating webhook may not return response.patch'
  if (!mayPatch && admissionResponse.patchType) return 'validating webhook may not return response.patchType'
  if (admissionResponse.patch && !admissionResponse.patchType)
    return 'webhook returned response.patch but not response.patchType'
  if (admissionResponse.patchType && !admissionResponse.patch)
    return 'webhook returned response.patchType but not response.patch'
  return undefined
}

interface WebhookInvocation {
  readonly webhook: Webhook
  readonly attributes: AdmissionAttributes
  readonly version: ServedKind
  readonly mayPatch: boolean
}

function skippedWarning({ name, clientConfig }: Webhook, { problem, uid }: WebhookFailure & WebhookResult): string {
  const cause = uid === undefined ? `${clientConfig.url} is outside the cluster, and ${ONLY_IN_CLUSTER}` : problem
  return `webhook "${name}" was not called, and its failurePolicy Ignore admits the request: ${cause}`
}

function sendReview(
  { webhook, attributes: attrs, version, mayPatch }: WebhookInvocation,
  at: ServerContext,
): AdmissionResponse | CallError {
  const { store, key, resource, request } = attrs.exchange
  const uid = randomUid(
    at.draw,
    'review',
    webhook.name,
    resource.name,
    key ?? request.name ?? '',
    store.revision,
    at.now,
  )
  const review = {
    kind: 'AdmissionReview',
    apiVersion: VERSION,
    request: { uid, ...buildAdmissionRequest(attrs, version) },
  }
  const phase = mayPatch ? 'mutating' : 'validating'
  // As upstream, a webhook is called again if the stored object has changed in the meantime.
  const stored = attrs.exchange.old?.metadata.resourceVersion ?? ''
  const callKey = [phase, webhook.name, resource.name, key, attrs.subresource, stored].join(' ')
  const posted = postToWebhook(webhook, { phase, key: callKey, uid, body: stringifyJson(review) }, store, at)
  if ('problem' in posted && posted.isNotCalled)
    return { ...callFailed(posted.problem), warning: skippedWarning(webhook, posted) }
  const result = decodeReview(posted)
  if ('fault' in result) return result
  const admissionResponse = result.response as AdmissionResponse | undefined
  const invalid = verifyAdmissionResponse(admissionResponse, posted.uid ?? uid, mayPatch)
  return invalid === undefined ? admissionResponse! : fault(`received invalid webhook response: ${invalid}`)
}

/** A denial uses the webhook's message and status code, if it provides them. */
function deniedStatus({ name }: Webhook, { status = {} }: AdmissionResponse): Status {
  const { message, reason, code } = status
  const explanation = message || reason
  const how = explanation ? `denied the request: ${explanation}` : 'denied the request without explanation'
  return {
    ...failure(code && code >= 400 ? code : 400, reason && message ? reason : '', `admission webhook "${name}" ${how}`),
  }
}

/** The matched version, undefined if the webhook does not match, or an error from its match conditions. */
function versionFor(webhook: Webhook, attrs: AdmissionAttributes): ServedKind | Status | undefined {
  // Unlike a policy binding, a webhook without rules matches no request.
  const version = webhook.rules ? matchedVersion(webhook, attrs) : undefined
  if (!version || !webhook.matchConditions?.length) return version
  const matches = evaluateMatchConditions(conditionsFor(webhook), activationFor(attrs, version))
  if (typeof matches === 'boolean') return matches ? version : undefined
  return webhook.failurePolicy === 'Ignore'
    ? undefined
    : forbidden(attrs.exchange.resource, displayNameOf(attrs), matches)
}

function applyResponsePatch(
  attrs: AdmissionAttributes,
  { patch = '' }: AdmissionResponse,
): RequestContext | Status | CallError {
  const operations = tryParseJson(textOfBase64(patch)) as readonly Operation[] | undefined
  const begins = textOfBase64(patch).replace(/^\{/, '')[0]
  if (!operations)
    return fault(
      `received undecodable patch in webhook response: invalid character '${begins}' looking for beginning of object key string`,
    )
  const object = applyAdmissionPatch(attrs.object!, operations)
  return typeof object === 'string' ? internalError(object) : withMutatedObject(attrs, object, 'Ignore')
}

const isFault = (value: object): value is CallError => 'fault' in value

/** Calls a webhook if it matches, and applies its patch, warnings or denial. */
export function runWebhook(
  ctx: RequestContext,
  webhook: Webhook,
  mayPatch: boolean,
  at: ServerContext,
): RequestContext | Status {
  const attrs = admissionAttributesOf(ctx)
  const version = versionFor(webhook, attrs)
  if (!version || isStatus(version)) return version ?? ctx
  const admissionResponse = sendReview({ webhook, attributes: attrs, version, mayPatch }, at)
  const timedOut = deadlineError(at.timer)
  if (timedOut) return timedOut
  const after = isFault(admissionResponse) ? admissionResponse : applyResponse(ctx, webhook, attrs, admissionResponse)
  if (!isFault(after)) return after
  if (webhook.failurePolicy === 'Ignore') return after.warning ? withWarnings(ctx, [after.warning]) : ctx
  return internalError(`failed calling webhook "${webhook.name}": ${after.fault}`)
}

function applyResponse(
  ctx: RequestContext,
  webhook: Webhook,
  attrs: AdmissionAttributes,
  admissionResponse: AdmissionResponse,
): RequestContext | Status | CallError {
  const after = withWarnings(ctx, admissionResponse.warnings ?? [])
  if (!admissionResponse.allowed) return { ...after, refused: deniedStatus(webhook, admissionResponse) }
  return admissionResponse.patch ? applyResponsePatch({ ...attrs, exchange: after }, admissionResponse) : after
}
