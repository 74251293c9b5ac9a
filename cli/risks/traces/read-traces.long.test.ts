import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterAll, expect, test } from 'vitest'
import { lowerLimit } from '../../../tests/helpers/limits.ts'
import { InconclusiveError } from '../../arguments/command.ts'
import { readTraces } from './read-traces.ts'
import { routeOfTemplate, routeOfUrl } from './routes.ts'
import { countSpans, SPANS } from './span-limit.ts'

const RECORDED = readFileSync(join(import.meta.dirname, 'testdata/shop.jsonl'), 'utf8')
const LINES = RECORDED.trim().split('\n')
const folder = mkdtempSync(join(tmpdir(), 'traces-'))
afterAll(() => rmSync(folder, { recursive: true }))

function read(...contents: (string | Buffer)[]) {
  const paths = contents.map((_, index) => join(folder, `${index}.json`))
  for (const [index, path] of paths.entries()) writeFileSync(path, contents[index])
  return readTraces(paths)
}

type Tags = Record<string, unknown>
const tagsOf = (tags: Tags) => Object.entries(tags).map(([key, value]) => ({ key, value }))

/** Times are in milliseconds. */
const span = (id: string, parent: string, kind: string, tags: Tags, [start, end] = [0, 100], processID = 'p1') => ({
  traceID: 'a1',
  spanID: id,
  references: parent ? [{ refType: 'CHILD_OF', traceID: 'a1', spanID: parent }] : [],
  startTime: start * 1000,
  duration: (end - start) * 1000,
  tags: tagsOf({ 'span.kind': kind, ...tags }),
  processID,
})

const processes = {
  p1: { serviceName: ' a ', tags: tagsOf({ 'k8s.pod.name': 'web-7d4b9c6f5-x2x9z' }) },
  p2: { serviceName: 'b\u001b[2J<i>' },
}
const jaeger = (...spans: object[]) => JSON.stringify({ data: [{ traceID: 'a1', spans, processes }] })
const ROOT = span('1', '', 'server', { 'http.route': '/' })
const pathWith = async (...spans: object[]) => (await read(jaeger(ROOT, ...spans))).services[0].paths[0]

test('a recording of the SDK gives the calls of each path, and nothing else of its spans', async () => {
  const summary = await read(RECORDED)
  const redis = { host: 'redis', port: 6379, isOptional: false }
  expect(summary.services).toMatchObject([
    {
      name: 'cart-api',
      namespace: 'default',
      workloadName: 'cart',
      paths: [
        { path: '/carts/*', requests: 3, calls: [{ ...redis, perRequest: 2 }] },
        { path: '/healthz', probeRequests: 1, calls: [{ ...redis, perRequest: 1 }] },
      ],
    },
    {
      name: 'storefront',
      paths: [
        {
          path: '/orders/*',
          calls: [
            { host: 'ads', isOptional: true },
            { host: 'cart', port: 8081, callee: { service: 0, path: '/carts/*' }, perRequest: 1, isOptional: false },
          ],
        },
        { path: '/healthz', calls: [] },
      ],
    },
  ])
  expect(JSON.stringify(summary)).not.toMatch(/SECRET|48151623|9f1c2b7e|127\.0/i)
})

test('the order, the files, the layout and the encoding make no difference', async () => {
  const expected = await read(RECORDED)
  const documents = LINES.map((line) => JSON.parse(line))
  const resourceSpans = documents
    .flatMap((document) => document.resourceSpans)
    .map(({ resource, scopeSpans }) => ({ scopeSpans, resource }))
  expect(await read(...LINES.toReversed(), RECORDED)).toEqual(expected)
  expect(await read(JSON.stringify({ resourceSpans }, null, 2))).toEqual(expected)
  expect(await read(JSON.stringify(documents))).toEqual(expected)
  expect(await read(`\ufeff{"resourceLogs":[]}\r\n\r\n${LINES.join('\r\n')}`)).toEqual(expected)
  expect(await read(Buffer.from(`\ufeff${RECORDED}`, 'utf16le'))).toEqual(expected)
})

test.each([
  [
    { 'http.method': 'GET', 'http.url': 'https://u:p@pay.example/k/1?q' },
    { scheme: 'https', host: 'pay.example' },
  ],
  [
    { 'rpc.system': 'grpc', 'net.peer.name': 'cart', 'net.peer.port': 7070 },
    { scheme: 'http', host: 'cart', port: 7070 },
  ],
  [
    { 'db.system': 'mysql', 'db.connection_string': 'mysql://u:p@db:3306/x' },
    { host: 'db', port: 3306 },
  ],
  [{ 'db.system.name': 'redis', 'server.address': '10.0.0.7' }, { host: 'redis' }],
  [
    { 'messaging.system': 'kafka', 'server.address': 'broker:9092' },
    { host: 'broker', port: 9092 },
  ],
])('the address of a call: %j', async (tags, address) => {
  const { calls } = await pathWith(span('2', '1', 'client', tags))
  expect(calls).toEqual([{ ...address, perRequest: 1, isOptional: false }])
})

test.each([{ 'rpc.service': 'shop.Cart', 'rpc.method': 'Get' }, { 'rpc.method': 'shop.Cart/Get' }])(
  "Jaeger's export of a gRPC call: %j",
  async (tags) => {
    const call = span('2', '1', 'client', { 'rpc.system': 'grpc' })
    const { services } = await read(jaeger(span('3', '2', 'server', tags, [0, 5], 'p2'), call, ROOT))
    expect(services).toMatchObject([
      { workloadName: 'web', paths: [{ calls: [{ callee: { service: 1, path: '/shop.Cart/Get' } }] }] },
      { name: 'b__2J_i_' },
    ])
  },
)

const GET = { 'http.method': 'GET', 'server.address': 'api' }

test('the latency leaves out overlapping calls once, and a wrapped call counts once', async () => {
  const calls = [span('2', '1', 'client', GET, [10, 50]), span('3', '1', 'client', GET, [30, 70])]
  const path = await pathWith(...calls, span('4', '3', 'client', GET, [30, 70]))
  expect(path).toMatchObject({ latency: 40, calls: [{ perRequest: 2 }] })
})

test('a call is optional only if a request did without it', async () => {
  const failed = span('2', '1', 'client', { ...GET, error: true })
  const isOptional = async (...spans: object[]) => (await pathWith(...spans)).calls[0].isOptional
  expect(await isOptional(failed)).toBe(true)
  expect(await isOptional(span('2', '1', 'client', GET, [90, 200]))).toBe(true)
  expect(await isOptional(failed, span('3', '1', 'client', GET))).toBe(false)
  expect(await isOptional(span('2', '1', 'client', { ...GET, error: true, 'http.status_code': 404 }))).toBe(false)
  expect(await isOptional(failed, span('1', '', 'server', { 'http.status_code': 500 }))).toBe(false)
})

test('the calls of a consumer, and of spans that are their own ancestors, belong to no request', async () => {
  const cycle = [span('4', '5', 'client', GET), span('5', '4', 'internal', {})]
  expect((await pathWith(span('2', '1', 'consumer', {}), span('3', '2', 'client', GET), ...cycle)).calls).toEqual([])
})

test('rare paths, and rare words of URLs, share one entry', async () => {
  const routes = Array.from({ length: 99 }, (_, index) =>
    span(`b${index}`, '', 'server', { 'http.route': `/a${index}` }),
  )
  const probe = span('2', '', 'server', { 'http.target': '/z/check?full', 'http.user_agent': 'kube-probe/1.30' })
  const { services } = await read(jaeger(...routes, probe, span('3', '', 'server', { 'url.path': '/Alice' })))
  expect(services[0].paths.map(({ path }) => path)).toHaveLength(31)
  expect(services[0].paths.map(({ path }) => path)).toContain('/z/check')
  const rare = await read(jaeger(span('3', '', 'server', { 'url.path': '/alice' })))
  expect(rare.services[0].paths).toMatchObject([{ path: '*' }])
})

test('a path keeps no ID', () => {
  const urls = ['/', '/api/v1/users/alice/cart', 'http://u:p@web/a;jsessionid=1', '/x7Kq', '/actuator/health/liveness']
  expect(urls.map((url) => routeOfUrl(url).path)).toEqual(['/', '/api/v1/users/*', '/a', '*', urls[4]])
  const templates = ['/users/:id/cart', 'users/{id}', '/users/<int:id>', '/users/42']
  expect(templates.map((one) => routeOfTemplate(one).path)).toEqual(['/users/*/cart', ...Array(3).fill('/users/*')])
})

test.each([
  ['text', `${LINES[0]}\n{"a" "SECRET"}`, /0\.json:2: this is not valid JSON(?!.*SECRET)/],
  ['a cut line', `${LINES[0]}\n${LINES[1].slice(0, 200)}`, /0\.json:2: the file ends in the middle/],
  ['no ID', `\n\n${LINES[0].replace('"spanId"', '"id"')}`, /0\.json:3: "spanId" of a span is missing/],
  ['an unknown kind', LINES[0].replace(/"kind":\d/, '"kind":"n/a"'), /0\.json:1: "kind" of a span/],
  ['a date', jaeger({ ...ROOT, startTime: '2026-01-01' }), /0\.json:1: "startTime" of a span/],
  ['metrics', '{"resourceMetrics":[]}', /0\.json: the file has no spans/],
  ['nothing', '', /has no spans/],
  ['gzip', gzipSync(RECORDED), /compressed/],
  ['protobuf', Buffer.from([0, 0, 1, 7, 10]), /format: json/],
  ['deep nesting', '['.repeat(1000), /levels of nesting/],
])('bad input: %s', (_, content, message) => expect(read(content)).rejects.toThrow(message))

test('a file that cannot be read', async () => {
  await expect(readTraces([join(folder, 'none')])).rejects.toThrow('it does not exist')
  await expect(readTraces([folder])).rejects.toThrow('it is a folder')
})

test("the forms of Tempo's API and of Grafana's export are read", async () => {
  const kinds = ['', 'INTERNAL', 'SERVER', 'CLIENT']
  const asTempo = (key, value) => {
    if (/^(trace|span|parentSpan)Id$/.test(key)) return Buffer.from(value, 'hex').toString('base64')
    return key === 'kind' ? `SPAN_KIND_${kinds[value]}` : value
  }
  const batches = LINES.flatMap((line) => JSON.parse(line, asTempo).resourceSpans)
  const version2 = { trace: { resourceSpans: batches }, metrics: {} }
  const older = batches.map(({ resource, scopeSpans }) => ({ resource, instrumentationLibrarySpans: scopeSpans }))
  const expected = await read(RECORDED)
  for (const document of [{ batches }, [{ batches: older }], version2, [version2]])
    expect(await read(JSON.stringify(document))).toEqual(expected)
})

test('an error of a database makes it optional only if there was no connection', async () => {
  const query = span('2', '1', 'client', { 'db.system': 'redis', error: true })
  const logs = [{ fields: tagsOf({ 'exception.message': 'connect ECONNREFUSED' }) }]
  expect((await pathWith(query)).calls).toMatchObject([{ isOptional: false }])
  expect((await pathWith({ ...query, logs })).calls).toMatchObject([{ isOptional: true }])
})

test("Istio's sidecars name their workloads, and do not repeat what the programs record", async () => {
  const sidecar = (name: string) => ({
    ...GET,
    'istio.canonical_service': name,
    node_id: `sidecar~10.1.2.3~${name}-v2-7d4b9c6f5-x2x9z.shop~shop.svc.cluster.local`,
  })
  const call = [span('2', '1', 'client', GET), span('3', '2', 'client', sidecar('web'))]
  const spans = [ROOT, ...call, span('4', '3', 'server', sidecar('api'))]
  const caller = { name: 'a', paths: [{ calls: [{ perRequest: 1, callee: { service: 1 } }] }] }
  expect((await read(jaeger(...spans))).services).toMatchObject([
    caller,
    { name: 'api.shop', namespace: 'shop', workloadName: 'api-v2' },
  ])
  const program = span('5', '4', 'server', {}, [0, 5], 'p2')
  expect((await read(jaeger(...spans, program))).services).toMatchObject([caller, { name: 'b__2J_i_' }])
})

test('too many spans are refused before any file is parsed', async () => {
  lowerLimit(SPANS, 2)
  const two = jaeger(ROOT, span('2', '1', 'client', GET))
  const third = jaeger(span('3', '', 'server', {}))
  expect((await read(two)).spans).toBe(2)
  await expect(read(`]${two}`, third)).rejects.toThrow(/1\.json: .*limit of 2 spans/)
  await expect(read(`]${RECORDED}`)).rejects.toThrow('limit of 2 spans')
  await expect(read(two, Buffer.from(`\ufeff${third}`, 'utf16le'))).rejects.toThrow('limit of 2 spans')
})

test('a span at the boundary of two chunks counts once', async () => {
  const path = join(folder, 'keys.json')
  writeFileSync(path, '"endTimeUnixNano": "startTime":'.repeat(70_000))
  expect(await countSpans(path, Infinity)).toBe(140_000)
})

test('reading ends at the deadline', () =>
  expect(readTraces([join(import.meta.dirname, 'testdata/shop.jsonl')], 0)).rejects.toThrow(InconclusiveError))
