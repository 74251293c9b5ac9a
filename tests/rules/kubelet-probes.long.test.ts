/** Rules of the kubelet's probe workers. */
import { describe, expect, test } from 'vitest'
import { cluster as newCluster } from '../../engine/index.ts'
import { output, pod, script } from './fixtures.ts'

const statusOf = (cluster) => cluster.get('pod', 'p').status.containerStatuses[0]

/** A cluster in which the container of the Pod `p` has just started. */
function running(container, shape = {}, version?) {
  const cluster = newCluster({ nodes: 1, version })
  cluster.apply(pod('p', { container, ...shape }))
  cluster.waitFor(() => cluster.get('pod', 'p').status.containerStatuses?.[0].state.running)
  return cluster
}

const unhealthyEvents = (cluster) =>
  JSON.parse(output(cluster, 'kubectl get events --field-selector reason=Unhealthy -o json')).items

const failureCount = (cluster) => unhealthyEvents(cluster).reduce((sum, { count }) => sum + count, 0)

const failures = (cluster) => unhealthyEvents(cluster).map(({ message }) => message)

const exec = (text, settings = {}) => ({ exec: { command: ['sh', '-c', text] }, ...settings })

const IDLE = script('sleep 3600')

describe('the rhythm of a probe', () => {
  test('the first result for a container causes a sync, which triggers the readiness probe again', () => {
    const cluster = running({ ...IDLE, readinessProbe: exec('false') })
    cluster.advance('3s')
    expect(failureCount(cluster)).toBe(2)
  })

  test('a sync starts the period of a failing readiness probe again', () => {
    const cluster = running({ ...IDLE, readinessProbe: exec('false') })
    cluster.advance('7s')
    output(cluster, 'kubectl label pod p a=b')
    cluster.advance('8s')
    expect(failureCount(cluster)).toBe(3)
    cluster.advance('3s')
    expect(failureCount(cluster)).toBe(4)
  })

  test('a probe that takes its whole period is followed by the next at once', () => {
    const cluster = running({ ...IDLE, livenessProbe: exec('sleep 9', { periodSeconds: 1, failureThreshold: 99 }) })
    cluster.advance('3s')
    const before = failureCount(cluster)
    cluster.advance('10s')
    expect(failureCount(cluster) - before).toBe(10)
  })
})

describe('a container that has exited', () => {
  test.each([
    [{ readinessProbe: exec('true', { periodSeconds: 1 }) }, 'CrashLoopBackOff'],
    [{ livenessProbe: exec('true', { periodSeconds: 1 }) }, 'CrashLoopBackOff'],
    [{}, undefined],
  ])('fails the probe %j, whose sync reports the back-off early', (probes, reason) => {
    const cluster = running({ ...script('sleep 4; exit 1'), ...probes })
    cluster.waitFor(() => statusOf(cluster).restartCount === 1 && statusOf(cluster).state.terminated)
    cluster.advance('3s')
    expect(statusOf(cluster).state.waiting?.reason).toBe(reason)
  })

  test('is probed until a sync reports the exit', () => {
    const readinessProbe = { tcpSocket: { port: 80 }, periodSeconds: 1 }
    const slow = { ...script("trap '' TERM; sleep 3600"), name: 'slow', livenessProbe: exec('test ! -e /tmp/sick') }
    const containers = [{ name: 'main', image: 'nginx:1.27', readinessProbe }, slow]
    const cluster = running({}, { containers, terminationGracePeriodSeconds: 60 })
    output(cluster, 'kubectl exec p -c slow -- touch /tmp/sick')
    cluster.advance('40s')
    cluster.crashContainer('p', 'main')
    cluster.advance('5s')
    expect(statusOf(cluster)).toMatchObject({ ready: false, state: { running: {} } })
    expect(failures(cluster).at(-1)).toMatch(/^Readiness probe failed: dial tcp .*connection refused$/)
  })
})

test.each([
  [{ value: 'x' }, true],
  [{ valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } }, false],
])('the command of a probe expands only literal variables: %j', (source, ready) => {
  const readinessProbe = { exec: { command: ['test', '$(A)', '=', source.value ?? 'p'] } }
  const cluster = running({ ...IDLE, env: [{ name: 'A', ...source }], readinessProbe })
  cluster.advance('3s')
  expect(statusOf(cluster).ready).toBe(ready)
})

describe('the destination of a probe', () => {
  const NGINX = { image: 'nginx:1.27' }
  const outcome = (container, readinessProbe, shape = {}) => {
    const cluster = running({ ...container, readinessProbe }, shape)
    cluster.advance('15s')
    return statusOf(cluster).ready || failures(cluster).at(-1)
  }

  test.each([
    ['localhost', '[::1]'],
    ['127.0.0.1', '127.0.0.1'],
  ])('the host %s is the node', (host, address) => {
    const refused = `dial tcp ${address}:80: connect: connection refused`
    expect(outcome(NGINX, { httpGet: { host, port: 80 } })).toBe(
      `Readiness probe failed: Get "http://${host}:80/": ${refused}`,
    )
    expect(outcome(NGINX, { tcpSocket: { host, port: 80 } })).toBe(`Readiness probe failed: ${refused}`)
    expect(outcome(NGINX, { httpGet: { host, port: 80 } }, { hostNetwork: true })).toBe(true)
    const ports = [{ containerPort: 80, hostPort: 8080 }]
    expect(outcome({ ...NGINX, ports }, { httpGet: { host, port: 8080 } })).toBe(true)
  })

  test.each(['web', 'web.default.svc.cluster.local'])('the node cannot resolve the Service name %s', (host) => {
    expect(outcome(NGINX, { httpGet: { host, port: 80 } })).toMatch(/dial tcp: lookup web.* no such host$/)
  })

  test.each(['status.example.com', '192.0.2.1'])('the host %s, outside the cluster, is assumed to answer', (host) => {
    expect(outcome(IDLE, { tcpSocket: { host, port: 80 } })).toBe(true)
  })

  test('the address of another Pod reaches that Pod', () => {
    const cluster = newCluster({ nodes: 2 })
    cluster.apply(pod('web', { container: NGINX }))
    cluster.advance('15s')
    const host = cluster.get('pod', 'web').status.podIP
    cluster.apply(pod('p', { container: { readinessProbe: { httpGet: { host, port: 80, path: '/missing' } } } }))
    cluster.advance('15s')
    expect(failures(cluster)).toEqual(['Readiness probe failed: HTTP probe failed with statuscode: 404'])
  })

  test.each([
    [{ image: 'redis:7' }, 6379],
    [{ image: 'postgres:17', env: [{ name: 'POSTGRES_PASSWORD', value: 'x' }] }, 5432],
  ])('%j accepts a connection, but does not speak HTTP', (container, port) => {
    expect(outcome(container, { tcpSocket: { port } })).toBe(true)
    expect(outcome(container, { httpGet: { port } })).toMatch(/^Readiness probe failed: Get "http:.*": EOF$/)
  })
})

describe('a probe in flight', () => {
  const slow = (version?) => {
    const cluster = running({ ...IDLE, readinessProbe: exec('sleep 20', { timeoutSeconds: 10 }) }, {}, version)
    cluster.advance('2s')
    return cluster
  }

  test('fails without output when its container is killed', () => {
    const cluster = slow()
    cluster.crashContainer('p')
    cluster.advance('100ms')
    expect(failures(cluster)[0]).toBe('Readiness probe failed: ')
  })

  test('goes on when its Pod is deleted, and fails without output once the container has stopped', () => {
    const cluster = slow()
    output(cluster, 'kubectl delete pod p --wait=false')
    cluster.advance('100ms')
    expect(failures(cluster)).toEqual([])
    cluster.advance('10s')
    expect(failures(cluster)[0]).toBe('Readiness probe failed: ')
  })

  test('is canceled when its Pod is deleted from a node of v1.36', () => {
    const cluster = slow('v1.36.3')
    output(cluster, 'kubectl delete pod p --wait=false')
    cluster.advance('100ms')
    expect(failures(cluster)).toEqual([expect.stringMatching(/errored .* context canceled$/)])
  })
})

test.each([
  ['a liveness probe', (cluster) => output(cluster, 'kubectl exec p -- touch /tmp/sick'), true],
  ['a crash', (cluster) => cluster.crashContainer('p'), false],
])('after a restart by %s, the status may inherit `started` until the startup probe ticks', (_cause, end, inherits) => {
  const startupProbe = exec('test -e /tmp/up', { periodSeconds: 30 })
  const livenessProbe = exec('test ! -e /tmp/sick', { periodSeconds: 1, failureThreshold: 1 })
  const cluster = running({ ...IDLE, startupProbe, livenessProbe })
  output(cluster, 'kubectl exec p -- touch /tmp/up')
  cluster.waitFor(() => statusOf(cluster).ready)
  end(cluster)
  cluster.waitFor(() => statusOf(cluster).restartCount === 1)
  expect(statusOf(cluster)).toMatchObject({ started: inherits, ready: inherits })
  cluster.advance('30s')
  expect(statusOf(cluster)).toMatchObject({ started: false, ready: false, restartCount: 1 })
})

test.each([
  ['first', 25, 25],
  ['second', 4, 8],
])('the Pod is synced every second only if its first probed container has finished: %s', (position, least, most) => {
  const task = { ...script('sleep 3'), name: 'task', readinessProbe: exec('true', { periodSeconds: 2 }) }
  const unready = { name: 'main', image: 'nginx:1.27', readinessProbe: { tcpSocket: { port: 81 } } }
  const containers = position === 'first' ? [task, unready] : [unready, task]
  const cluster = running({}, { containers, restartPolicy: 'Never' })
  cluster.advance('40s')
  expect(failureCount(cluster)).toBeGreaterThanOrEqual(least)
  expect(failureCount(cluster)).toBeLessThanOrEqual(most)
})
