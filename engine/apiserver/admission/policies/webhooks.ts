/**
 * Validating and mutating admission webhooks. Calls are served by simulated Pods.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/{generic,validating,mutating}
 * Left out: webhooks outside the cluster (calls fail with an explanation); certificate chain verification (any caBundle
 * is accepted); call latency, except that slow webhooks time out.
 */
import type { Expression } from '../../../api/expressions/policy.ts'
import { conditionsOf } from '../../../api/expressions/policy.ts'
import type { Operation } from '../../../api/json-patch.ts'
import type { Draft, KubeObject, ResourceName } from '../../../api/object.ts'
import type { ServedKind } from '../../../api/schema.ts'
import { failure, isStatus, type Status } from '../../../api/status.ts'
import type { MutatingWebhook, Service, ValidatingWebhook, WebhookClientConfig } from '../../../api/types.generated.ts'
import { getObject, listObjects, type Store } from '../../../etcd/store.ts'
import { textOfBase64 } from '../../../std/base64.ts'
import { randomUid } from '../../../std/draw.ts'
import { remembered } from '../../../std/remembered.ts'
import { seconds } from '../../../std/time.ts'
import { type Exchange, warned } from '../../exchange.ts'
import { forbidden, internalError } from '../../refusals.ts'
import type { AtServer } from '../../server.ts'
import type { ProxyAnswer } from '../../subresources/proxy.ts'
import { targetBehind } from '../../subresources/proxy.ts'
import { conditionsHold, namesFor } from './asked.ts'
import { changedTo, patchedBy } from './changes.ts'
import { matchedVersion } from './match.ts'
import { calledName, requestFor, type Told, toldOf } from './told.ts'

export type Webhook = ValidatingWebhook & Partial<MutatingWebhook>

type Configuration = KubeObject & { readonly webhooks?: readonly Webhook[] }

export function webhooksIn(store: Store, which: 'validating' | 'mutating'): readonly Webhook[] {
  const resource: ResourceName = `${which}webhookconfigurations.admissionregistration.k8s.io`
  return (listObjects(store, resource) as readonly Configuration[]).flatMap(({ webhooks = [] }) => webhooks)
}

const conditionsFor = remembered(({ matchConditions }: Webhook): readonly Expression[] =>
  conditionsOf(matchConditions, ''),
)

type Called = Pick<Webhook, 'clientConfig' | 'timeoutSeconds'>

/** A call to a webhook configured by URL. */
export interface WebhookQuestion {
  readonly url: string
  readonly timeoutSeconds: number
  readonly body: string
}

type Answer = ProxyAnswer | { readonly problem: string }

const urlOf = ({ url, service }: WebhookClientConfig): string =>
  url ?? `https://${service!.name}.${service!.namespace}.svc:${service!.port ?? 443}${service!.path ?? ''}`

/** The dial error for a URL that nothing in the simulation serves. */
function silence(url: string): string {
  const [, host = '', port = '443'] = /^https:\/\/(\[[^\]]*\]|[^:/]+)(?::(\d+))?/.exec(url) ?? []
  return /^[\d.]+$|^\[/.test(host)
    ? `dial tcp ${host}:${port}: connect: connection refused`
    : `dial tcp: lookup ${host}: no such host (kubefold calls only in-cluster webhooks: use a Service or an IP address)`
}

const UNTRUSTED = 'tls: failed to verify certificate: x509: certificate signed by unknown authority'

function askService(
  { clientConfig: { service } }: Called,
  url: string,
  body: string,
  store: Store,
  at: AtServer,
): Answer {
  const { namespace, name, port = 443 } = service!
  const found = getObject(store, 'services', `${namespace}/${name}`) as Service | undefined
  if (!found) return { problem: `service ${JSON.stringify(name)} not found` }
  const target = targetBehind(store, found, String(port), at)
  const refused = { problem: `dial tcp ${found.spec?.clusterIP}:${port}: connect: connection refused` }
  if (isStatus(target)) return refused
  const path = url.replace(/^https:\/\/[^/?]*/, '')
  const headers = [['Content-Type', 'application/json']] as const
  const request = { scheme: 'https', port: String(port), path, asked: path, method: 'POST', headers, body }
  const answer = at.call?.('proxy', { namespace, ...target, request }) as ProxyAnswer | Status | undefined
  return !answer || isStatus(answer) ? refused : answer
}

/** Fails the call if there is no caBundle or the response exceeds the timeout. */
function heard(answer: Answer, { clientConfig, timeoutSeconds = 10 }: Called): Answer {
  if ('problem' in answer) return answer
  if (!clientConfig.caBundle) return { problem: UNTRUSTED }
  return (answer.after ?? 0) > seconds(timeoutSeconds) ? { problem: 'context deadline exceeded' } : answer
}

export function callOf(webhook: Called, body: string, store: Store, at: AtServer): Answer {
  const { clientConfig, timeoutSeconds = 10 } = webhook
  const url = `${urlOf(clientConfig)}?timeout=${timeoutSeconds}s`
  const question: WebhookQuestion = { url, timeoutSeconds, body }
  const asked = clientConfig.service
    ? askService(webhook, url, body, store, at)
    : ((at.call?.('webhook', question) as Answer | undefined) ?? { problem: silence(url) })
  const answer = heard(asked, webhook)
  return 'problem' in answer ? { problem: `Post "${url}": ${answer.problem}` } : answer
}

interface Reviewed {
  readonly uid?: string
  readonly allowed?: boolean
  readonly status?: Partial<Status>
  readonly warnings?: readonly string[]
  readonly patch?: string
  readonly patchType?: string
}

/** A call error or invalid response, which is subject to failurePolicy. */
interface Fault {
  readonly fault: string
}

const fault = (text: string): Fault => ({ fault: text })
const notCalled = (text: string): Fault => fault(`failed to call webhook: ${text}`)

const CODES: Readonly<Record<number, string>> = {
  400: 'the server rejected our request for an unknown reason',
  401: 'the server has asked for the client to provide credentials',
  404: 'the server could not find the requested resource',
}

export const codeProblem = (code: number): string =>
  CODES[code] ??
  (code >= 500
    ? 'an error on the server ("unknown") has prevented the request from succeeding'
    : `the server responded with the status code ${code} but did not return more information`)

const NO_KIND =
  `couldn't get version/kind; json parse error: json: cannot unmarshal string into Go value of type ` +
  'struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }'

export function parsed(text: string): Draft | undefined {
  try {
    return JSON.parse(text) as Draft
  } catch {
    return undefined
  }
}

const VERSION = 'admission.k8s.io/v1'

function reviewIn(answer: Answer): Draft | Fault {
  if ('problem' in answer) return notCalled(answer.problem)
  const { code, body } = answer
  if (code < 200 || code > 299) return notCalled(codeProblem(code))
  if (body === '') return notCalled(`0-length response with status code: ${code} and content type: application/json`)
  const review = parsed(body)
  if (typeof review !== 'object' || review === null) return notCalled(NO_KIND)
  if (review.apiVersion === VERSION) return review
  const version = String(review.apiVersion ?? '').split('/')[1] ?? ''
  return notCalled(`converting (${version}.AdmissionReview) to (v1.AdmissionReview): unknown conversion`)
}

function wrongWith(reviewed: Reviewed | undefined, uid: string, mayPatch: boolean): string | undefined {
  if (!reviewed) return 'webhook response was absent'
  if (reviewed.uid !== uid) return `expected response.uid="${uid}", got ${JSON.stringify(reviewed.uid ?? '')}`
  if (!mayPatch && reviewed.patch) return 'validating webhook may not return response.patch'
  if (!mayPatch && reviewed.patchType) return 'validating webhook may not return response.patchType'
  if (reviewed.patch && !reviewed.patchType) return 'webhook returned response.patch but not response.patchType'
  if (reviewed.patchType && !reviewed.patch) return 'webhook returned response.patchType but not response.patch'
  return undefined
}

interface Asked {
  readonly webhook: Webhook
  readonly told: Told
  readonly version: ServedKind
  readonly mayPatch: boolean
}

function ask({ webhook, told, version, mayPatch }: Asked, at: AtServer): Reviewed | Fault {
  const { store, key, resource, request } = told.exchange
  const uid = randomUid(
    at.draw,
    'review',
    webhook.name,
    resource.name,
    key ?? request.name ?? '',
    store.revision,
    at.now,
  )
  const review = { kind: 'AdmissionReview', apiVersion: VERSION, request: { uid, ...requestFor(told, version) } }
  const answer = reviewIn(callOf(webhook, JSON.stringify(review), store, at))
  if ('fault' in answer) return answer
  const reviewed = answer.response as Reviewed | undefined
  const wrong = wrongWith(reviewed, uid, mayPatch)
  return wrong === undefined ? reviewed! : fault(`received invalid webhook response: ${wrong}`)
}

/** A denial uses the webhook's message and status code, if it provides them. */
function refusal({ name }: Webhook, { status = {} }: Reviewed): Status {
  const { message, reason, code } = status
  const said = message || reason
  const how = said ? `denied the request: ${said}` : 'denied the request without explanation'
  return {
    ...failure(code && code >= 400 ? code : 400, reason && message ? reason : '', `admission webhook "${name}" ${how}`),
  }
}

/** The matched version, undefined if the webhook does not match, or an error from its match conditions. */
function versionFor(webhook: Webhook, told: Told): ServedKind | Status | undefined {
  // Unlike a policy binding, a webhook without rules matches no request.
  const version = webhook.rules ? matchedVersion(webhook, told) : undefined
  if (!version || !webhook.matchConditions?.length) return version
  const holds = conditionsHold(conditionsFor(webhook), namesFor(told, version))
  if (typeof holds === 'boolean') return holds ? version : undefined
  return webhook.failurePolicy === 'Ignore' ? undefined : forbidden(told.exchange.resource, calledName(told), holds)
}

function patched(told: Told, { patch = '' }: Reviewed): Exchange | Status | Fault {
  const operations = parsed(textOfBase64(patch)) as readonly Operation[] | undefined
  const begins = textOfBase64(patch).replace(/^\{/, '')[0]
  if (!operations)
    return fault(
      `received undecodable patch in webhook response: invalid character '${begins}' looking for beginning of object key string`,
    )
  const object = patchedBy(told.object!, operations)
  return typeof object === 'string' ? internalError(object) : changedTo(told, object, 'Ignore')
}

const isFault = (value: object): value is Fault => 'fault' in value

/** Calls a webhook if it matches, and applies its patch, warnings or denial. */
export function askedWebhook(exchange: Exchange, webhook: Webhook, mayPatch: boolean, at: AtServer): Exchange | Status {
  const told = toldOf(exchange)
  const version = versionFor(webhook, told)
  if (!version || isStatus(version)) return version ?? exchange
  const reviewed = ask({ webhook, told, version, mayPatch }, at)
  const after = isFault(reviewed) ? reviewed : answered(exchange, webhook, told, reviewed)
  if (!isFault(after)) return after
  if (webhook.failurePolicy === 'Ignore') return exchange
  return internalError(`failed calling webhook "${webhook.name}": ${after.fault}`)
}

function answered(exchange: Exchange, webhook: Webhook, told: Told, reviewed: Reviewed): Exchange | Status | Fault {
  const after = warned(exchange, reviewed.warnings ?? [])
  if (!reviewed.allowed) return { ...after, refused: refusal(webhook, reviewed) }
  return reviewed.patch ? patched({ ...told, exchange: after }, reviewed) : after
}
