/** Tests webhooks on the host: a real HTTPS server on loopback answers the calls of a served cluster. */
import { once } from 'node:events'
import type { IncomingMessage } from 'node:http'
import { createServer, type Server as HttpsServer, request } from 'node:https'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest'
import type { KubeObject } from '../../engine/api/object.ts'
import { presetWorld } from '../../engine/cluster/presets/presets.ts'
import { type Certificates, generateCertificates } from './certificates.ts'
import { type Server, startServer } from './server.ts'
import { newWebhookClient } from './webhooks-client.ts'
import '../../engine/parts/index.ts'

type Item = KubeObject & { readonly spec: Record<string, unknown> }

interface Review {
  readonly uid: string
  readonly dryRun: boolean
  readonly operation: string
  readonly object: Item
  readonly objects: readonly Item[]
  readonly desiredAPIVersion: string
}

let certificates: Certificates
let cluster: Server
let webhook: HttpsServer
let answers: Record<string, (review: Review) => object | Promise<object>> = {}
let received: (Review & { readonly path: string })[] = []

const base64 = (value: string): string => Buffer.from(value).toString('base64')
const urlOf = (path: string, host = '127.0.0.1'): string =>
  `https://${host}:${(webhook.address() as AddressInfo).port}/${path}`
const clientConfig = (path: string) => ({ url: urlOf(path), caBundle: base64(certificates.authority.cert) })

beforeAll(async () => {
  certificates = await generateCertificates()
  cluster = await startServer(presetWorld('one-node', 1)!, { certificates, speed: 20 })
  webhook = createServer(certificates.server, async (incoming, outgoing) => {
    const path = incoming.url!.slice(1).split('?')[0]!
    if (path === 'moved') return void outgoing.writeHead(307, { Location: urlOf('allow') }).end()
    const { request: review, ...type } = JSON.parse(await text(incoming))
    received.push({ ...review, path })
    const response = { uid: review.uid, allowed: true, ...(await answers[path]?.(review)) }
    outgoing.setHeader('Content-Type', 'application/json').end(JSON.stringify({ ...type, response }))
  })
  await new Promise<void>((resolve) => webhook.listen(0, '127.0.0.1', resolve))
}, 60_000)

afterAll(async () => {
  await cluster.close()
  webhook.close().closeAllConnections()
})

const open = (method: string, path: string, body?: object) =>
  new Promise<IncomingMessage>((resolve, reject) => {
    const headers = { 'Content-Type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json' }
    const options = { method, headers, ca: certificates.authority.cert, ...certificates.administrator }
    request(cluster.url + path, options, resolve)
      .on('error', reject)
      .end(body && JSON.stringify(body))
  })

async function send(method: string, path: string, body?: object) {
  const response = await open(method, path, body)
  return { code: response.statusCode, warning: response.headers.warning, body: JSON.parse(await text(response)) }
}

const configurations = (type: string): string =>
  `/apis/admissionregistration.k8s.io/v1/${type.toLowerCase()}webhookconfigurations`

async function register(type: 'Mutating' | 'Validating', resource: string, hooks: Record<string, object>) {
  const webhooks = Object.entries(hooks).map(([path, settings]) => ({
    name: `${path}.example.com`,
    clientConfig: clientConfig(path),
    rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['*'], resources: [resource] }],
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
    ...settings,
  }))
  expect((await send('POST', configurations(type), { metadata: { generateName: 'c-' }, webhooks })).code).toBe(201)
}

afterEach(async () => {
  for (const type of ['Mutating', 'Validating']) await send('DELETE', configurations(type))
  answers = {}
  received = []
})

const MAPS = '/api/v1/namespaces/default/configmaps'
const createMap = (query = '') => send('POST', MAPS + query, { metadata: { generateName: 'm-' } })
const paths = (): readonly string[] => received.map(({ path }) => path)
const adding = (path: string, value: unknown) => () => ({
  patchType: 'JSONPatch',
  patch: base64(JSON.stringify([{ op: 'add', path, value }])),
})

test('patches, reinvokes, warns and validates, with one call each', async () => {
  await register('Mutating', 'configmaps', { first: { reinvocationPolicy: 'IfNeeded' }, second: {} })
  await register('Validating', 'configmaps', { check: {} })
  answers = { second: adding('/data', { a: 'b' }), check: () => ({ warnings: ['careful'] }) }
  const { body, warning } = await createMap('?dryRun=All')
  expect([body.data, warning]).toEqual([{ a: 'b' }, '299 - "careful"'])
  expect(paths()).toEqual(['first', 'second', 'first', 'check'])
  expect(new Set(received.map(({ uid }) => uid)).size).toBe(4)
  expect(received.every(({ dryRun }) => dryRun)).toBe(true)
  expect((await send('GET', `${MAPS}/${body.metadata.name}`)).code).toBe(404)
})

test('empty segments are removed from the path of a URL', async () => {
  await register('Validating', 'configmaps', { check: { clientConfig: clientConfig('/check/') } })
  expect((await createMap()).code).toBe(201)
  expect(paths()).toEqual(['check'])
})

test('an ExternalName Service leads to the host, under the same rule as a URL', async () => {
  const { port } = webhook.address() as AddressInfo
  const services = '/api/v1/namespaces/default/services'
  const spec = { type: 'ExternalName', externalName: '127.0.0.1' }
  await send('POST', services, { metadata: { name: 'hook' }, spec })
  const { caBundle } = clientConfig('')
  const through = (name: string) => ({ caBundle, service: { namespace: 'default', name, port, path: '/check' } })
  await register('Validating', 'configmaps', { check: { clientConfig: through('hook') } })
  expect((await createMap()).body.message).toMatch(/certificate is valid for .*, not hook.default.svc$/)

  const client = newWebhookClient({ resolveWebhookHost: async (host) => [host === 'near' ? '127.0.0.1' : '192.0.2.1'] })
  const body = JSON.stringify({ request: { uid: '1' } })
  const call = {
    key: '',
    phase: 'validating',
    url: urlOf('check', 'localhost'),
    body,
    timeoutSeconds: 10,
    caBundle,
  } as const
  expect(await client.call({ ...call, externalName: 'near' })).toMatchObject({ code: 200 })
  expect(await client.call({ ...call, externalName: 'far' })).toMatchObject({ isNotCalled: true })
  client.close()
})

test('a warning may have any characters', async () => {
  await register('Validating', 'configmaps', { check: {} })
  answers = { check: () => ({ warnings: ['注意'] }) }
  const { code, warning } = await createMap()
  expect([code, Buffer.from(warning!, 'latin1').toString()]).toEqual([201, '299 - "注意"'])
})

test('a denial holds under failurePolicy Ignore', async () => {
  await register('Validating', 'configmaps', { deny: { failurePolicy: 'Ignore' } })
  answers = { deny: () => ({ allowed: false, status: { code: 403, message: 'no' } }) }
  const { code, body } = await createMap()
  expect([code, body.message]).toEqual([403, 'admission webhook "deny.example.com" denied the request: no'])
})

test('validating webhooks run in parallel, and see the name and UID that are stored', async () => {
  await register('Validating', 'configmaps', { one: {}, two: {} })
  const wait = () => vi.waitFor(() => expect(received).toHaveLength(6), 5000).then(() => ({}))
  answers = { one: wait, two: wait }
  const stored = await Promise.all([createMap(), createMap(), createMap()])
  const identity = ({ metadata }: KubeObject): string => `${metadata.name} ${metadata.uid}`
  expect(new Set(received.map(({ object }) => identity(object)))).toEqual(
    new Set(stored.map(({ body }) => identity(body))),
  )
})

test('a webhook can call the API server, and is asked again if the object changed meanwhile', async () => {
  const path = `${MAPS}/${(await createMap()).body.metadata.name}`
  await register('Validating', 'configmaps', { back: {} })
  answers = { back: async () => (received.length === 1 ? send('PATCH', path, { data: { inner: '1' } }) : {}) }
  expect((await send('PATCH', path, { data: { outer: '1' } })).body.data).toEqual({ inner: '1', outer: '1' })
  expect(received).toHaveLength(3)
})

test("a ReplicaSet's Pods and the Events about them pass through webhooks", async () => {
  const rules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }]
  await register('Mutating', 'pods', { inject: { rules } })
  await register('Validating', 'events', { event: {} })
  answers = { inject: adding('/metadata/labels/injected', 'yes') }
  const template = { metadata: { labels: { app: 'a' } }, spec: { containers: [{ name: 'a', image: 'nginx' }] } }
  const spec = { replicas: 3, selector: { matchLabels: { app: 'a' } }, template }
  const sets = '/apis/apps/v1/namespaces/default/replicasets'
  await send('POST', sets, { metadata: { name: 'a' }, spec })
  await vi.waitFor(async () => expect((await send('GET', `${sets}/a`)).body.status.readyReplicas).toBe(3), 20_000)
  const listed = async (path: string) => (await send('GET', `/api/v1/namespaces/default/${path}`)).body.items
  expect(await listed('pods?labelSelector=injected')).toHaveLength(3)
  expect(paths().filter((path) => path === 'inject')).toHaveLength(3)
  expect(await listed('events?fieldSelector=reason=SuccessfulCreate')).toHaveLength(3)
  expect(received.filter(({ object }) => 'reason' in object && object.reason === 'SuccessfulCreate')).toHaveLength(3)
}, 30_000)

test('gets, lists and watches are converted, and a list with one review', async () => {
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
  const versions = ['v1', 'v2'].map((name) => ({ name, served: true, storage: name === 'v1', schema }))
  const webhook = { clientConfig: clientConfig('convert'), conversionReviewVersions: ['v1'] }
  const names = { plural: 'toys', kind: 'Toy' }
  const spec = { group: 'a.io', scope: 'Cluster', names, versions, conversion: { strategy: 'Webhook', webhook } }
  answers.convert = ({ objects, desiredAPIVersion: apiVersion }) => ({
    result: { status: 'Success' },
    convertedObjects: objects.map((object) => ({ ...object, apiVersion, spec: { in: apiVersion } })),
  })
  await send('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
    metadata: { name: 'toys.a.io' },
    spec,
  })
  await vi.waitFor(async () => expect((await send('GET', '/apis/a.io/v1/toys')).code).toBe(200), 5000)
  const create = (name: string) =>
    send('POST', '/apis/a.io/v2/toys', { apiVersion: 'a.io/v2', kind: 'Toy', metadata: { name } })
  await Promise.all([create('a'), create('b')])
  expect((await send('GET', '/apis/a.io/v1/toys/a')).body.spec).toEqual({ in: 'a.io/v1' })
  received = []
  const { items, metadata } = (await send('GET', '/apis/a.io/v2/toys')).body
  expect(items.map((item: Item) => item.spec.in)).toEqual(['a.io/v2', 'a.io/v2'])
  expect(received.map(({ objects }) => objects.length)).toEqual([2])
  const watch = await open('GET', `/apis/a.io/v2/toys?watch=1&resourceVersion=${metadata.resourceVersion}`)
  const [[event]] = await Promise.all([once(watch, 'data'), create('c')])
  watch.destroy()
  expect(JSON.parse(event)).toMatchObject({ type: 'ADDED', object: { spec: { in: 'a.io/v2' } } })
})

test('a mutating webhook for */* can deny a delete, with details', async () => {
  const path = `${MAPS}/${(await createMap()).body.metadata.name}`
  await register('Mutating', '*/*', { keep: {} })
  const status = { code: 422, reason: 'Invalid', details: { causes: [{ field: 'data' }] } }
  answers = { keep: ({ operation }) => ({ allowed: operation !== 'DELETE', status }) }
  expect((await send('DELETE', path)).body).toMatchObject(status)
})

test.each([
  ['slow', () => ({ timeoutSeconds: 1 }), 'slow?timeout=1s": context deadline exceeded'],
  ['untrusted', () => ({ clientConfig: { url: urlOf('a') } }), 'x509: certificate signed by unknown authority'],
  ['moved', () => ({}), 'kubefold follows no redirects'],
])('a call that fails (%s) is subject to failurePolicy', async (path, settings, message) => {
  await register('Validating', 'configmaps', { [path]: settings() })
  answers = { slow: () => new Promise(() => {}) }
  const { code, body } = await createMap()
  expect(code).toBe(500)
  expect(body.message).toContain(`failed calling webhook "${path}.example.com": failed to call webhook: Post "https`)
  expect(body.message).toContain(message)
})

test('only the loopback addresses of a name are used, and its certificate must match', async () => {
  const call = (addresses: readonly string[]) => {
    const client = newWebhookClient({ resolveWebhookHost: async () => addresses })
    const target = { ...clientConfig(''), url: urlOf('a', 'hook.test') }
    return client.call({ ...target, key: '', phase: 'validating', body: '', timeoutSeconds: 5 }).finally(client.close)
  }
  // The value is not an IP address, so nothing could be sent to it even if the check were broken.
  expect(await call(['remote'])).toMatchObject({
    isNotCalled: true,
    problem: expect.stringContaining('hook.test resolves to remote, which is not a loopback address'),
  })
  expect(await call(['remote', '127.0.0.1'])).toMatchObject({
    problem: expect.stringMatching(/valid for .*, not hook.test$/),
  })
})
