import { expect, test } from 'vitest'
import { workload } from '../../../../tests/diagnosis/manifests.ts'
import { simulatedIn } from '../../../../tests/diagnosis/worlds.ts'
import { observeMemoryOverloads, withMemoryOverload } from './queued-memory.ts'
import { causesOfSources, observeRequestCauses, requestCausesFrom, requestStagesOf } from './request-causes.ts'
import { endpointDelayBefore, hangsOptionalCalls, workloadLoadOf } from './workload-load.ts'

const WEB = 'Deployment default/web'
const DB = 'Deployment default/db'
const SATURATED = { reason: 'cpu-saturated', subject: WEB }
const deploy = (name, flags = '') =>
  `kubectl create deployment ${name} --image=acme/${name} --port=80 ${flags} && kubectl expose deployment ${name}`
const LIMITED = [deploy('web', '--replicas=2'), 'kubectl set resources deployment web --limits=cpu=500m']

function underTraffic(images, commands, source) {
  const start = (running) => running.startTraffic({ name: 'shop', url: 'http://web/', timeout: '2s', ...source })
  return simulatedIn({ nodes: 2, images }, ...commands, 60, start, 10)
}

const costing = (name, cpu, more = {}) => ({ match: `acme/${name}`, request: { cpu }, ...more })
const calling = (more = {}, call = {}) =>
  costing('web', '1ms', { concurrency: 4, paths: { '/': { calls: [{ url: 'http://db/', ...call }] } }, ...more })

test.each([
  [{}, { hasRetries: false, hasKeepAlive: false, rate: expect.closeTo(400) }],
  [{ retries: 1 }, { hasRetries: true }],
  [{ keepAlive: true }, { hasKeepAlive: true }],
])('the load of two Pods at their CPU limit, with a client that has %j', (source, expected) => {
  const world = underTraffic([costing('web', '5ms')], LIMITED, { rate: 400, ...source })
  const common = {
    pods: 2,
    capacity: expect.closeTo(200, -1),
    otherPods: 0,
    warmingPods: 0,
    isThrottled: true,
    nodeShare: undefined,
    awaited: undefined,
  }
  expect(workloadLoadOf(world, SATURATED)).toMatchObject({ ...common, ...expected })
  expect(workloadLoadOf(world, { reason: 'refused', subject: WEB })).toBeUndefined()
  expect(workloadLoadOf(world, { ...SATURATED, subject: DB })).toBeUndefined()
})

test('a Pod that kept connections do not reach is counted apart', () => {
  const world = simulatedIn(
    { nodes: 2, images: [costing('web', '5ms')] },
    ...LIMITED,
    60,
    (running) => running.startTraffic({ name: 'shop', url: 'http://web/', rate: 400, keepAlive: true }),
    5,
    'kubectl scale deployment web --replicas=3',
    20,
  )
  expect(workloadLoadOf(world, SATURATED)).toMatchObject({ pods: 2, otherPods: 1 })
})

test('a Pod that has its node to itself is not short of a share', () => {
  const world = underTraffic([costing('web', '5ms')], [deploy('web')], { rate: 900 })
  expect(workloadLoadOf(world, SATURATED)).toMatchObject({ pods: 1, isThrottled: false, nodeShare: undefined })
})

test('a Pod beside one that requests most of the CPU gets only a share', () => {
  const images = [costing('web', '5ms'), { match: 'acme/batch', cpu: '2' }]
  const batch = workload(
    'DaemonSet',
    { image: 'acme/batch', resources: { requests: { cpu: '1500m' } } },
    {},
    { selector: { matchLabels: { app: 'batch' } } },
  )
  const apart = {
    ...batch,
    spec: { ...batch.spec, template: { ...batch.spec.template, metadata: { labels: { app: 'batch' } } } },
  }
  const { nodeShare } = workloadLoadOf(underTraffic(images, [deploy('web'), apart], { rate: 400 }), SATURATED)
  expect(nodeShare.millicores).toBeLessThan(1000)
})

test.each([
  ['a dependency without CPU', [calling(), costing('db', '50ms')], { reason: 'cpu-saturated', subject: DB }],
  [
    'nothing, if its own work is slow',
    [calling({ request: { cpu: '1ms', latency: '1s' } }), costing('db', '1ms')],
    undefined,
  ],
])('busy workers wait for %s', (_title, images, awaited) => {
  const world = underTraffic(images, [deploy('web'), deploy('db')], { rate: 200 })
  expect(workloadLoadOf(world, { reason: 'workers-busy', subject: WEB })).toMatchObject({ awaited, isThrottled: false })
})

test.each([
  ['hung', { optional: true }, true],
  ['hung', {}, false],
  ['refused', { optional: true }, false],
])('a server that is %s, with calls that have %j, holds up optional calls: %s', (reason, call, expected) => {
  const { traffic } = underTraffic([calling({}, call), costing('db', '1ms')], [deploy('web'), deploy('db')], {
    rate: 5,
  })
  expect(hangsOptionalCalls(traffic, { reason, subject: DB })).toBe(expected)
  expect(hangsOptionalCalls(traffic, { reason, subject: 'Deployment default/unused' })).toBe(false)
})

test('the causes of a run have the failures and the load of an overload', () => {
  const world = underTraffic([costing('web', '5ms')], LIMITED, { rate: 400 })
  const causes = requestCausesFrom(world.now - 8000)
  observeRequestCauses(causes, world, world.traffic, world.now - 4000)
  observeRequestCauses(causes, world, world.traffic, world.now)
  expect(requestStagesOf(causes, false)).toMatchObject([
    { cause: SATURATED, at: world.now - 8000, until: world.now, load: { pods: 2 }, isOptional: false },
  ])
  expect(requestStagesOf(causes, false)[0].latency).toBeGreaterThan(0)
  expect(requestStagesOf(causesOfSources(causes, ['other']), false)).toEqual([])
})

test.each([
  ['is added to an OOM kill', 400, '1Ki', 'oom-killed', true],
  ['is not added to a crash', 400, '1Ki', 'container-crashed', false],
  ['is not there below the capacity', 10, '1Ki', 'oom-killed', false],
  ['does not matter if requests hold no memory', 400, undefined, 'oom-killed', false],
])('an overload %s', (_title, rate, memory, type, expected) => {
  const world = underTraffic([costing('web', '5ms', { request: { cpu: '5ms', memory } })], LIMITED, { rate })
  const overloads = new Map()
  observeMemoryOverloads(overloads, { ...world, traffic: undefined }, world)
  const podUid = Object.values(world.traffic.graph.servers).find((server) => server.workload === WEB).pod
  expect('overload' in withMemoryOverload({ at: world.now, podUid, change: { type } }, overloads).change).toBe(expected)
})

test.each([
  [[], '', 5000],
  [['Ingress default/shop'], '', 5000],
  [[WEB], '', undefined],
  [[], 'uid', undefined],
])(
  'the delay of a load balancer counts only directly behind its assumed proxy: via %j, Pod %j',
  (via, uid, expected) => {
    const servers = { proxy: { pod: uid, workload: 'Ingress default/shop' } }
    const graph = {
      sources: { shop: 'entry' },
      routes: { entry: [{}, { handler: 'all' }] },
      handlers: { all: { server: 'proxy' } },
      servers,
    }
    expect(endpointDelayBefore({ graph }, { name: 'shop', endpointDelay: 5000 }, { via })).toBe(expected)
    expect(endpointDelayBefore({ graph }, { name: 'other', endpointDelay: 5000 }, { via })).toBeUndefined()
  },
)

test('a chain of busy workers is followed to its end', () => {
  const middle = costing('db', '1ms', { concurrency: 2, paths: { '/': { calls: [{ url: 'http://disk/' }] } } })
  const images = [calling({ concurrency: 20 }), middle, costing('disk', '50ms')]
  const world = underTraffic(
    images,
    ['web', 'db', 'disk'].map((name) => deploy(name)),
    { rate: 200 },
  )
  expect(workloadLoadOf(world, { reason: 'workers-busy', subject: WEB }).awaited.subject).toBe(
    'Deployment default/disk',
  )
})

test.each([
  [1000, true],
  [1001, false],
])('an overload that ended at 1000 is added to an OOM kill at %d: %s', (at, expected) => {
  const overloads = new Map([['uid', { load: {}, endedAt: 1000 }]])
  expect(
    'overload' in withMemoryOverload({ at, podUid: 'uid', change: { type: 'oom-killed' } }, overloads).change,
  ).toBe(expected)
})
