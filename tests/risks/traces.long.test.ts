import { join } from 'node:path'
import { beforeAll, expect, test } from 'vitest'
import { readTraces } from '../../cli/risks/traces/read-traces.ts'
import { matchService } from '../../engine/check/app-model/traces/match-services.ts'
import { isGivenPath, withPaths } from '../../engine/check/app-model/traces/traced-paths.ts'
import { readManifests } from '../../engine/check/load/files/read-manifests.ts'
import { indexManifests } from '../../engine/check/model/objects/inventory.ts'
import type { RiskReport } from '../../engine/check/model/risks/risk-report.ts'
import type { TracedCall, TracedService } from '../../engine/check/model/risks/traces.ts'
import { checkFiles } from '../helpers/check-files.ts'
import { risksIn } from './fixtures.ts'

const server = (name: string, port: number, more = '', namespace = 'default') => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}, namespace: ${namespace}}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      containers:
        - {name: main, image: 'ghcr.io/acme/${name}:1', ports: [{containerPort: ${port}}], ${more}}
---
apiVersion: v1
kind: Service
metadata: {name: ${name}, namespace: ${namespace}}
spec: {selector: {app: ${name}}, ports: [{port: ${port}}]}
---`

const probe = (field: string, path: string, port: number) => `${field}Probe: {httpGet: {path: ${path}, port: ${port}}}`

const APP = [
  server('web', 8080, `env: [{name: OTEL_SERVICE_NAME, value: storefront}], ${probe('readiness', '/ready', 8080)}`),
  server('cart', 8081, probe('readiness', '/healthz', 8081)),
  server('redis', 6379),
].join('')

const path = (key: string, requests: number, ...calls: Partial<TracedCall>[]) => ({
  path: key,
  requests,
  probeRequests: 0,
  latency: 5,
  calls: calls.map((call) => ({ perRequest: 1, isOptional: false, ...call })),
})

let report: RiskReport
const containerOf = (name: string) => report.model.workloads.find((one) => one.name === name)!.containers[0]

beforeAll(async () => {
  const recorded = await readTraces([join(import.meta.dirname, '../../cli/risks/traces/testdata/shop.jsonl')])
  const [cart, web] = recorded.services
  const byAddress = path('/list', 2, { scheme: 'http', port: 1, callee: { service: 0, path: '/carts/*' } })
  const pay = path('/pay', 1, { scheme: 'https', host: 'pay.example' }, { host: 'redis.prod.svc.cluster.local' })
  const callBack = path('/notify', 1, { scheme: 'http', host: 'web', port: 8080 })
  const services = [
    { ...cart, paths: [...cart.paths, callBack] },
    { ...web, paths: [...web.paths, byAddress, pay] },
    { name: 'billing', paths: [] },
  ]
  const traces = { ...recorded, services }
  // These tests are about the model, so no experiment is performed.
  const executor = { results: () => [] }
  report = (await risksIn({ 'app.yaml': APP }, { traces, executor })).report
}, 60_000)

test('the calls and the latency of each traced path are in the image rule, also for a probe', () => {
  expect(containerOf('cart').rule.paths).toMatchObject({
    '/healthz': { calls: ['redis:6379'], latency: expect.stringMatching(/^[\d.]+ms$/) },
    '/carts/*': { calls: [{ url: 'redis:6379', perRequest: 2 }] },
  })
  expect(containerOf('web').rule.paths).toMatchObject({
    '/orders/*': { calls: ['http://cart:8081/carts/*'] },
    '/list': { calls: ['http://cart:8081/carts/*'] },
    '/pay': { calls: ['https://pay.example/', 'redis:6379'] },
  })
  expect(report.model.calls).toContainEqual(
    expect.objectContaining({ from: 'Deployment default/cart', to: 'Deployment default/redis', origin: 'traces' }),
  )
})

test('a path stays unknown if it has no spans, or if one of its calls is left out', () => {
  expect(containerOf('cart').knownFields).toEqual(['paths./carts/*', 'paths./healthz'])
  expect(containerOf('web').knownFields).not.toContain('paths./ready')
  expect(report.model.notes.join('\n')).toMatch(/services of the traces: billing\..*\n.*web to ads, cart to web\./)
})

test('the rate of users, without probes, is used and asked about', () => {
  const sources = report.model.setup.traffic.filter(({ name }) => String(name).startsWith('web'))
  expect(sources.map(({ url }) => url)).toEqual(['/orders/*', '/list', '/pay'].map((one) => `http://web:8080${one}`))
  expect(report.model.questions).toEqual([
    { text: expect.stringContaining('only a sample'), answer: expect.stringContaining('url: "http://web:8080/list"') },
  ])
  expect(JSON.stringify(report)).not.toContain('SECRET')
})

test('no request fails in a Check of the model', async () => {
  const always = report.model.setup.traffic.map(({ name }) => `failedRequests('${name}') == 0`).join(' && ')
  const spec = { manifests: ['app.yaml'], ...report.model.setup, duration: '20s', expect: [{ always }] }
  const check = JSON.stringify({ apiVersion: 'kubefold/v1', kind: 'Check', metadata: { name: 'model' }, spec })
  const result = await checkFiles({ 'app.yaml': APP, 'check.yaml': check }, 'check.yaml', '--runs', '1')
  expect(result.checks[0].expectations, JSON.stringify(result.checks[0])).toMatchObject([{ verdict: 'held' }])
})

test("the user's paths and latency outrank those of traces", () => {
  const container = { name: 'main', rule: {}, knownFields: ['paths./api/*', 'request'] }
  expect(['/api/a', '/a'].map((key) => isGivenPath(container, key))).toEqual([true, false])
  const { rule } = withPaths(container, [{ traced: path('/a', 1), calls: [], isComplete: true }])
  expect(rule).toEqual({ paths: { '/*': {}, '/a': {} } })
})

test.each<[Partial<TracedService>, string | undefined]>([
  [{ name: 'CartService' }, 'default/cart'],
  [{ name: 'storefront', namespace: 'prod' }, 'default/web'],
  [{ name: 'cart', workloadName: 'redis' }, 'default/redis'],
  [{ name: 'cart', workloadName: 'other' }, undefined],
  [{ name: 'api', namespace: 'b' }, 'b/api'],
  [{ name: 'api', namespace: 'c' }, undefined],
  [{ name: 'api' }, undefined],
  [{ name: 'api.b' }, 'b/api'],
  [{ name: 'api.b.svc.cluster.local' }, 'b/api'],
  [{ name: 'api.c' }, undefined],
  [{ name: 'cart.prod' }, 'default/cart'],
  [{ name: 'cart.worker', namespace: 'prod' }, undefined],
  [{ name: 'search.default' }, 'default/search-v1'],
  [{ name: 'reviews.default' }, undefined],
  [{ name: 'reviews.default', workloadName: 'reviews-v2' }, 'default/reviews-v2'],
])('the service %j is the workload %s', (service, expected) => {
  const versions = ['search-v1', 'reviews-v1', 'reviews-v2'].map((name) => server(name, 80).replace(/-v\d}/g, '}'))
  const { manifests } = readManifests(
    APP + versions.join('') + server('api', 80, '', 'a') + server('api', 80, '', 'b'),
    'app.yaml',
  )
  const workload = matchService({ name: '', paths: [], ...service }, indexManifests(manifests))?.workload
  expect(workload && `${workload.namespace}/${workload.name}`).toBe(expected)
})
