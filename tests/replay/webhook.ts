/**
 * A fake of the admission and conversion webhook that the recorder ran. The URL path selects its behavior, and requests
 * are logged until the session reads them.
 */
import type { WebhookCall } from '../../engine/apiserver/admission/policies/webhooks.ts'

interface Review {
  readonly kind: string
  readonly apiVersion: string
  readonly request: { readonly uid: string }
}

export interface Received {
  readonly path: string
  readonly query: Readonly<Record<string, string>>
  readonly review: unknown
}

type Response = Readonly<Record<string, unknown>>

const base64 = (text: string): string => Buffer.from(text).toString('base64')

/** Overrides of the default "allowed" response, by path. */
const RESPONSES: Readonly<Record<string, (argument: string) => Response>> = {
  deny: () => ({ allowed: false }),
  'deny-with-status': () => ({
    allowed: false,
    status: { code: 418, reason: 'Teapot', message: 'I am a teapot' },
  }),
  'deny-message': () => ({ allowed: false, status: { message: 'not today' } }),
  'deny-reason': () => ({ allowed: false, status: { reason: 'Because' } }),
  warn: () => ({ warnings: ['first warning', 'second "warning"', 'x'.repeat(300)] }),
  audit: () => ({ auditAnnotations: { seen: 'yes' } }),
  patch: (argument) => ({
    patchType: 'JSONPatch',
    patch: Buffer.from(argument, 'base64url').toString('base64'),
  }),
  'bad-patch': () => ({ patchType: 'JSONPatch', patch: base64('{nope') }),
  'patch-no-type': () => ({ patch: base64('[]') }),
  'wrong-uid': () => ({ uid: 'other' }),
}

interface Convertible {
  readonly metadata: Readonly<Record<string, unknown>>
  readonly spec?: { readonly size?: number; readonly amount?: { readonly value: number } }
}

interface Conversion {
  readonly uid: string
  readonly desiredAPIVersion: string
  readonly objects: readonly Convertible[]
}

/** Converts between `size` in v1 and `amount.value` in v2. */
function convertObject(object: Convertible, apiVersion: string, isRenamed: boolean): unknown {
  const { size, amount, ...spec } = object.spec ?? {}
  const value = amount?.value ?? size
  const sizeField = value === undefined ? {} : apiVersion.endsWith('/v2') ? { amount: { value } } : { size: value }
  const metadata = isRenamed ? { ...object.metadata, name: 'renamed' } : object.metadata
  return { ...object, apiVersion, metadata, spec: { ...spec, ...sizeField } }
}

function handleConversion(name: string, { uid, desiredAPIVersion, objects }: Conversion): Response {
  if (name === 'convert-fail')
    return { uid, result: { status: 'Failure', message: 'cannot convert this' }, convertedObjects: [] }
  const all = objects.map((object) => convertObject(object, desiredAPIVersion, name === 'convert-rename'))
  return { uid, result: { status: 'Success' }, convertedObjects: name === 'convert-short' ? [] : all }
}

const malformedResponse = (name: string, argument: string, { kind, apiVersion }: Review) =>
  ({
    status: { code: Number(argument), body: 'broken on purpose' },
    'not-json': { code: 200, body: 'hello' },
    empty: { code: 200, body: '' },
    'no-response': { code: 200, body: JSON.stringify({ kind, apiVersion }) },
  })[name]

export function callWebhook({ url, timeoutSeconds, body }: WebhookCall, received: Received[]): unknown {
  const { pathname, searchParams } = new URL(url)
  const [, name = '', argument = ''] = /^\/([^/]*)\/?(.*)$/.exec(pathname)!
  const review = JSON.parse(body) as Review
  received.push({ path: pathname, query: Object.fromEntries(searchParams), review })
  if (name === 'slow' && Number(argument) >= timeoutSeconds) return { problem: 'context deadline exceeded' }
  const response = name.startsWith('convert')
    ? handleConversion(name, review.request as Conversion)
    : { uid: review.request.uid, allowed: true, ...RESPONSES[name]?.(argument) }
  const apiVersion = name === 'old-version' ? 'admission.k8s.io/v1beta1' : review.apiVersion
  const httpResponse = { code: 200, body: JSON.stringify({ kind: review.kind, apiVersion, response }) }
  return {
    headers: { 'Content-Type': 'application/json' },
    ...(malformedResponse(name, argument, review) ?? httpResponse),
  }
}
