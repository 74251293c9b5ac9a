import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { imageRule } from '../config/images-schema.ts'
import { trafficSource } from '../config/traffic-schema.ts'
import { writtenRule, writtenSource } from '../schema/written-settings.ts'
import { app, modelOf, objectOf } from './fixtures.ts'

const urlsOf = ({ setup }) => setup.traffic.map(({ url }) => url)
const containerOf = ({ workloads }, name) => workloads.find((one) => one.name === name).containers[0]
const callsOf = (model, name) => containerOf(model, name).rule.paths?.['/*'].calls
const probe = (path) => ({ readinessProbe: { httpGet: { path, port: 80 } } })

function ingress(name, host, path, annotations = {}) {
  const backend = { service: { name, port: { number: 80 } } }
  const rules = [{ host, http: { paths: [{ path, pathType: 'ImplementationSpecific', backend }] } }]
  return objectOf('networking.k8s.io/v1', 'Ingress', name, { metadata: { name, annotations }, spec: { rules } })
}

test('each way in gets a source, and so does a Service that no request reaches', () => {
  const gatewayApi = (kind, spec) => objectOf('gateway.networking.k8s.io/v1', kind, 'edge', { spec })
  const webhook = { name: 'a.example.com', sideEffects: 'None', admissionReviewVersions: ['v1'] }
  const model = modelOf([
    ...app('shop', { env: { API_URL: 'http://api', OTEL_ENDPOINT: 'http://spans:4317' } }),
    ingress('shop', '*.shop.example', '/cart'),
    ...app('routed'),
    gatewayApi('Gateway', { gatewayClassName: 'edge', listeners: [{ name: 'http', port: 80, protocol: 'HTTP' }] }),
    gatewayApi('HTTPRoute', {
      parentRefs: [{ name: 'edge' }],
      hostnames: ['b.example'],
      rules: [{ backendRefs: [{ name: 'routed', port: 80 }] }],
    }),
    ...app('api'),
    ...app('spans', { port: 4317 }),
    ...app('edge', { service: { type: 'LoadBalancer' } }),
    ...app('raw', { port: 9000, service: { type: 'NodePort' } }),
    ...app('queue', { port: 5672, service: { clusterIP: 'None' } }),
    ...app('worker', { env: { AMQP_URL: 'amqp://queue' }, service: false }),
    ...app('gauges', { service: { ports: [{ name: 'metrics', port: 80 }] } }),
    ...app('hook', { port: 443 }),
    objectOf('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'hook', {
      webhooks: [{ ...webhook, clientConfig: { service: { name: 'hook', namespace: 'default' } } }],
    }),
  ])
  expect(model.entryPoints.map(({ type, name }) => `${type} ${name}`)).toEqual([
    'ingress www.shop.example/cart',
    'gateway b.example',
    'load-balancer edge',
    'node-port raw',
    'service queue',
    'webhook a.example.com',
  ])
  expect(urlsOf(model)).toEqual([
    'http://www.shop.example/cart',
    'http://b.example/',
    'http://edge/',
    'raw:9000',
    'queue:5672',
  ])
  expect([callsOf(model, 'shop'), model.notes]).toEqual([['http://api/'], []])
})

test('the name, the protocol and the number of a port give its URL, and an Ingress its scheme', () => {
  const served = (name, port) => app(name, { service: { ports: [{ targetPort: 80, ...port }] } })
  const secure = ingress('tls', 'c.example', '/c')
  const model = modelOf([
    ...served('rpc', { port: 8080, name: 'grpc' }),
    ...served('named', { port: 9000, name: 'web-ui' }),
    ...served('secure', { port: 443 }),
    ...served('declared', { port: 80, name: 'http', appProtocol: 'https' }),
    ...served('other', { port: 81 }),
    ingress('other', 'a.example', '/'),
    ...app('tls'),
    { ...secure, spec: { ...secure.spec, tls: [{ hosts: ['c.example'] }] } },
  ])
  expect(urlsOf(model)).toEqual([
    'https://c.example/c',
    'rpc:8080',
    'http://named:9000/',
    'https://secure/',
    'https://declared:80/',
    'other:81',
  ])
})

test('calls that would fail, loop or show a Secret are left out, and no probe calls anything', () => {
  const fromSecret = { name: 'DB_URL', valueFrom: { secretKeyRef: { name: 'db', key: 'url' } } }
  const model = modelOf([
    ...app('back', {
      env: { WEB_URL: 'http://web', DB_HOST: 'localhost:5432' },
      sidecars: [{ name: 'proxy', image: 'acme/proxy:1', args: ['--port=5432'] }],
    }),
    ...app('web', {
      env: { BACK_URL: 'http://back', OFF_URL: 'http://off' },
      container: probe('/'),
      service: { type: 'LoadBalancer' },
    }),
    ...app('off', { replicas: 0 }),
    ...app('private', { container: { env: [fromSecret] } }),
    objectOf('v1', 'Secret', 'db', { stringData: { url: 'postgres://hidden.example.com:5432/a' } }),
    ...app('typo', { container: { image: 'ngnix' } }),
  ])
  expect(containerOf(model, 'web').rule.paths).toEqual({ '/*': { calls: ['http://back/'] }, '/': {} })
  expect(callsOf(model, 'back')).toEqual(['localhost:5432'])
  expect(urlsOf(model)).toEqual(['http://web/request', 'http://private/'])
  expect(JSON.stringify(model)).not.toContain('hidden')
  expect(model.notes).toEqual([
    expect.stringContaining('No traffic is sent to typo'),
    expect.stringMatching(/from web to off:80 .* fail even/),
    expect.stringMatching(/from back to web:80 .* cycle/),
    expect.stringContaining('Secrets give to private'),
  ])
})

test('nginx keeps its model if one request makes all of its calls, and an auth-url is a call', () => {
  const nginx = (name, location) => [
    ...app(name, {
      container: { image: 'nginx:1.27', volumeMounts: [{ name: 'conf', mountPath: '/etc/nginx/conf.d' }] },
      pod: { volumes: [{ name: 'conf', configMap: { name } }] },
    }),
    objectOf('v1', 'ConfigMap', name, {
      data: {
        'default.conf': `upstream pool {\n server api:80;\n}\nserver {\n listen 80;\n location ${location} {\n proxy_pass http://pool;\n }\n}`,
      },
    }),
  ]
  const model = modelOf([
    ...nginx('whole', '/'),
    ...nginx('part', '/api'),
    ...app('api'),
    ...app('auth'),
    ...app('wiki'),
    ingress('wiki', 'wiki.example', '/', {
      'nginx.ingress.kubernetes.io/auth-url': 'http://auth.default.svc.cluster.local/check',
    }),
  ])
  expect(model.calls.map(({ from, to }) => `${from} ${to}`.replaceAll('Deployment default/', ''))).toEqual([
    'wiki auth',
    'whole api',
    'part api',
  ])
  expect(containerOf(model, 'whole')).toMatchObject({ isModelled: true, rule: { keepsData: false } })
  expect(callsOf(model, 'part')).toEqual(['http://api/'])
  expect(urlsOf(model)).toEqual(['http://wiki/', 'http://whole/', 'http://part/'])
  expect(model.notes).toEqual([expect.stringMatching(/wiki.example were sent straight to its Service.*auth-url/)])
})

test('workloads that share a ConfigMap of addresses do not all call each other', () => {
  const container = { envFrom: [{ configMapRef: { name: 'all' } }] }
  const model = modelOf([
    objectOf('v1', 'ConfigMap', 'all', { data: { A_URL: 'http://a', B_URL: 'http://b', DB_HOST: 'db' } }),
    ...app('a', { container }),
    ...app('b', { container }),
    ...app('web', { container, service: { type: 'NodePort' } }),
    ...app('db', { port: 5432 }),
  ])
  expect(['web', 'a', 'b'].map((name) => callsOf(model, name))).toEqual([
    ['http://a/', 'http://b/', 'db:5432'],
    ['db:5432'],
    ['db:5432'],
  ])
})

test('stores and quorums come from products, volumes and the rules of the Config', () => {
  const mounted = (mountPath, volume, container = {}) => ({
    container: { volumeMounts: [{ name: 'v', mountPath }], ...container },
    pod: { volumes: [{ name: 'v', ...volume }] },
    service: false,
  })
  const postgres = { image: 'postgres:16', env: [{ name: 'POSTGRES_PASSWORD', value: 'a' }] }
  const model = modelOf(
    [
      ...app('orders', mounted('/var/lib/postgresql/data', { emptyDir: {} }, postgres)),
      ...app('hidden', mounted('/var/lib/postgresql', { hostPath: { path: '/a' } }, postgres)),
      ...app('photos', mounted('/srv/uploads', { emptyDir: {} })),
      ...app('scratch', mounted('/tmp/data', { emptyDir: {} })),
      ...app('ledger', { ...mounted('/l', { hostPath: { path: '/l' } }), replicas: 2 }),
      ...app('etcd', { kind: 'StatefulSet', replicas: 3, service: false }),
      ...app('etcd-exporter', { replicas: 3, service: false }),
      ...app('pgbouncer', { port: 5432, service: false }),
      ...app('redis', { service: false }),
    ],
    'images: [{match: acme/ledger, keepsData: /l/db, needsQuorum: true}, {match: acme/redis, keepsData: false}]',
  )
  expect(
    model.stores.map(({ container, directory, medium, isGuess }) => [container, directory, medium, isGuess]),
  ).toEqual([
    ['orders', '/var/lib/postgresql/data', 'emptyDir', false],
    ['hidden', '/var/lib/postgresql/data', 'container', false],
    ['photos', '/srv/uploads', 'emptyDir', true],
    ['ledger', '/l/db', 'hostPath', false],
    ['etcd', '/data', 'container', true],
  ])
  expect(model.quorums).toMatchObject([
    { workload: 'Deployment default/ledger', members: 2, needed: 2, isGuess: false },
    { workload: 'StatefulSet default/etcd', members: 3, needed: 2, isGuess: true },
  ])
})

test("the Config's rules keep their effect, and its traffic replaces the inferred sources", () => {
  const env = { DB_HOST: 'db' }
  const model = modelOf(
    [
      ...app('web', { env, container: probe('/ready') }),
      ...app('api', { env }),
      ...app('db', { port: 5432 }),
      ...app('slow'),
    ],
    `images:
- {match: acme/web, startup: 20s}
- {match: acme/web, paths: {/ready: {calls: ['db:5432']}}}
- {match: acme/api, paths: {/v1: {}}}
- {match: acme/slow, concurrency: 1, queue: 5, request: {latency: 1s}}
traffic:
- {name: shop, url: 'http://web/', rate: 50/s, timeout: 2s}
- {name: gone, url: 'http://gone/', rate: 1/s}
- {name: slow, url: 'http://slow/', rate: 5/s}`,
  )
  expect(containerOf(model, 'web')).toMatchObject({
    rule: { startup: '20s', paths: { '/*': { calls: ['db:5432'] }, '/ready': { calls: ['db:5432'] } } },
    knownFields: ['startup', 'paths./ready'],
  })
  expect(callsOf(model, 'api')).toBeUndefined()
  expect(model.setup.traffic).toEqual([{ name: 'shop', url: 'http://web/', rate: '50/s', timeout: '2s' }])
  expect(model.entryPoints).toMatchObject([{ name: 'web', source: 'shop', workload: 'Deployment default/web' }])
  expect(model.notes).toEqual([expect.stringContaining('http://gone/'), expect.stringContaining('http://slow/')])
})

test('odd manifests give a model', () => {
  const model = modelOf([
    ...app('bare', { pod: { containers: undefined } }),
    ...app('invalid', { container: { image: 'A:' } }),
    ...app('web', { env: { A_URL: 'http://invalid', B_URL: 'http://bare:81' }, container: { volumeMounts: [] } }),
    objectOf('networking.k8s.io/v1', 'Ingress', 'empty', { spec: { rules: [{}] } }),
    objectOf('admissionregistration.k8s.io/v1', 'MutatingWebhookConfiguration', 'empty', { webhooks: [null, {}] }),
  ])
  expect(urlsOf(model)).toEqual(['http://web/'])
})

test('a rule and a source read back as they were', () => {
  const call = { url: 'db:5432', timeout: '1500ms', backoff: '1m', keepAlive: { connections: 2, maxAge: '90s' } }
  const rule = imageRule.parse({
    match: 'a',
    startup: { from: '5s', to: '2m' },
    onSigterm: { drainAfter: '5s' },
    memory: '300M',
    cpu: '50m',
    warmup: { duration: '1m', factor: 5 },
    request: { cpu: '0.2ms', memory: '10Ki' },
    paths: { '/': { latency: '0s', calls: ['a:1', call, { url: 'b:1', keepAlive: true }] } },
  })
  expect(imageRule.parse(writtenRule(rule))).toEqual(rule)
  const source = trafficSource.parse({ name: 'a', url: 'a:1', rate: '5/h', endpointDelay: '15s' })
  expect(trafficSource.parse(writtenSource(source))).toEqual(source)
})

test.each([
  ['IfNotPresent', undefined],
  ['Never', ['http://api/']],
])('a rule for calls does not make an image run that no registry has: pull policy %s', (imagePullPolicy, calls) => {
  const container = { image: 'storefront:1', imagePullPolicy }
  const model = modelOf([...app('shop', { container, env: { API_URL: 'http://api' } }), ...app('api')])
  expect(callsOf(model, 'shop')).toEqual(calls)
  expect(urlsOf(model)).toEqual([calls ? 'http://shop/' : 'http://api/'])
})
