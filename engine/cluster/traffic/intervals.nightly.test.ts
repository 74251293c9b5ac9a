import { describe, expect, test } from 'vitest'
import { cluster } from '../../index.ts'
import { withoutOptimizations } from '../../std/cache.ts'
import { latencyQuantile, serverLoads, summarize } from '../../traffic/statistics.ts'
import { app } from './graph/fixtures.ts'

function loaded(images, manifests, source, options = {}) {
  const running = cluster({ nodes: 2, images, unknownImages: 'stand-in', ...options })
  running.apply(manifests.flat())
  running.advance('1m')
  if (source)
    running.act({ type: 'traffic/started', source: { name: 'users', url: 'http://web/', timeout: 2000, ...source } })
  const during = (time, action?: string) => {
    const from = running.world().now
    if (action) running.run(action)
    running.advance(time)
    const { traffic, now } = running.world()
    const latency = (quantile) => latencyQuantile(traffic, 'users', quantile, from, now).time
    return { ...summarize(traffic, 'users', from, now), latency }
  }
  const ratesOf = (name) =>
    serverLoads(running.world().traffic)
      .filter(({ workload }) => workload.endsWith(name))
      .map(({ rate }) => Math.round(rate))
  const setRate = (rate, over = 0) => running.act({ type: 'traffic/rateChanged', name: 'users', rate, over })
  const statuses = () =>
    running.list('pods', { labelSelector: 'app=web' }).map((pod) => pod.status.containerStatuses[0])
  return { ...running, during, ratesOf, setRate, statuses }
}

const rule = (name, settings) => ({ match: `acme/${name}`, ...settings })
const limited = (cpu) => ({ resources: { limits: { cpu } } })
const costly = [rule('web', { request: { cpu: '5ms' } })]
const livenessProbe = { httpGet: { path: '/live', port: 80 } }
const preStop = (seconds) => ({ lifecycle: { preStop: { sleep: { seconds } } } })
const RESTART = 'kubectl rollout restart deploy/web'

describe('capacity', () => {
  test('latency rises with the load, requests fail beyond the limit, and the backlog clears afterwards', () => {
    const { during, setRate } = loaded(costly, [app('web', { container: limited('500m') })], { rate: 10 })
    expect(during('1m').latency(0.5)).toBeCloseTo(5, 0)
    setRate(90)
    const busy = during('1m')
    expect(busy.failed).toBe(0)
    expect(busy.latency(0.99)).toBeGreaterThan(100)
    setRate(150)
    expect(during('1m').causes[0].cause).toEqual({ reason: 'cpu-saturated', subject: 'Deployment default/web' })
    setRate(50)
    expect(during('10s').errorRate).toBeCloseTo(1)
    during('20s')
    expect(during('10s').failed).toBe(0)
  })

  test('in an overload, requests wait for CPU in the spare workers as well as in the queue', () => {
    const images = [rule('web', { request: { cpu: '5ms' }, concurrency: 100, queue: 0 })]
    const { during } = loaded(images, [app('web', { container: limited('500m') })], { rate: 200 })
    during('10s')
    const { errorRate, latency } = during('1m')
    expect(errorRate).toBeCloseTo(0.5, 1)
    expect(latency(0.9)).toBeGreaterThan(900)
  })

  test('a ramp sends the area below it', () => {
    const { during, setRate } = loaded([], [app('web')], { rate: 0 })
    setRate(100, 200_000)
    expect(during('200s').sent).toBeCloseTo(10_000)
  })

  test('on a busy node, a container gets the share of its request', () => {
    const requesting = (cpu) => ({ container: { resources: { requests: { cpu } } } })
    const manifests = [app('web', requesting('250m')), app('batch', requesting('750m'))]
    const running = loaded(
      [...costly, rule('batch', { cpu: 8 })],
      manifests,
      { rate: 1 },
      { nodes: [{ count: 1, cpu: 2 }] },
    )
    const capacity = () => serverLoads(running.world().traffic)[0].capacity
    expect(capacity()).toBeCloseTo(98, -1)
    running.during('1m', 'kubectl delete deploy batch')
    expect(capacity()).toBeCloseTo(390, -1)
  })

  test('kubectl top and the autoscaler see the CPU of requests', () => {
    const running = loaded(
      costly,
      [app('web', { container: limited('500m') })],
      { rate: 80 },
      { addOns: ['metrics-server'] },
    )
    running.advance('1m')
    expect(running.run('kubectl top pods').out).toMatch(/ 401m /)
    running.during('3m', 'kubectl autoscale deploy web --max=9 --cpu=30%')
    expect(running.ratesOf('web')).toEqual([27, 27, 27])
  })

  test('retries keep a server overloaded after the peak has passed', () => {
    const errorRateAfterPeak = (retries) => {
      const { during, setRate } = loaded(costly, [app('web', { container: limited('500m') })], { rate: 200, retries })
      during('20s')
      setRate(60)
      during('2m')
      return during('1m').errorRate
    }
    expect(errorRateAfterPeak(0)).toBe(0)
    expect(errorRateAfterPeak(2)).toBeCloseTo(1)
  })

  test('the memory of queued requests gets a container killed', () => {
    const container = { resources: { limits: { cpu: '500m', memory: '200Mi' } } }
    const running = loaded([rule('web', { request: { cpu: '5ms', memory: '1Mi' } })], [app('web', { container })], {
      rate: 50,
    })
    expect(running.during('1m').failed).toBe(0)
    running.setRate(150)
    running.advance('30s')
    expect(running.statuses()[0].lastState.terminated.reason).toBe('OOMKilled')
  })

  test('requests wait behind a rare slow path for the share of the time that it takes', () => {
    const images = [rule('web', { concurrency: 1, paths: { '/': {}, '/export': { latency: '2m' } } })]
    const running = loaded(images, [app('web')], { rate: 20 })
    running.startTraffic({ name: 'exports', url: 'http://web/export', rate: '12/h' })
    running.advance('3m')
    expect(running.during('1m').errorRate).toBeCloseTo(0.4, 1)
  })

  test('a mesh proxy pays for each request of its Pod', () => {
    const images = [rule('mesh', { meshProxy: true, request: { cpu: '5ms', latency: '100ms' } })]
    const sidecars = [{ name: 'mesh', image: 'acme/mesh:1', ...limited('500m') }]
    const { during, setRate } = loaded(images, [app('web', { sidecars })], { rate: 10 })
    expect(during('1m').latency(0.5)).toBeCloseTo(105, -1)
    setRate(150)
    expect(during('1m').causes[0].cause.reason).toBe('cpu-saturated')
  })

  test('the request rate of a Pod does not count its mesh proxy', () => {
    const images = [rule('mesh', { meshProxy: true, request: { cpu: '1ms' } })]
    const manifests = [app('web', { sidecars: [{ name: 'mesh', image: 'acme/mesh:1' }] })]
    const running = loaded(images, manifests, { rate: 10 }, { addOns: ['metrics-adapter'] })
    running.advance('1m')
    const path = '/apis/custom.metrics.k8s.io/v1beta2/namespaces/default/services/web/http_requests_per_second'
    expect(JSON.parse(running.run(`kubectl get --raw ${path}`).out).items[0].value).toBe('10')
  })

  test('slow requests take memory only as they arrive', () => {
    const images = [rule('web', { request: { latency: '30s', memory: '100Mi' } })]
    const running = loaded(images, [app('web', { container: { resources: { limits: { memory: '1Gi' } } } })], {
      rate: 0.01,
    })
    running.advance('1m')
    running.setRate(1)
    running.advance('8s')
    expect(running.statuses()[0].restartCount).toBe(0)
    running.advance('8s')
    expect(running.statuses()[0].restartCount).toBe(1)
  })

  test('the number of facts does not depend on the rate', () => {
    const factsAt = (rate) => {
      const running = loaded([], [app('web', { replicas: 2 })], { rate })
      running.advance('10m')
      return running.world().factCount
    }
    expect(factsAt(10_000)).toBe(factsAt(10))
  })
})

describe('probes', () => {
  test.each([
    ['httpGet', livenessProbe],
    ['exec', { exec: { command: ['sh', '-c', 'curl -f http://localhost:80/live'] } }],
    ['grpc', { grpc: { port: 80 } }],
  ])('a %s liveness probe fails with the database that it calls, without any traffic', (_type, probe) => {
    const images = [rule('web', { paths: { '*': { calls: ['db:80'] } } })]
    const running = loaded(images, [app('db'), app('web', { container: { livenessProbe: probe } })], undefined)
    expect(running.statuses()[0].restartCount).toBe(0)
    running.during('1m', 'kubectl scale deploy db --replicas=0')
    expect(running.statuses()[0].restartCount).toBeGreaterThan(0)
  })

  test.each([
    ['curl -f http://localhost:80 || exit 1', true],
    ['curl --silent --fail localhost', true],
    ['wget -qO- http://0.0.0.0/?full=1', true],
    ['curl -sSf "http://[::1]:80/"', true],
    ['curl -s http://localhost/ | grep ok', true],
    ['curl -s http://localhost/ || exit 1', false],
    ['curl -f http://localhost.example.com/', false],
    ['pg_isready -h localhost', false],
  ])('status 500 fails the exec probe `%s`: %s', (script, isRestarted) => {
    const container = { livenessProbe: { exec: { command: ['sh', '-c', script] } } }
    const running = loaded([rule('web', { paths: { '/': { status: 500 } } })], [app('web', { container })], undefined)
    running.advance('1m')
    expect(running.statuses()[0].restartCount > 0).toBe(isRestarted)
  })

  test('a Pod whose readiness probe calls a missing database never becomes ready', () => {
    const running = loaded(
      [rule('web', { paths: { '/live': { calls: ['db:80'] } } })],
      [app('db', { replicas: 0 })],
      undefined,
    )
    running.apply(app('web', { container: { readinessProbe: livenessProbe } }))
    expect(() =>
      running.waitFor(() => running.get('deployment', 'web').status.readyReplicas, { timeout: '1m' }),
    ).toThrow(/503/)
  })

  test.each([
    [false, true],
    [true, false],
  ])('a slow dependency uses up the workers; with bypassesQueue %s, a restart is %s', (bypassesQueue, isRestarted) => {
    const paths = { '/': { calls: ['db:80'] }, '/live': { bypassesQueue } }
    const images = [rule('web', { concurrency: 4, paths }), rule('db', { request: { latency: '1s' } })]
    const running = loaded(images, [app('db'), app('web', { container: { livenessProbe } })], { rate: 20 })
    expect(running.during('1m').causes[0].cause.reason).toBe('workers-busy')
    expect(running.statuses()[0].restartCount > 0).toBe(isRestarted)
  })
})

describe('retries with a backoff', () => {
  test.each([
    ['web', '3s', 0],
    ['web', '15s', 500],
    ['db', '3s', 0],
    ['db', '15s', 500],
  ])('that span 10s, when %s fails for %s, lose %d requests', (failing, time, failed) => {
    const calls = [{ url: 'db:80', retries: 5, backoff: '2s' }]
    const images = [rule('web', { paths: { '/': { calls } } }), rule('db', { paths: { '/': {} } })]
    const source = { rate: 100, timeout: 30_000, ...(failing === 'web' && { retries: 5, backoff: 2000 }) }
    const running = loaded(images, [app('db'), app('web')], source)
    running.advance('20s')
    running.changeImage(`acme/${failing}`, { paths: { '/': { status: 503 } } })
    const outage = running.during(time)
    running.changeImage(`acme/${failing}`, { paths: { '/': { status: 200 } } })
    expect(outage.failed + running.during('1m').failed).toBeCloseTo(failed)
    expect(outage.latency(0.5)).toBeGreaterThan(2000)
  })
})

describe('keep-alive', () => {
  const SCALE_UP = 'kubectl scale deploy web --replicas=4'

  test.each([
    [undefined, [25, 25, 25, 25]],
    [{}, [50, 50]],
    [{ connections: 1 }, [100]],
    [{ maxAge: 30_000 }, [25, 25, 25, 25]],
  ])('with %j, the rates after a scale-up are %j', (keepAlive, rates) => {
    const running = loaded([], [app('web', { replicas: 2 })], { rate: 100, ...(keepAlive && { keepAlive }) })
    running.during('1m', SCALE_UP)
    expect(running.ratesOf('web')).toEqual(rates)
  })

  test('a mesh proxy balances the requests of one connection', () => {
    const calls = [{ url: 'http://web/', keepAlive: { connections: 1 } }]
    const images = [rule('front', { paths: { '/': { calls } } }), rule('mesh', { meshProxy: true, listens: [15001] })]
    const front = app('front', { sidecars: [{ name: 'mesh', image: 'acme/mesh:1' }] })
    const running = loaded(images, [front, app('web')], { rate: 100, url: 'http://front/' })
    running.during('1m', SCALE_UP)
    expect(running.ratesOf('web')).toEqual([25, 25, 25, 25])
  })

  test.each([
    [{}, 0],
    [{ connections: 8 }, 0],
    [{ connections: 1 }, 1],
  ])('with %j, the error rate late in the hang of a Pod that has connections is %d', (keepAlive, errorRate) => {
    const running = loaded([], [app('web', { replicas: 3 })], { rate: 100, keepAlive })
    running.advance('5s')
    const { traffic } = running.world()
    const container = serverLoads(traffic)[0].server
    const { node: machine, pod } = traffic.graph.servers[container]
    running.act({ type: 'container/hung', machine, pod, container, duration: 60_000 })
    expect(running.during('20s').failed).toBeGreaterThan(10)
    expect(running.during('20s').errorRate).toBeCloseTo(errorRate)
  })

  test('a server that drains after a delay needs no preStop sleep, and one that exits then loses its requests in flight', () => {
    const failedWith = (onSigterm) =>
      loaded([rule('web', { request: { latency: '100ms' }, onSigterm })], [app('web')], {
        rate: 100,
        keepAlive: {},
      }).during('1m', RESTART).failed
    expect(failedWith({ drainAfter: '5s' })).toBe(0)
    expect(failedWith({ exitAfter: '5s' })).toBeCloseTo(10, 0)
  })

  test('a preStop sleep does not save the requests of open connections, but draining does', () => {
    const failedWith = (settings) =>
      loaded([rule('web', { request: { latency: '100ms' }, ...settings })], [app('web', { container: preStop(5) })], {
        rate: 100,
        keepAlive: {},
      }).during('1m', RESTART).failed
    expect(failedWith({})).toBeCloseTo(10, 0)
    expect(failedWith({ onSigterm: 'drain' })).toBe(0)
  })
})

describe('maxConnections', () => {
  const pooled = rule('web', { paths: { '/': { calls: [{ url: 'db:80', keepAlive: { connections: 25 } }] } } })
  const images = [pooled, rule('db', { maxConnections: 75 })]

  test.each([
    ['the Pod whose pool does not fit', 'http://web/', 0.25],
    ['a client without a pool', 'db:80', 1],
  ])('after a scale-up, the database refuses %s', (_client, url, errorRate) => {
    const { during } = loaded(images, [app('db'), app('web', { replicas: 2 })], { rate: 100, url })
    expect(during('30s').failed).toBe(0)
    during('30s', 'kubectl scale deploy web --replicas=4')
    const full = during('30s')
    expect(full.errorRate).toBeCloseTo(errorRate)
    expect(full.causes[0].cause.reason).toBe('too-many-connections')
    during('30s', 'kubectl scale deploy web --replicas=2')
    expect(during('30s').failed).toBe(0)
  })
})

test('only a server that starts under traffic is cold', () => {
  const images = [rule('web', { request: { cpu: '5ms' }, warmup: { duration: '10m', factor: 5 } })]
  const { during } = loaded(images, [app('web', { container: limited('500m') })], { rate: 50 })
  expect(during('1m').failed).toBe(0)
  expect(during('1m', RESTART).causes[0].cause.reason).toBe('cpu-saturated')
})

test('a preStop sleep must outlast the endpointDelay of a load balancer', () => {
  const spec = { defaultBackend: { service: { name: 'web', port: { number: 80 } } } }
  const ingress = { apiVersion: 'networking.k8s.io/v1', kind: 'Ingress', metadata: { name: 'web' }, spec }
  const source = { rate: 100, url: 'http://shop.example/', endpointDelay: 20_000 }
  const failedWith = (sleep) => {
    const { during } = loaded([], [app('web', { container: preStop(sleep) }), ingress], source)
    during('10s')
    return during('1m', RESTART).failed
  }
  expect(failedWith(10)).toBeGreaterThan(950)
  expect(failedWith(10)).toBeLessThan(1150)
  expect(failedWith(22)).toBe(0)
})

test('with externalTrafficPolicy: Local, a load balancer sends to the node of a deleted Pod until its endpointDelay ends', () => {
  const failedWith = (externalTrafficPolicy, sleep, endpointDelay) => {
    const service = { type: 'LoadBalancer', externalTrafficPolicy }
    const web = app('web', { replicas: 2, container: preStop(sleep), service })
    const { during } = loaded([], [web], { rate: 100, endpointDelay })
    during('10s')
    return during('1m', 'kubectl scale deployment web --replicas=1').failed
  }
  expect(failedWith('Local', 10, 20_000)).toBeGreaterThan(450)
  expect(failedWith('Local', 10, 20_000)).toBeLessThan(600)
  expect(failedWith('Local', 22, 20_000)).toBe(0)
  expect(failedWith('Local', 10, undefined)).toBe(0)
  expect(failedWith('Cluster', 10, 20_000)).toBe(0)
})

describe('requests in flight', () => {
  function rollout(settings, pod = {}, source = {}) {
    const images = [rule('web', { request: { latency: '20s' }, ...settings })]
    const running = loaded(images, [app('web', { container: preStop(5), pod })], {
      rate: 10,
      timeout: 60_000,
      ...source,
    })
    running.advance('1m')
    return running.during('2m', RESTART)
  }

  test('those that outlast the preStop sleep are aborted', () => {
    const { failed, causes } = rollout({})
    expect(causes.map(({ cause }) => cause.reason)).toEqual(['aborted'])
    expect(failed).toBeGreaterThan(145)
    expect(failed).toBeLessThan(165)
  })

  test('a server that drains finishes them, unless the grace period ends first', () => {
    expect(rollout({ onSigterm: 'drain' }).failed).toBe(0)
    const { failed } = rollout({ onSigterm: 'drain' }, { terminationGracePeriodSeconds: 10 })
    expect(failed).toBeGreaterThan(95)
    expect(failed).toBeLessThan(115)
  })

  test('a retry saves them', () => expect(rollout({}, {}, { retries: 1 }).failed).toBe(0))

  test('a sidecar that exits first fails them, and a native sidecar does not', () => {
    const images = [rule('web', { onSigterm: 'drain', paths: { '/': { latency: '1s', calls: ['localhost:5432'] } } })]
    const sidecar = { name: 'sql', image: 'acme/sql:1', ports: [{ containerPort: 5432 }] }
    const failedWith = (shape) =>
      loaded(images, [app('web', { container: preStop(5), ...shape })], { rate: 10 }).during('1m', RESTART).failed
    expect(failedWith({ sidecars: [sidecar] })).toBeGreaterThan(9)
    expect(failedWith({ pod: { initContainers: [{ ...sidecar, restartPolicy: 'Always' }] } })).toBe(0)
  })
})

test('the optimizations do not change the traffic', () => {
  const history = () => {
    const running = loaded(costly, [app('web', { replicas: 2, container: { ...limited('500m'), livenessProbe } })], {
      rate: 230,
      retries: 1,
    })
    running.during('2m', RESTART)
    return running.world().traffic.sources
  }
  expect(history()).toEqual(withoutOptimizations(history))
})

test('a CPU limit of 0 is no limit, also for the usage of the container', () => {
  const usageWith = (container) => {
    const { during, run } = loaded(costly, [app('web', { container })], { rate: 100 }, { addOns: ['metrics-server'] })
    during('2m')
    return /\s(\d+)m\s/.exec(run('kubectl top pods').out)[1]
  }
  expect(Number(usageWith({}))).toBeGreaterThan(400)
  expect(usageWith(limited('0'))).toBe(usageWith({}))
})

test('no further interval is planned after a ramp down to 0/s', () => {
  const { setRate, advance, world } = loaded(costly, [app('web')], { rate: 10 })
  setRate(0, 10_000)
  advance('5s')
  expect(world().traffic.dueAt).not.toBeNull()
  advance('2m')
  expect(world().traffic.dueAt).toBeNull()
})
